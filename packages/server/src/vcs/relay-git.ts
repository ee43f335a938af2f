import process from "node:process";
import { Readable } from "node:stream";
import { ForgeError, settingsProblem } from "@landform/forge";
import { discardBody, HttpClient, isHttpProblem } from "@landform/http";
import { dialects } from "landform/dialects";
import type { Store } from "../database/database.js";
import type { ForgeConnection } from "../store/forge-connections.js";
import { repositoryUrl } from "../store/repository-links.js";
import { describeFailure, tokenFor } from "./open-forge.js";

const passedHeaders = ["git-protocol", "content-encoding", "content-type", "accept"];

/**
 * Send one of the two requests of a fetch to the forge, with the connection's token: the listing of references, or with
 * `body` the request for objects. A string says why that failed.
 */
export async function relayGit(
  store: Store,
  connection: ForgeConnection,
  repository: string,
  { headers, signal }: Request,
  body: Buffer | undefined,
): Promise<{ readonly type: string; readonly body: ReadableStream } | string> {
  const problem = settingsProblem({ ...connection, repository, token: "any" });
  if (problem !== undefined) return problem;
  const token = await tokenFor(store, connection, repository, signal).catch((error: unknown) => {
    if (!(error instanceof ForgeError)) throw error;
    // A repository on which an App is not installed may still be public.
    return error.reason === "not-found" ? undefined : error;
  });
  if (token instanceof ForgeError) return describeFailure(token);
  const user = connection.kind === "gitlab" ? "oauth2" : "x-access-token";
  const answer = await new HttpClient({ dialect: dialects.terraform, env: process.env, signal }).send({
    url: new URL(
      `${repositoryUrl(connection.url, repository)}.git/${body ? "git-upload-pack" : "info/refs?service=git-upload-pack"}`,
    ),
    headers: {
      ...Object.fromEntries([...headers].filter(([name]) => passedHeaders.includes(name))),
      ...(token !== undefined && { Authorization: `Basic ${btoa(`${user}:${token}`)}` }),
    },
    ...(body && { method: "POST", body }),
  });
  if (isHttpProblem(answer)) return `The server cannot reach ${connection.url}.`;
  const type = answer.headers.get("content-type") ?? "";
  if (answer.status === 200 && type.startsWith("application/x-git-upload-pack-"))
    return { type, body: Readable.toWeb(answer.body) };
  discardBody(answer);
  return `The workspace's connection to ${connection.url} cannot read ${repository} (status ${answer.status}). Check the name, and give the connection's account access to it.`;
}
