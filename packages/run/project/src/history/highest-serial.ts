import type { HistoryProblem, StoredVersion } from "@landform/state";
import type { VersionReader } from "./version-reader.js";

const parallelReads = 32;

interface HighestSerial {
  readonly serial: number;
  /** Why some versions were not looked at. */
  readonly problem?: HistoryProblem | undefined;
}

/** The highest serial of the state and of all that is kept of it. A state that was put back by hand has a lower one. */
export async function highestSerial(reader: VersionReader): Promise<HighestSerial> {
  const { manager } = reader.session;
  let serial = Math.max(manager.storedSerial, serialInHead(manager.damage?.bytes), ...(await serialsOfCopies(reader)));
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
  return { serial, problem: problem?.kind === "denied" || problem?.kind === "failed" ? problem : undefined };
}

/** Each copy was replaced by a state with at least the next serial. They matter only if that is gone. */
async function serialsOfCopies({ session: { manager, copies } }: VersionReader): Promise<readonly number[]> {
  const listed = manager.exists ? undefined : await copies.history.list();
  const serials: number[] = [];
  for (const { id } of listed?.kind === "done" ? listed.value : []) {
    const read = await copies.history.read(id, "");
    if (read.kind === "done") serials.push(serialInHead(read.value?.snapshot) + 1);
  }
  return serials;
}

/** A state begins with its serial, also when it is encrypted or cut off. */
function serialInHead(bytes: Uint8Array | undefined): number {
  const head = new TextDecoder().decode(bytes?.subarray(0, 512));
  return Number(/"serial"\s*:\s*(\d{1,15})\b/.exec(head)?.[1] ?? 0);
}
