import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { codeOf, messageOf, quoted } from "@landform/diagnostics";
import { type FetchProblem, fetchProblem, isFetchProblem } from "../modules/fetch-problem.js";
import type { Environment } from "../modules/run-program.js";
import { isUnreadable, parseDocument, textIn } from "../providers/sources/json-document.js";
import type { Credentials } from "./credential-settings.js";

/** By the protocol, a helper that has nothing for a registry prints this and fails. */
const notFound = "credentials not found in native keychain";

/** Ask the program `docker-credential-NAME` for a registry's credentials. Undefined if it has none. */
export async function helperCredentials(
  name: string,
  registry: string,
  env: Environment,
): Promise<Credentials | FetchProblem | undefined> {
  const problem = (what: string) => fetchProblem(`${quoted(name)} credential helper ${what}`);
  const output = await runGet(`docker-credential-${name}`, `https://${registry}`, env);
  if (isFetchProblem(output)) return output.message === notFound ? undefined : problem(`failed: ${output.message}`);
  const document = parseDocument(output);
  if (isUnreadable(document)) return problem("failed: its output is not a JSON object");
  const username = textIn(document, "Username");
  const password = textIn(document, "Secret");
  if (username === "<token>")
    return problem(
      "returned OAuth-style credentials, but only username/password-style is allowed from a credential helper",
    );
  return username === "" && password === "" ? undefined : { kind: "password", username, password };
}

async function runGet(program: string, input: string, env: Environment): Promise<string | FetchProblem> {
  try {
    const child = spawn(program, ["get"], { env });
    child.stdin.on("error", () => undefined);
    child.stdin.end(input);
    const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "close")]);
    if (child.exitCode === 0) return stdout;
    return fetchProblem(stdout.trim() || stderr.trim() || `exit status ${child.exitCode ?? child.signalCode}`);
  } catch (error) {
    const reason = codeOf(error) === "ENOENT" ? "executable file not found in $PATH" : messageOf(error);
    return fetchProblem(`exec: ${quoted(program)}: ${reason}`);
  }
}
