import { statSync } from "node:fs";
import path from "node:path";
import { stringValue, textFromBytes, type Value, withMarks } from "@landform/cty";
import { findProgram, runProgram } from "@landform/system";
import type { Answer, Evaluation } from "./evaluation.js";
import { decryptedMarks } from "./noting-secrets.js";
import { unitError } from "./section.js";

const options = ["--terragrunt-quiet", "--terragrunt-global-cache", "--terragrunt-no-cache"];

/**
 * `run_cmd`: a program's standard output without its last line break. It runs once for each directory and arguments, but
 * units do not share a failure.
 */
export function runCommand(evaluation: Evaluation, directory: string, given: readonly string[]): Answer | undefined {
  const start = given.findIndex((argument) => !options.includes(argument));
  const [isQuiet, isGlobal, isUncached] = options.map((option) => given.slice(0, start).includes(option));
  const [program, ...args] = start < 0 ? [] : given.slice(start);
  if (!program) return { problem: "no program is named" };
  if (isGlobal && isUncached) return { problem: `use only one of ${options.slice(1).join(" and ")}` };
  for (const file of [program, ...args].filter(mayBeFile)) evaluation.noteRead(path.resolve(directory, file));
  const request = isUncached ? evaluation.requestAnew : evaluation.request;
  const { unitFile } = evaluation;
  const run = async (): Promise<Answer> => {
    const answer = await programOutputOf(evaluation, directory, program, args);
    if (typeof answer !== "string") return { ...answer, unitFile };
    if (!isQuiet) evaluation.onOutput?.(answer.toWellFormed());
    return answer.replace(/\n$/, "");
  };
  const key = ["run_cmd", isGlobal ? "" : directory, program, args];
  const shared = request(key, run);
  const hasFailedElsewhere = typeof shared === "object" && shared.unitFile !== unitFile;
  return hasFailedElsewhere ? request([unitFile, ...key], run) : shared;
}

/** Whether an argument of a program looks like the path of a file. */
export function mayBeFile(argument: string): boolean {
  return /^[^-\n\0][^\n\0]{0,1000}$/.test(argument) && /\/|\.\w+$/.test(argument);
}

/** `sops_decrypt_file`, by the `sops` program. The text is marked as a secret. */
export function decryptFile(evaluation: Evaluation, file: string): Value | Answer | undefined {
  evaluation.noteRead(file);
  if (findProgram("sops", { env: evaluation.env }) === undefined) {
    // Terragrunt needs no such program, so `try` must not turn its absence into a default.
    evaluation.diags.add(unitError("Program not found", `To decrypt ${file}, install sops and put it on the PATH.`));
    return undefined;
  }
  const answer = evaluation.request([modificationTimeOf(file), "sops", file], () =>
    programOutputOf(evaluation, path.dirname(file), "sops", ["--decrypt", file]),
  );
  if (typeof answer !== "string") return answer;
  const text = withMarks(stringValue(answer), decryptedMarks);
  evaluation.noteSecret(text);
  return text;
}

/** Undefined if the file cannot be reached, which `sops` then reports. */
function modificationTimeOf(file: string): number | undefined {
  try {
    return statSync(file).mtimeMs;
  } catch {
    return undefined;
  }
}

async function programOutputOf(
  { env, signal, onOutput }: Evaluation,
  directory: string,
  program: string,
  args: readonly string[],
): Promise<Answer> {
  const chunks: Buffer[] = [];
  const collect = (chunk: Buffer): void => void chunks.push(chunk);
  const result = await runProgram(program, args, { directory, env, signal, mayPrompt: true, onOutput: collect });
  if (result.kind === "notStarted") return { problem: `${program} could not be started: ${result.message}` };
  if (result.failure !== undefined)
    return { problem: `${program} failed (${result.failure}): ${result.stderr.trim()}` };
  onOutput?.(result.stderr);
  return textFromBytes(Buffer.concat(chunks));
}
