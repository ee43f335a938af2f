import { existsSync } from "node:fs";
import path from "node:path";
import { parsePattern } from "@landform/addrs";
import { dialects } from "@landform/dialect";
import { formatStateFile, listRecords, replaceRecords, StateManager } from "@landform/state";
import { expect, it, onTestFinished } from "vitest";
import { temporaryDirectory } from "../../../../../../tests/support/directories.mjs";
import { recordsOf, snapshotOf } from "../../../../../../tests/support/journal-notation.js";
import { deleteSpentJournals, discardAddresses } from "./discard-addresses.js";
import { encodeBatch, listBatches } from "./journal-batches.js";
import { JournalWriter } from "./journal-text.js";
import { inspectJournals } from "./recover-state.js";
import { adoptPending } from "./resolve-pending.js";
import { unknownCreatesOf } from "./unknown-creates.js";

const dialect = dialects.tofu;
const done = (value?) => ({ kind: "done", value });
const kinds = {
  unknownCreate: { action: "create" },
  unconfirmed: { cause: "ignoredUpdate", attributes: [] },
  discardedCreate: { run: "f0" },
  failedDeletion: {},
};

/**
 * `records` are those of the state, each as its name and kind. `journals` are pending, by the IDs of their runs.
 * The request `failing` fails.
 */
async function sessionWith({ records = [], journals = {}, target, failing }) {
  const file = snapshotOf(5, "kept=1");
  const added = records
    .map((text) => text.split(" "))
    .map(([name, kind]) => ({ address: `test_a.${name}`, record: { kind, ...kinds[kind] } }));
  let stored = Buffer.from(
    formatStateFile({ ...file, state: replaceRecords(file.state, () => false, added) }, "compact", dialect),
  );
  const objects = new Map(
    Object.entries(journals).flatMap(([run, journal]) => {
      const start = { kind: "start", lineage: "l", serial: 2, run, position: 9 };
      return [...encodeBatch({ index: 0, start, records: recordsOf(journal) }, undefined)];
    }),
  );
  let writes = 0;
  const isFailing = (request) => failing === request || (failing === `${request} after a write` && writes > 0);
  const sideObjects = {
    list: async () => (isFailing("list") ? { kind: "failed", message: "no answer" } : done([...objects.keys()])),
    get: async (name) => done(objects.get(name)),
    delete: async (name) => done(void objects.delete(name)),
  };
  async function write(snapshot) {
    if (isFailing("write")) return [{ severity: "error", summary: "Failed to write", detail: "" }];
    [stored, writes] = [snapshot, writes + 1];
    return [];
  }
  const store = { read: async () => ({ value: stored, diagnostics: [] }), write, writesUnchanged: true };
  const manager = new StateManager(store, dialect);
  await manager.refresh();
  const journalPlaces = async () => ({
    manager,
    dialect,
    target,
    sideObjects,
    batches: await listBatches(sideObjects),
  });
  return { manager, journalPlaces, journals: () => objects.size, writes: () => writes };
}

const short = (address) => address.replace("test_a.", "");
const patternOf = (name) => parsePattern(`test_a.${name}`);
const recordsIn = ({ manager }) =>
  listRecords(manager.stored.state)
    .map(({ address, record }) => `${short(address)} ${record.kind}`)
    .sort();

async function discard(session, ...names) {
  const patterns = names.map(patternOf);
  const { value, diagnostics } = await discardAddresses(session, patterns);
  return [...(value?.addresses.map(short) ?? []), ...diagnostics.map(({ summary }) => summary)];
}

async function stillUnknown(session) {
  const { value: found } = await inspectJournals(await session.journalPlaces());
  return unknownCreatesOf(found, session.manager.state).map(({ address }) => short(address));
}

it("deletes the records that a person may discard, at the given addresses only", async () => {
  const session = await sessionWith({
    records: ["a unknownCreate", "b unknownCreate", "kept unconfirmed", "kept failedDeletion"],
  });
  expect(await discard(session, "a", "kept")).toEqual(["a", "kept"]);
  expect(recordsIn(session)).toEqual(["b unknownCreate", "kept failedDeletion"]);
});

