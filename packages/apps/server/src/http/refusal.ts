import { codeOf } from "@landform/diagnostics";
import { isTransient } from "../database/database.js";
import { RequestError } from "../errors.js";
import { describeDuplicate } from "./describe-duplicate.js";

/** The answer to a request whose handler has thrown. The audit log records the same status. */
export function refusalOf(error: unknown): {
  readonly status: RequestError["status"] | 500;
  readonly message: string;
} {
  if (error instanceof RequestError) return error;
  const code = codeOf(error);
  if (code === "23505") return { status: 422, message: describeDuplicate(error) };
  if (code === "23503")
    return { status: 409, message: "Something that the request refers to has just been deleted or is still in use." };
  if (code.startsWith("22"))
    return { status: 422, message: "The request has a value that cannot be stored, such as a NUL character." };
  if (isTransient(error)) return { status: 503, message: "The database does not answer. Try again in a moment." };
  return { status: 500, message: "The server failed. Its log has the cause." };
}
