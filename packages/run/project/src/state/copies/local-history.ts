import { open, readdir, readFile } from "node:fs/promises";
import path from "node:path";
import { fileProblem, once } from "@landform/diagnostics";
import {
  type Author,
  contentDigest,
  type HistoryEntry,
  type HistoryResult,
  historyProblem,
  type StateHistory,
  type StateManager,
  type StoredVersion,
} from "@landform/state";
import type { CopyHistory, StateCopy } from "./copy-history.js";

/** A state file, a backup or a copy. Its bytes are read on demand, because nothing limits the number of backups. */
interface Snapshot {
  readonly version: StoredVersion;
  readonly read: () => Promise<HistoryResult<Uint8Array>>;
  readonly lineage?: string | undefined;
  readonly isCurrent?: boolean;
  /** When a backup or a copy was made. */
  readonly replacedAt?: Date | undefined;
  /** For a copy: the edit that replaced it, and the `contentDigest` of that edit's result. */
  readonly replacedBy?: StateCopy & { readonly after: string | undefined };
}

interface LocalPlace {
  readonly stateFile: string;
  /** The ID of a file is its path from here, so that it does not also name a file of another workspace. */
  readonly directory: string;
}

/** The history that a state file, its backups and its copies give. Applies between two of them have left nothing. */
export function localHistory(place: LocalPlace, copies: CopyHistory, manager: StateManager): StateHistory {
  const all = once(() => listSnapshots(place, copies));
  async function find(id: string): Promise<HistoryResult<Snapshot | undefined>> {
    const found = await all();
    if (found.kind !== "done") return found;
    return { kind: "done", value: found.value.find(({ version }) => version.id === id) };
  }
  return {
    async *entries() {
      const found = await all();
      if (found.kind !== "done") return yield found;
      const line = lineOf(found.value, manager.lineage);
      for (const [index, snapshot] of line.entries())
        yield { kind: "done", value: await entryOf(snapshot, line[index + 1], manager) };
    },
    async *versions() {
      const found = await all();
      if (found.kind !== "done") return yield found;
      for (const { version } of lineOf(found.value, manager.lineage))
        if (version.isDeletion !== true) yield { kind: "done", value: version };
    },
    async serialOf(id) {
      const found = await find(id);
      return found.kind === "done" ? { kind: "done", value: found.value?.version.serial } : found;
    },
    async read(id) {
      const found = await find(id);
      return found.kind === "done" ? (found.value?.read() ?? { kind: "done", value: undefined }) : found;
    },
  };
}

/** The state itself, then its copies, then its backups. */
async function listSnapshots(
  { stateFile, directory }: LocalPlace,
  copies: CopyHistory,
): Promise<HistoryResult<readonly Snapshot[]>> {
  const listed = await copies.list();
  if (listed.kind !== "done") return historyProblem("failed", `${listed.message}.`);
  const { dir, base } = path.parse(stateFile);
  let names: readonly string[];
  try {
    names = await readdir(dir || ".");
  } catch (error) {
    const isMissing = error instanceof Error && "code" in error && error.code === "ENOENT";
    return isMissing ? { kind: "done", value: [] } : historyProblem("failed", `${fileProblem(error, dir)}.`);
  }
  const ofFile = (name: string) => snapshotOfFile(path.join(dir, name), directory);
  const earlier: Snapshot[] = [];
  for (const copy of listed.value) earlier.push(await snapshotOfCopy(copy, copies));
  for (const name of names.filter((each) => isBackupOf(base, each))) {
    const backup = await ofFile(name);
    if (backup !== undefined) earlier.push(backup);
  }
  const own = names.includes(base) ? await ofFile(base) : undefined;
  if (own === undefined) return { kind: "done", value: earlier.length === 0 ? [] : [deletion, ...earlier] };
  const current = { ...own, version: { ...own.version, time: own.replacedAt }, isCurrent: true };
  return { kind: "done", value: [current, ...earlier] };
}

function isBackupOf(base: string, name: string): boolean {
  return name.startsWith(base) && /^(?:\.\d+)?\.backup$/.test(name.slice(base.length));
}

