import { compareStates, noContents, type StateContents } from "@landform/plan/state-view";
import type { Store } from "../../database/database.js";
import { readState, type StateVersion, versionBefore } from "../../store/state-versions.js";
import { parseContents } from "./view-versions.js";

/** The limits of one search. The page then reads the two versions of each revision together. */
const most = { revisions: 10, versions: 200, stateBytes: 32 * 1024 * 1024 };

/** A version of the state in which an object differs from the version before. */
export interface Revision {
  readonly version: StateVersion;
  readonly before: StateVersion | undefined;
}

export interface Revisions {
  /** Newest first. */
  readonly found: readonly Revision[];
  /** The last version that was compared, if a limit has ended the search. */
  readonly stoppedAfter?: StateVersion;
  /** The version that has ended the search, because the server cannot read it. */
  readonly unreadable?: StateVersion | undefined;
}

/** Search backwards from `newest` for the versions that have changed an object at one of the addresses. */
export async function findRevisions(
  store: Store,
  newest: StateVersion,
  addresses: readonly string[],
): Promise<Revisions> {
  const found: Revision[] = [];
  let version = newest;
  let objects = await readObjects(store, version, addresses);
  if (objects === undefined) return { found, unreadable: version };
  for (let count = 1, bytes = version.size; ; count++) {
    const before = await versionBefore(store, version);
    const earlier = before ? await readObjects(store, before, addresses) : noContents;
    if (earlier === undefined) return { found, unreadable: before };
    if (compareStates(earlier, objects).length > 0) found.push({ version, before });
    if (before === undefined) return { found };
    bytes += before.size;
    if (found.length >= most.revisions || count >= most.versions || bytes >= most.stateBytes)
      return { found, stoppedAfter: version };
    [version, objects] = [before, earlier];
  }
}

async function readObjects(
  store: Store,
  { id }: StateVersion,
  addresses: readonly string[],
): Promise<StateContents | undefined> {
  const content = await readState(store, id);
  const contents = content && parseContents(content);
  if (contents === undefined) return undefined;
  const entries = addresses.flatMap((address) => contents.entries.get(address) ?? []);
  return { ...contents, entries: new Map(entries.map((entry) => [entry.address, entry])) };
}
