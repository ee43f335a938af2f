// A state and its earlier versions in memory.
import { dialects } from "@landform/dialect";
import { formatStateFile, historyProblem, StateManager } from "@landform/state";
import { stateWith } from "../../../../../../tests/support/marks-notation.js";
import { withCarriedJournal } from "../../../../../storage/state/src/journal/carried-journal-json.js";
import { findLastReadable } from "../../state/last-readable.js";
import { VersionReader } from "../version-reader.js";

const dialect = dialects.tofu;
export const done = (value) => ({ kind: "done", value });
export const problem = (kind) => historyProblem(kind, `The request was ${kind}.`);

/** A snapshot with `entries`, as `stateWith` takes them. */
export function snapshot(serial, entries = {}, members = {}) {
  const file = { terraformVersion: "1.12.6", lineage: "l", serial, state: stateWith(entries), ...members };
  if (file.journal === undefined) return Buffer.from(formatStateFile(file, "compact", dialect));
  return Buffer.from(withCarriedJournal(formatStateFile(file, "indented", dialect), file.journal));
}

/** The version `vSERIAL`. */
export const version = (serial, entries = {}, members = {}) => ({
  id: `v${serial}`,
  bytes: snapshot(serial, entries),
  ...members,
});

/**
 * `writes` are newest first. Each is a version, a list of them, or a problem that ends the listing. A version has its
 * `bytes` or the `problem` of reading them. The first one of a write may have that write's `facts`.
 */
function historyOf(writes) {
  const listed = ({ bytes, problem: _, facts: __, ...rest }) => ({ size: bytes?.length ?? 0, ...rest });
  const versions = writes.flat();
  const requests = [];
  async function read(id) {
    requests.push(id);
    const found = versions.find((each) => each.id === id);
    return found?.problem ?? done(found?.bytes);
  }
  const entryOf = (own) => done({ versions: own.map(listed), ...own[0].facts });
  return {
    requests,
    entries: () => writes.map((write) => (write.kind ? write : entryOf([write].flat()))),
    versions: () => versions.map((each) => (each.kind ? each : done(listed(each)))),
    read,
    async serialOf(id) {
      const found = await read(id);
      const [, serial] = /"serial":(\d+)/.exec(found.value) ?? [];
      return found.kind === "done" ? done(serial && Number(serial)) : found;
    },
  };
}

/**
 * `stored` is the state's bytes, by default those of the newest version. `copies` are the results of reading
 * this machine's copies, by their IDs. `store`, `session` and `project` replace members of those.
 */
export async function readerOf({ writes, stored = writes?.flat()[0]?.bytes, copies = {}, marks, ...given }) {
  const store = {
    read: async () => ({ value: stored ?? undefined, diagnostics: [] }),
    write: async () => [],
    writesUnchanged: true,
    ...given.store,
  };
  const manager = new StateManager(store, dialect);
  await manager.refresh({ acceptsDamage: true });
  const history = writes && historyOf(writes);
  const lastReadable = manager.exists ? undefined : await findLastReadable(history, manager);
  const latest = manager.stored ?? lastReadable?.file ?? manager.damage?.file;
  const session = {
    ...{ manager, history, lastReadable, latest, latestState: latest?.state ?? manager.state },
    hasBackendHistory: history !== undefined,
    marks: { text: marks, afterPush: () => undefined },
    copies: {
      history: { read: async (id) => copies[id] ?? done() },
      keep: async () => [],
      confirm: async () => [],
      isBeforeLastEdit: async () => false,
      ...given.sessionCopies,
    },
    ...given.session,
  };
  const module = { outputs: new Map(), managedResources: new Map(), dataResources: new Map() };
  const project = {
    ...{ dialect, directory: "missing", root: { module, children: new Map() }, stateReads: new Map() },
    encryption: async () => ({}),
    ...given.project,
  };
  return new VersionReader(project, session, given.findSecrets);
}

/** Such as `moved a.new from a.old`. */
export function formatDifferences(differences) {
  const format = ({ action, entry, previousAddress }) =>
    `${action} ${entry.address}${previousAddress ? ` from ${previousAddress}` : ""}`;
  return differences?.map(format).join(", ");
}