/** The state file is missing or empty, although there are earlier versions. */
const deletion: Snapshot = {
  version: { id: "deleted", size: 0, isDeletion: true },
  read: async () => ({ kind: "done", value: new Uint8Array() }),
  isCurrent: true,
};

/** A state begins with its serial and lineage, also when it is encrypted. */
const headBytes = 512;

/** Undefined if the file is empty. */
async function snapshotOfFile(file: string, directory: string): Promise<Snapshot | undefined> {
  const id = path.relative(directory, file);
  const unreadable = (error: unknown) => historyProblem("unreadable", `${fileProblem(error, id)}.`);
  const read = () => readFile(file).then((value) => ({ kind: "done", value }) as const, unreadable);
  try {
    await using handle = await open(file);
    const { size, mtime } = await handle.stat();
    const { buffer } = await handle.read(Buffer.alloc(headBytes), 0, headBytes, 0);
    return size === 0 ? undefined : { ...describe(id, size, buffer), read, replacedAt: mtime };
  } catch (error) {
    return { version: { id, size: 0 }, read: async () => unreadable(error) };
  }
}

async function snapshotOfCopy(copy: StateCopy, copies: CopyHistory): Promise<Snapshot> {
  const read = async (): Promise<HistoryResult<Uint8Array> & { readonly after?: string | undefined }> => {
    const found = await copies.read(copy.id, "");
    if (found.kind === "done" && found.value)
      return { kind: "done", value: found.value.snapshot, after: found.value.after };
    return historyProblem(
      "unreadable",
      `The copy cannot be read: ${found.kind === "done" ? "it is gone" : found.message}.`,
    );
  };
  const first = await read();
  const bytes = first.kind === "done" ? first.value : new Uint8Array();
  const created = new Date(copy.created);
  return {
    ...describe(copy.id, bytes.length, bytes),
    read,
    replacedAt: Number.isNaN(created.getTime()) ? undefined : created,
    replacedBy: { ...copy, after: first.after },
  };
}

function describe(id: string, size: number, start: Uint8Array): Pick<Snapshot, "version" | "lineage"> {
  const head = new TextDecoder().decode(start.subarray(0, headBytes));
  const serial = /"serial"\s*:\s*(\d+)/.exec(head)?.[1];
  const lineage = /"lineage"\s*:\s*"([^"]*)"/.exec(head)?.[1];
  return { version: { id, size, serial: serial === undefined ? undefined : Number(serial) }, lineage };
}

/**
 * Newest first, and one for each serial. Those whose serial cannot be read come last. The backups of a state that was
 * deleted, and begun anew, are no part of it.
 */
function lineOf(snapshots: readonly Snapshot[], lineage: string): readonly Snapshot[] {
  const own = snapshots.filter((each) => !lineage || each.isCurrent === true || (each.lineage ?? lineage) === lineage);
  // A damaged state may still begin with the serial of its backup.
  const keyOf = ({ version, isCurrent }: Snapshot) => (isCurrent && !lineage ? undefined : version.serial) ?? version;
  const rank = ({ version, isCurrent }: Snapshot) => (isCurrent ? Number.MAX_VALUE : (version.serial ?? -1));
  return [...Map.groupBy(own, keyOf).values()].flatMap((same) => same.slice(0, 1)).sort((a, b) => rank(b) - rank(a));
}

/** A copy names the author of the next snapshot only if that is the result of its edit. */
async function entryOf(
  snapshot: Snapshot,
  previous: Snapshot | undefined,
  manager: StateManager,
): Promise<HistoryEntry> {
  const { replacedBy: edit, replacedAt } = previous ?? {};
  const read = edit === undefined ? undefined : await snapshot.read();
  const file = read?.kind === "done" ? (await manager.decode(read.value)).value : undefined;
  if (edit === undefined || file === undefined || contentDigest(file.state) !== edit.after)
    return { versions: [{ ...snapshot.version, notBefore: replacedAt }] };
  const author: Author = { source: "note", user: edit.who, command: edit.operation };
  return { versions: [{ ...snapshot.version, time: replacedAt ?? snapshot.version.time }], author };
}
