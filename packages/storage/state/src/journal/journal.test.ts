import { type AbsResourceInstance, parseAbsResourceInstance } from "@landform/addrs";
import { concealingMarks, indexStep } from "@landform/cty";
import { DiagnosticList, invariant } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import { describe, expect, it } from "vitest";
import { formatRecords, formatState, recordsOf, stateOf } from "../../../../../tests/support/journal-notation.js";
import { listRecords, replaceRecords } from "../records/state-records.js";
import type { State, StateFile, StoredObject } from "../state.js";
import { emptyState, WorkingState } from "../working-state.js";
import { followsJournal } from "./follows-journal.js";
import { formatJournalRecord, type JournalRecord } from "./journal-record.js";
import { moveRecords } from "./move-records.js";
import { isLaterJournal, readJournal } from "./read-journal.js";
import { type Replay, replayRecords } from "./replay-journal.js";

const dialect: Dialect = {
  name: "tofu",
  productName: "OpenTofu",
  version: "1.12.6",
  registryHost: "registry.opentofu.org",
};
const provider = {
  config: { module: [], provider: { hostname: "registry.opentofu.org", namespace: "hashicorp", type: "test" } },
};

function at(text: string): AbsResourceInstance {
  const address = parseAbsResourceInstance(text, new DiagnosticList());
  invariant(address !== undefined, "it is an address");
  return address;
}

function object(attributesJson: string): StoredObject {
  const plain = { status: "ready", schemaVersion: 1, sensitivePaths: [], dependencies: [], createBeforeDestroy: false };
  return { ...plain, status: "ready", attributesJson, private: Buffer.from([1, 2]) };
}

const start: JournalRecord = { kind: "start", lineage: "l", serial: 3 };
const made = (address: string, attributes = "{}"): JournalRecord => ({
  kind: "object",
  address: at(address),
  object: object(attributes),
  provider,
});
const begin = (address: string, action = "create"): JournalRecord => ({ kind: "begin", action, address: at(address) });
const end = (address: string): JournalRecord => ({ kind: "end", address: at(address) });

it("keeps the concealed places of an object in a journal", () => {
  const concealed = [{ path: ["login", 0].map(indexStep), marks: concealingMarks() }];
  const records = [start, { ...made("test_a.b"), object: { ...object("{}"), concealed } }];
  expect(readJournal(records.map(formatJournalRecord).join(""), dialect)[1].object.concealed).toEqual(concealed);
});

