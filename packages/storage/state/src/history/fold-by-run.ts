import type { HistoryEntry, HistoryResult, StoredVersion } from "./state-history.js";

/** One version, with the run that wrote it if that is known. */
export interface Write extends Omit<HistoryEntry, "versions"> {
  readonly version: StoredVersion;
  readonly run?: string | undefined;
}

/** Join neighbouring writes of one run. Each write without a run is an entry of its own. */
export async function* foldByRun(
  writes: AsyncIterable<HistoryResult<Write>>,
): AsyncIterable<HistoryResult<HistoryEntry>> {
  let open: { readonly run: string; readonly entry: HistoryEntry; readonly versions: StoredVersion[] } | undefined;
  for await (const write of writes) {
    if (write.kind === "done" && open !== undefined && write.value.run === open.run) {
      open.versions.push(write.value.version);
      continue;
    }
    if (open !== undefined) yield { kind: "done", value: open.entry };
    if (write.kind !== "done") return yield write;
    const { version, run, ...facts } = write.value;
    const versions: [StoredVersion, ...StoredVersion[]] = [version];
    const entry = { versions, ...facts };
    open = run ? { run, entry, versions } : undefined;
    if (open === undefined) yield { kind: "done", value: entry };
  }
  if (open !== undefined) yield { kind: "done", value: open.entry };
}
