// The database as a source for the history code of the command line.
import type { Difference } from "@landform/plan/state-view";
import { foldByRun, type HistoryResult, type Write } from "@landform/state";
import { compareVersions, type Step, type VersionSource, walkHistory } from "landform/internal";
import { type StateVersion, versionsBefore } from "../../store/state-versions.js";
import type { Versions } from "./view-versions.js";

/** How far one request searches. */
const limit = { entries: 200, bytes: 32 * 2 ** 20 };
const versionsPerQuery = 50;

/** What one run or upload has changed. */
export interface Revision extends Pick<Step, "differences"> {
  /** The last version that it has stored. */
  readonly version: StateVersion;
  /** The state before it. Undefined for the oldest write that is kept. */
  readonly before: StateVersion | undefined;
}

/** The writes from `newest` back, as far as one request may search. */
export async function* revisionsFrom(versions: Versions, newest: StateVersion): AsyncIterable<Revision> {
  const listed = new Map<string | undefined, StateVersion>();
  for await (const step of walkHistory(sourceFrom(versions, newest, listed), limit)) {
    // The database throws its problems.
    if (step.kind !== "done") return;
    const { version, previous, differences } = step.value;
    yield { version: listed.get(version.id) ?? newest, before: listed.get(previous?.id), differences };
  }
}

/** Undefined if the server cannot read one of the two. Without `from`, the state was empty. */
export async function differencesBetween(
  versions: Versions,
  from: StateVersion | undefined,
  to: StateVersion,
): Promise<readonly Difference[] | undefined> {
  const [before, after] = [await versions.read(from?.id), await versions.read(to.id)];
  if (before === undefined || after === undefined) return undefined;
  return compareVersions(sourceFrom(versions, to), from && { ...from, contents: before }, { ...to, contents: after });
}

/** `listed` gets each version that the history has reached, by its ID. */
function sourceFrom(
  { database, read }: Versions,
  newest: StateVersion,
  listed = new Map<string | undefined, StateVersion>(),
): VersionSource {
  async function* writes(): AsyncIterable<HistoryResult<Write>> {
    for (let page: readonly StateVersion[] = [newest]; page.length > 0;) {
      for (const version of page) {
        listed.set(version.id, version);
        yield { kind: "done", value: { version, run: version.runId ?? undefined, deletesNothing: version.onlyMoves } };
      }
      page = await versionsBefore(database, page.at(-1) ?? newest, versionsPerQuery);
    }
  }
  return {
    history: { entries: () => foldByRun(writes()) },
    read: async (version) => ({ kind: "done", value: { ...version, contents: await read(version.id) } }),
  };
}
