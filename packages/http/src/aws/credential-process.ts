import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { codeOf } from "@landform/diagnostics";
import type { AwsCredentials } from "./aws-signature.js";
import { decodeCredentials } from "./decode-credentials.js";

const timeoutMs = 60_000;

/**
 * Run a profile's `credential_process` in a shell. It shares standard input and error, to ask for a one-time code.
 * A string says why it failed, without the command or its output: both can contain secrets.
 */
export async function runCredentialProcess(
  command: string,
  env: Readonly<Record<string, string | undefined>>,
): Promise<AwsCredentials | string> {
  const signal = AbortSignal.timeout(timeoutMs);
  try {
    const child = spawn(command, { shell: true, env, signal, stdio: ["inherit", "pipe", "inherit"] });
    // A descendant that keeps the pipe open must not outlast the timeout.
    signal.addEventListener("abort", () => child.stdout.destroy());
    const [output, [status, killedBy]] = await Promise.all([text(child.stdout), once(child, "exit")]);
    if (status !== 0) return `credential_process failed: ${killedBy ?? `exit status ${status}`}`;
    return decodeCredentials(output, "process") ?? malformed;
  } catch (error) {
    return signal.aborted ? "credential_process timed out" : `credential_process failed: ${codeOf(error)}`;
  }
}

const malformed = 'credential_process must print a JSON object with "Version": 1, "AccessKeyId" and "SecretAccessKey"';