describe("readJournal", () => {
  const records: readonly JournalRecord[] = [
    start,
    begin(`module.m["k"].test_a.b[0]`),
    made("test_a.b", `{"exact":12345678901234567890123.5}`),
    { ...made("test_a.b"), deposedKey: "01234567" } as JournalRecord,
    { kind: "gone", address: at("test_a.b"), deposedKey: "01234567" },
    { ...made("test_a.c"), provider: { config: { ...provider.config, alias: "by_region" }, key: "eu" } },
    { ...begin("test_a.b", "delete"), deposedKey: "01234567" },
    { kind: "saving", serial: 4 },
    { kind: "saving", serial: 5, digest: "d", isStored: true },
    end("test_a.b"),
  ];

  it("reads what was written", () => {
    expect(readJournal(records.map(formatJournalRecord).join(""), dialect)).toEqual(records);
  });

  it("stops at a line that is torn, wherever", () => {
    const lines = records.map(formatJournalRecord);
    const last = lines.at(-1) ?? "";
    for (let length = 0; length < last.length; length++) {
      const text = lines.slice(0, -1).join("") + last.slice(0, length);
      expect(readJournal(text, dialect)).toEqual(records.slice(0, -1));
    }
  });

  it.each(["", "nonsense\n", "{}\n", formatJournalRecord(end("test_a.b"))])("finds nothing in %j", (text) => {
    expect(readJournal(text, dialect)).toEqual([]);
  });

  const readLines = (...lines) => readJournal(lines.map((line) => `${JSON.stringify(line)}\n`).join(""), dialect);

  it("reads all that a start says", () => {
    const full = { ...start, digest: "d", pid: 7, backend: "b", run: "r", note: "n", position: 2, records: 1 };
    expect(readJournal(formatJournalRecord(full), dialect)).toEqual([full]);
  });

  it.each([{ version: 2 }, { lineage: null }, { serial: "3" }])("finds nothing after a start with %j", (fields) => {
    expect(readLines({ ...start, ...fields }, { kind: "saving", serial: 4 })).toEqual([]);
  });

  it.each([
    { kind: "later", address: "test_a.b" },
    { kind: "saving", serial: "4" },
    { kind: "begin", address: "test_a.b" },
    { kind: "begin", action: "create" },
    { kind: "gone", address: "test_a" },
    { kind: "end", address: ["test_a.b"] },
    { kind: "object", state: "damaged" },
    { kind: "object", state: { version: 4, resources: [] } },
    null,
  ])("trusts nothing from the damaged record %j on", (damaged) => {
    expect(readLines(start, damaged, { kind: "saving", serial: 4 })).toEqual([start]);
  });

  it.each([
    [{ ...start, digest: 1, pid: "7", backend: 1, run: 1, note: 1 }, start],
    [{ ...start, position: 2, records: "1" }, start],
    [{ ...start, position: "2", records: 1 }, start],
    [
      { kind: "saving", serial: 4, digest: 1, isStored: "yes" },
      { kind: "saving", serial: 4 },
    ],
    [{ kind: "end", address: "test_a.b", deposed: null }, end("test_a.b")],
  ])("ignores optional fields of the wrong type in %j", (line, want) => {
    expect(readLines(start, line)).toEqual([start, want]);
  });
});

it.each([
  ['{"kind":"start","version":2}\n{"kind":"end"}\n', true],
  ['{"kind":"start","version":1}\n', false],
  ['{"kind":"start"}\n', false],
  ['{"kind":"start","version":"2"}\n', false],
  ['{"kind":"saving","version":2}\n', false],
  ["nonsense\n", false],
])("whether a later release has written %j: %s", (text, want) => {
  expect(isLaterJournal(text)).toBe(want);
});

describe("moveRecords", () => {
  function stateWith(deposedKeys: readonly (string | undefined)[]): State {
    const working = new WorkingState(emptyState);
    for (const key of deposedKeys) working.setObject(at("test_a.b"), object("{}"), provider, key);
    return working.snapshot();
  }

  it.each([
    { name: "alone", deposed: [] },
    { name: "beside a deposed one", deposed: ["01234567"] },
  ])("drops an object that has vanished $name", ({ deposed }) => {
    const [stored, prior] = [stateWith([undefined, ...deposed]), stateWith(deposed)];
    const file: StateFile = { terraformVersion: "1.12.6", lineage: "l", serial: 3, state: stored };
    expect(replayJournal([start, ...moveRecords(stored, prior)], file)?.state).toEqual(prior);
  });
});

