import { type FinishedProgram, type GitOptions, type ProcessEnvironment, runGit } from "@landform/system";
import { CiFailure } from "../job/ci-failure.js";

/** Run Git in `directory`. Throws a `CiFailure` if Git cannot be started, but not if it exits with an error. */
export async function git(
  directory: string,
  args: readonly string[],
  env: ProcessEnvironment,
  options: Pick<GitOptions, "input" | "indexFile"> = {},
): Promise<FinishedProgram> {
  const result = await runGit(args, { directory, env, ...options });
  if (result.kind === "finished") return result;
  throw new CiFailure("Git could not be started", "The ci commands need git on the PATH.");
}

export function stdoutOrFail({ exitCode, stdout, stderr }: FinishedProgram, purpose: string): string {
  if (exitCode === 0) return stdout;
  const detail = `${stderr.trim()}\n\nRun in a clone of the repository, with a token that may read it.`;
  throw new CiFailure(`Git failed to ${purpose}`, detail);
}
