import { existsSync } from "node:fs";
import { readdir, readFile, rm } from "node:fs/promises";
import path from "node:path";
import { writeInPlace } from "@landform/system";

// The command line loads a configuration once for all rounds. Jobs load it anew, so they must skip the configuration files
// that an apply has added to the root module, such as a backend.tf. Those files stay on disk for whatever manages them.

/** Travels with the files of a round. It is never on disk during a plan or an apply. */
const recordName = ".landform-round.json";

interface CodeRecord {
  readonly version: 1;
  readonly workingDirectory: string;
  readonly uploadedCode: readonly string[];
}

/** The names of the configuration files in a module's directory. */
export async function listCode(directory: string): Promise<readonly string[]> {
  return (await readdir(directory)).filter((name) => /\.(tf|tofu)(\.json)?$/.test(name));
}

/** Leave the names of the root module's uploaded configuration files in `top`, for the next round. */
export function recordUploadedCode(
  top: string,
  workingDirectory: string,
  uploadedCode: readonly string[],
): Promise<void> {
  const record: CodeRecord = { version: 1, workingDirectory, uploadedCode };
  return writeInPlace(path.join(top, recordName), JSON.stringify(record));
}

/** Read and remove that record. Undefined if the previous round has left none, or ran in another working directory. */
export async function takeUploadedCode(top: string, workingDirectory: string): Promise<readonly string[] | undefined> {
  const file = path.join(top, recordName);
  if (!existsSync(file)) return undefined;
  const record: CodeRecord = JSON.parse(await readFile(file, "utf8"));
  await rm(file);
  return record.workingDirectory === workingDirectory ? record.uploadedCode : undefined;
}