describe("a journal that is checked and then replayed", () => {
  it.each([
    { name: "nothing happened", records: [], want: "test_a.old {}" },
    {
      name: "an object was made",
      records: [begin("test_a.b"), made("test_a.b"), end("test_a.b")],
      want: "test_a.b {}, test_a.old {}",
    },
    { name: "its end is not known", records: [begin("test_a.b")], want: "test_a.old {}; open: test_a.b create" },
    {
      name: "made, but more was to come",
      records: [begin("test_a.b"), made("test_a.b")],
      want: "test_a.b {}, test_a.old {}; open: test_a.b create",
    },
    {
      name: "destroyed",
      records: [begin("test_a.old", "delete"), { kind: "gone", address: at("test_a.old") }, end("test_a.old")],
      want: "",
    },
    {
      name: "saved in between",
      records: [made("test_a.old"), { kind: "saving", serial: 4 }, made("test_a.b")],
      serial: 4,
      want: "test_a.b {}, test_a.old {}",
    },
    {
      name: "another tool used the serial of a write of an earlier release",
      records: [made("test_a.b"), { kind: "saving", serial: 4 }],
      serial: 4,
      want: "does not fit",
    },
    {
      name: "another tool used the serial of a write",
      records: [{ kind: "saving", serial: 4, digest: "other" }, made("test_a.b")],
      serial: 4,
      want: "does not fit",
    },
    {
      name: "a write failed",
      records: [made("test_a.b"), { kind: "saving", serial: 4, digest: "other" }],
      want: "test_a.b {}, test_a.old {}",
    },
    {
      name: "a write was undone",
      records: [made("test_a.b"), { kind: "saving", serial: 4, digest: "other", isStored: true }],
      want: "does not fit",
    },
    { name: "written by someone else", records: [made("test_a.b")], serial: 4, want: "does not fit" },
    { name: "of another state", records: [made("test_a.b")], lineage: "other", want: "does not fit" },
  ] satisfies readonly Case[])("$name", ({ records, serial = 3, lineage = "l", want }: Case) => {
    const working = new WorkingState(emptyState);
    working.setObject(at("test_a.old"), object("{}"), provider);
    const stored: StateFile = { terraformVersion: "", serial, lineage, state: working.snapshot() };
    const replay = replayJournal([start, ...records], stored);
    expect(replay === undefined ? "does not fit" : formatReplay(replay.state, replay.open)).toBe(want);
  });

  it("recovers a first apply that has left no snapshot", () => {
    const replay = replayJournal([{ ...start, serial: 0 }, ...recordsOf("create a, a=1")], undefined);
    expect(formatState(replay.state)).toBe("a=1");
  });
});

describe("replayRecords", () => {
  it.each([
    ["a replacement keeps its old object as deposed", "replace a, a/1=0, a=1, end a", "a/1=0, a=1", ""],
    ["a deposed object is destroyed alone", "a/1=0, a=1, delete a/1, gone a/1", "a=1", "delete a/1"],
    ["a deposed object has a call of its own", "update a, delete a/1, end a/1", "a=0", "update a"],
    ["a replacement with its new object is open as a create", "replace a, a/1=0, a=1", "a/1=0, a=1", "create a"],
    ["an object is not both current and deposed after a kill", "replace a, a/1=0", "a=0", "replace a"],
    ["an update stays an update after its result", "update a, a=0+new", "a=0+new", "update a"],
    ["a deposed object outside a replacement is kept", "update a, a/1=9", "a/1=9, a=0", "update a"],
  ])("%s", (_, journal, objects, open) => {
    const replay = replayRecords(recordsOf(journal), stateOf("a=0"));
    expect([formatState(replay.state), formatRecords(replay.open)]).toEqual([objects, open]);
  });

  it.each([
    ["create a", ["begun"]],
    ["replace a", ["begun"]],
    ["update a", ["unknownCreate", "begun"]],
    ["create b", ["unknownCreate", "begun"]],
  ])("of the records of a, %s leaves %j", (journal, want) => {
    const records = [{ kind: "unknownCreate", action: "replace" }, { kind: "begun" }];
    const added = records.map((record) => ({ address: "test_a.a", record }));
    const stored = replaceRecords(stateOf("a=0"), () => false, added);
    const { state } = replayRecords(recordsOf(journal), stored);
    expect(listRecords(state).map(({ record }) => record.kind)).toEqual(want);
  });
});

function replayJournal(records: readonly JournalRecord[], stored: StateFile | undefined): Replay | undefined {
  return followsJournal(records, stored) ? replayRecords(records, stored?.state) : undefined;
}

interface Case {
  readonly name: string;
  readonly records: readonly JournalRecord[];
  readonly serial?: number;
  readonly lineage?: string;
  readonly want: string;
}

function formatReplay(state: State, open: Replay["open"]): string {
  const objects = [...state.resources].flatMap(([name, { instances }]) =>
    [...instances.values()].map(({ current }) => `${name} ${current?.attributesJson}`),
  );
  const begun = open.map(({ address, action }) => `${address.resource.type}.${address.resource.name} ${action}`);
  return [objects.sort().join(", "), ...(begun.length === 0 ? [] : [`open: ${begun.join(", ")}`])].join("; ");
}