it.each(["other", "kept"])("discards nothing if the address %s has no such record", async (name) => {
  const session = await sessionWith({ records: ["a unknownCreate", "kept failedDeletion"] });
  expect(await discard(session, "a", name)).toEqual(["Cannot discard record"]);
  expect(session.writes()).toBe(0);
});

it.each([
  [["*"], ["a[0]", "a[1]", "ab", "b", "b[0]"]],
  [["a"], ["a[0]", "a[1]"]],
  [
    ["a[*]", "a[1]"],
    ["a[0]", "a[1]"],
  ],
  [["b"], ["b"]],
  [["a*", "c*"], ["Cannot discard record"]],
])("the patterns %j discard %j", async (patterns, want) => {
  const session = await sessionWith({
    records: ["a[0]", "a[1]", "ab", "b", "b[0]"].map((name) => `${name} unknownCreate`),
  });
  expect((await discard(session, ...patterns)).sort()).toEqual(want);
});

it.each([
  [["a*"], ["a", "ab"]],
  [["*"], ["a", "ab", "b"]],
  [["k*"], ["Cannot adopt object"]],
  [["a", "c*"], ["Cannot adopt object"]],
])("the patterns %j adopt %j", async (patterns, want) => {
  const journal = ["a", "ab", "b", "kept"].map((name, index) => `create ${name}, ${name}=${index + 2}, end ${name}`);
  const session = await sessionWith({ journals: { a1: journal.join(", ") } });
  const { value = [], diagnostics } = await adoptPending(session, patterns.map(patternOf));
  expect([...value.map(short), ...diagnostics.map(({ summary }) => summary)]).toEqual(want);
});

it("keeps a pending journal until all its addresses are discarded", async () => {
  const session = await sessionWith({ journals: { a1: "create a, create b, b=2, end b", b2: "create c" } });
  expect(await discard(session, "a")).toEqual(["a"]);
  expect([await stillUnknown(session), recordsIn(session)]).toEqual([["c", "b"], ["a discardedCreate"]]);
  expect([session.journals(), session.writes()]).toEqual([2, 1]);
  expect(await discard(session, "b")).toEqual(["b"]);
  expect([await stillUnknown(session), recordsIn(session), session.journals()]).toEqual([["c"], [], 1]);
});

it("deletes the notes about a journal that is gone, and no other record", async () => {
  const session = await sessionWith({ records: ["a discardedCreate", "b unknownCreate"] });
  expect([await deleteSpentJournals(session), recordsIn(session)]).toEqual([[], ["b unknownCreate"]]);
});

it.each([
  ["list", "Failed to read the journal"],
  ["write", "Failed to write"],
  ["list after a write", "Failed to read the journal"],
])("reports no success if a %s fails, and keeps the journal", async (failing, summary) => {
  const session = await sessionWith({ journals: { a1: "create a" }, failing });
  expect([await discard(session, "a"), session.journals()]).toEqual([[summary], 1]);
});

it("needs no further listing if no journal is concerned", async () => {
  const session = await sessionWith({ records: ["a unknownCreate"], failing: "list after a write" });
  expect(await discard(session, "a")).toEqual(["a"]);
});

it("takes each address off the list of creates on this machine, and deletes it with the last one", async () => {
  const writer = new JournalWriter(undefined);
  const records = [{ kind: "start", lineage: "l", serial: 5 }, ...recordsOf("create a, create b")];
  const journal = records.map((record) => writer.format(record)).join("");
  const file = path.join(temporaryDirectory({ journal }, onTestFinished), "journal");
  const session = await sessionWith({ target: { file } });
  expect([await discard(session, "a"), await stillUnknown(session)]).toEqual([["a"], ["b"]]);
  expect([await discard(session, "b"), existsSync(file)]).toEqual([["b"], false]);
});
