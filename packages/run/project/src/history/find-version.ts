import { existsSync } from "node:fs";
import path from "node:path";
import { fileProblem, limits, quoted } from "@landform/diagnostics";
import { commandOf } from "@landform/dialect";
import type { HistoryProblem, HistoryResult, StoredVersion } from "@landform/state";
import { readWithin } from "@landform/system";
import type { ReadVersion, VersionReader } from "./version-reader.js";

/** Longer numbers are IDs, such as the generations of Google Cloud Storage. */
const serialPattern = /^\d{1,12}$/;
const parallelReads = 16;

/** The version that a serial, a file's path or an ID names. A serial that was used twice names its newest readable version. */
export async function findVersion(reader: VersionReader, name: string): Promise<HistoryResult<ReadVersion>> {
  const found = serialPattern.test(name) ? await withSerial(reader, Number(name)) : await named(reader, name);
  if (found.kind !== "done") return found;
  if (found.value !== undefined) return { kind: "done", value: found.value };
  const what = serialPattern.test(name)
    ? `No stored version of the state has the serial ${name}.`
    : `${quoted(name)} is neither a file nor the ID of a stored version of the state.`;
  return failure(
    "No such version of the state",
    `${what} "${commandOf(reader.project.dialect)} state history" lists them.`,
  );
}

async function named(reader: VersionReader, id: string): Promise<HistoryResult<ReadVersion | undefined>> {
  const version = { id, size: 0 };
  const file = path.resolve(reader.project.directory, id);
  if (existsSync(file)) {
    const bytes = await readWithin(file, limits.stateBytes).catch((error: unknown) => fileProblem(error, id));
    if (typeof bytes === "string") return failure("Failed to read the state file", `${bytes}.`);
    return { kind: "done", value: await reader.decode(version, bytes) };
  }
  const copy = await reader.session.copies.history.read(id, "");
  if (copy.kind === "done" && copy.value)
    return { kind: "done", value: await reader.decode(version, copy.value.snapshot) };
  const read = await reader.read(version);
  return read.kind === "unsupported" ? { kind: "done", value: undefined } : read;
}

async function withSerial(reader: VersionReader, serial: number): Promise<HistoryResult<ReadVersion | undefined>> {
  let unreadable: ReadVersion | undefined;
  const search = async (
    versions: readonly StoredVersion[],
  ): Promise<HistoryResult<ReadVersion | undefined> | undefined> => {
    const serials = await Promise.all(versions.map(async (each) => [each, await reader.serialOf(each)] as const));
    for (const [version, found] of serials) {
      if (found.kind !== "done") return found;
      if (found.value !== serial) continue;
      // A version that is cut off has the serial of the whole one.
      const read = await reader.read({ ...version, serial });
      if (read.kind !== "done" || read.value?.contents !== undefined) return read;
      unreadable ??= read.value;
    }
    return undefined;
  };
  const batch: StoredVersion[] = [];
  for await (const listed of reader.history.versions()) {
    if (listed.kind !== "done") return (await search(batch)) ?? listed;
    const found = batch.push(listed.value) < parallelReads ? undefined : await search(batch.splice(0));
    if (found !== undefined) return found;
  }
  return (await search(batch)) ?? { kind: "done", value: unreadable };
}

function failure(summary: string, detail: string): HistoryProblem {
  return { kind: "failed", problem: { severity: "error", summary, detail } };
}
