import type { HistoryProblem, HistoryResult, StateFile, StoredVersion } from "@landform/state";
import type { VersionReader } from "./version-reader.js";

const parallelReads = 32;

/**
 * A serial for `file` that its lineage has not had yet, so that all saved plans are stale, also for other tools.
 * If the lineage's last serial is lost, the time in seconds stands in for it. That is far above the serials that writes
 * count up, and grows from one such restore to the next.
 */
export async function restoredSerial(
  reader: VersionReader,
  file: StateFile,
  isUndo: boolean,
): Promise<HistoryResult<number>> {
  const { manager, hasBackendHistory } = reader.session;
  const kept = await highestKept(reader);
  if (kept.problem?.kind === "failed" && !manager.exists) return kept.problem;
  const head = headOf(manager.damage?.bytes);
  // A whole state that contradicts its checksum may be an earlier one. One that is cut off is the last write.
  const isCutOff = manager.damage?.file === undefined && head.lineage === file.lineage;
  const isLastKept = hasBackendHistory && kept.problem === undefined && kept.serial >= file.serial;
  const isKnown = isUndo || manager.stored?.lineage === file.lineage || isCutOff || isLastKept;
  const standIn = isKnown ? 0 : Math.floor(Date.now() / 1000);
  return { kind: "done", value: Math.max(file.serial, manager.storedSerial, head.serial, kept.serial, standIn) + 1 };
}

interface KeptSerial {
  /** -1 if no version has one. */
  readonly serial: number;
  /** Why some versions were not looked at. */
  readonly problem: HistoryProblem | undefined;
}

/** All versions count, because a state that was put back by hand has a lower serial than those before it. */
async function highestKept(reader: VersionReader): Promise<KeptSerial> {
  let serial = -1;
  let problem: HistoryProblem | undefined;
  const count = async (version: StoredVersion): Promise<void> => {
    const found = await reader.serialOf(version);
    if (found.kind !== "done") problem ??= found;
    else if (Number.isSafeInteger(found.value)) serial = Math.max(serial, found.value ?? 0);
  };
  const batch: StoredVersion[] = [];
  for await (const listed of reader.history.versions()) {
    if (listed.kind !== "done") problem ??= listed;
    else if (batch.push(listed.value) === parallelReads) await Promise.all(batch.splice(0).map(count));
    if (problem?.kind === "denied") break;
  }
  await Promise.all(batch.map(count));
  return { serial, problem };
}

/** A state begins with its serial and lineage, also when it is encrypted or cut off. */
function headOf(bytes: Uint8Array | undefined): { readonly serial: number; readonly lineage: string | undefined } {
  const head = new TextDecoder().decode(bytes?.subarray(0, 512));
  return {
    serial: Number(/"serial"\s*:\s*(\d{1,15})\b/.exec(head)?.[1] ?? 0),
    lineage: /"lineage"\s*:\s*"([^"]*)"/.exec(head)?.[1],
  };
}
