import {
  type CtyFunction,
  callFunction,
  containsMark,
  isFunctionError,
  transformValue,
  type Value,
  withMarks,
  withoutMarks,
} from "@landform/cty";
import type { FunctionTable } from "@landform/hcl";
import { withCallObserver, withCallReplaced } from "./observed-function.js";

/** The marks of a text that `sops_decrypt_file` returns. */
export const decryptedMarks: ReadonlySet<string> = new Set(["sensitive", "decrypted"]);

const decoders: ReadonlySet<string> = new Set(["jsondecode", "yamldecode"]);

/** Wrap the functions of `table`, so that each sensitive string that they return is added to `secrets`. */
export function functionsRecordingSecrets(table: FunctionTable, secrets: Set<Value>): FunctionTable {
  return {
    ...table,
    get(name) {
      const found = table.get(name);
      if (found === undefined) return undefined;
      // Always wrap the decoders. In `yamldecode(sops_decrypt_file(...))`, the function is looked up while `secrets` is
      // still empty.
      if (decoders.has(name)) return recordingSecrets(markingLeaves(found, secrets), secrets);
      return secrets.size > 0 ? recordingSecrets(found, secrets) : found;
    },
  };
}

function recordingSecrets(inner: CtyFunction, secrets: Set<Value>): CtyFunction {
  return withCallObserver(inner, (_, result) => {
    if (result.kind === "known" && result.type.kind === "string" && containsMark(result, "sensitive"))
      secrets.add(result);
  });
}

/**
 * Wrap a decoder, so that it marks only the leaf values of a decrypted document. SOPS does not encrypt keys, and a mark
 * on the whole object would spread to everything that is merged with it.
 */
function markingLeaves(inner: CtyFunction, secrets: Set<Value>): CtyFunction {
  return withCallReplaced(inner, (args) => {
    const result = callFunction(inner, args);
    if (isFunctionError(result) || !result.marks.has("decrypted")) return result;
    const document = transformValue(withoutMarks(result).value, (_, part) =>
      ["object", "tuple"].includes(part.type.kind) ? part : withMarks(part, result.marks),
    );
    secrets.add(document);
    return document;
  });
}
