import { codeEntry, keysEntry } from "@landform/plan/marks";
import { describe, expect, it } from "vitest";
import { marksWith, stateWith } from "../../../../../tests/support/marks-notation.js";
import { appliedMarks } from "./applied-marks.js";
import { codePlaces, newlyMarked } from "./code-places.js";
import { changeOf, planOf, reader, rootOf, sourcesOf } from "./testdata/marks-fixture.mjs";

const emptyRoot = await rootOf("");

function marksAfter({ root = emptyRoot, state = {}, plan, isPartial = false, stored, saved, inputs = [], sources }) {
  const earlier = { stored: marksWith(stored), saved: saved && marksWith(saved), inputs };
  const applied = { root, plan: planOf(plan), state: stateWith(state), isPartial };
  return appliedMarks(applied, earlier, sources && sourcesOf(sources));
}

describe("what was recorded before an apply", () => {
  const address = 'a.b["k"]';
  const stored = {
    objects: { [address]: ["key"] },
    keys: ["k"],
    outputs: { o: ["var.k"] },
    code: ["X.x"],
    isLost: true,
    isOfOlderRelease: true,
    isComplete: false,
  };
  const state = {
    [address]: { concealed: ["key"] },
    'a.b["plain"]': {},
    "output.o": { value: 1 },
    "output.p": { value: 1 },
  };
  const changes = [changeOf("no-op", address)];

  it.each([
    ["a whole apply", {}],
    ["one that follows its inputs", { inputs: ["k"], sources: {} }],
  ])("ends with %s, as after nonsensitive()", (_, given) => {
    expect(marksAfter({ state, stored, plan: { changes }, ...given })).toEqual(marksWith());
  });

  it.each([
    ["a failed apply", { isPartial: true }],
    ["a refresh", { plan: { mode: "refresh-only" } }],
    ["a target", { plan: { targets: [1] } }],
    ["a target and an exclusion", { plan: { targets: [1], excludes: [1] } }],
    ["a target and a deferral", { plan: { targets: [1], deferred: [1] } }],
    ["an invocation", { plan: { invoke: {} } }],
    ["a run that gets its inputs unmarked", { inputs: ["k"] }],
    ["a run that does not follow its remote states", { state: { ...state, [reader]: {} } }],
  ])("stays after %s", (_, { plan, ...given }) => {
    expect(marksAfter({ state, stored, plan: { changes, ...plan }, ...given })).toEqual(marksWith(stored));
  });

  it("stays complete after a failed apply, but not after one that cannot see its secrets", () => {
    expect(marksAfter({ isPartial: true })).toEqual(marksWith());
    expect(marksAfter({ inputs: ["k"] })).toEqual(marksWith({ isComplete: false }));
  });
});

describe("the places in an object", () => {
  const stored = { objects: { "a.b": ["old"], "data.a.b": ["old"], "a.before": ["moved"] } };

  it.each([
    ["are those of its result", { "a.b": { concealed: ["key"] } }, [changeOf("update", "a.b")], ["key"]],
    ["are those of its plan", { "a.b": {} }, [changeOf("no-op", "a.b", { concealed: "key" })], ["key from var.k"]],
    ["stay if the plan has no change for it", { "a.b": { concealed: ["key"] } }, [], ["key", "old"]],
    ["stay while it has a deposed object", { "a.b": {}, "a.b/1": {} }, [changeOf("update", "a.b")], ["old"]],
    [
      "are not those of a deposed object's change",
      { "a.b/1": {} },
      [changeOf("update", "a.b/1", { concealed: "key" })],
      ["old"],
    ],
    ["follow a move", { "a.b": {}, "a.b/1": {} }, [changeOf("no-op", "a.b", { from: "a.before" })], ["moved"]],
    ["are only the new ones of a data source", { "data.a.b": { concealed: ["key"] } }, [], ["key"]],
    [
      "leave out what lies inside a sensitive one",
      { "a.b": { concealed: ["map.secret", "key", "tags.x"], sensitive: ["map", "key"] } },
      [changeOf("update", "a.b")],
      ["key", "tags.x"],
    ],
  ])("%s", (_, state, changes, want) => {
    const [address] = Object.keys(state)[0].split("/");
    expect(marksAfter({ state, stored, plan: { changes } })).toEqual(marksWith({ objects: { [address]: want } }));
  });

  it("come from a saved plan, for what its apply does not read again", () => {
    const saved = { objects: { "data.a.b": ["key"], "a.b": ["key"] } };
    const given = { state: { "data.a.b": {}, "a.b": {} }, saved, plan: { changes: [changeOf("update", "a.b")] } };
    expect(marksAfter(given)).toEqual(marksWith({ objects: { "data.a.b": ["key"] } }));
  });

  it("include the secret outputs of a remote state", () => {
    expect(marksAfter({ state: { [reader]: {} }, sources: { outputs: ["key"] } })).toEqual(
      marksWith({ objects: { [reader]: ["outputs.key from output key"] } }),
    );
  });
});

it("records secret keys and concealed outputs", () => {
  const state = {
    'a.b["k"]': {},
    'a.b["plain"]': {},
    "output.o": { value: 1, concealed: true, secretLabels: ["var.k"] },
  };
  expect(marksAfter({ state, sources: { keys: ["k"] } })).toEqual(
    marksWith({ keys: ["k"], outputs: { o: ["var.k"] } }),
  );
});

describe("where the code has secrets", async () => {
  const root = await rootOf(`variable "k" {}
    resource "a" "old" { key = var.k }
    resource "a" "new" { key = var.k }
    output "o" { value = { key = var.k } }`);
  const [old, added, output] = ["a.old", "a.new", "output.o"].map((block) => codeEntry(block, ["key"]));
  const given = { root, sources: { inputs: ["k"] }, plan: { previousRunState: stateWith({ "a.old": {} }) } };

  it("is recorded by a whole apply", () => {
    expect(marksAfter(given).code).toEqual(new Set([old, added, output]));
  });

  it("is recorded by another apply only for new blocks, whose values all come from that code", () => {
    expect(marksAfter({ ...given, isPartial: true }).code).toEqual(new Set([added]));
  });

  it("counts as newly marked where the record lacks it", () => {
    const places = () => codePlaces(root, sourcesOf(given.sources).received(), stateWith({}));
    const isNew = newlyMarked(places, new Set([old]));
    const asked = [["a.old", "key"], ["a.new", "key"], ["a.new", "size"], ["output.o"], ["a.other", "key"]];
    expect(asked.map(([block, argument]) => isNew(block, argument))).toEqual([false, true, false, true, false]);
  });

  it("counts so for each of several arguments", () => {
    const places = ["key", "pin"].map((argument) => ({ block: "a.b", argument, entry: argument }));
    expect(newlyMarked(() => places, new Set())("a.b", "pin")).toBe(true);
  });

  it("follows the attributes that the state marks", async () => {
    const root = await rootOf(
      'resource "a" "source" {}\nresource "a" "b" {\nkey = a.source.token\nsize = a.source.id\n}',
    );
    const state = stateWith({ "a.source": { sensitive: ["", "token"] }, "a.b/1": {} });
    expect(codePlaces(root, undefined, state)).toEqual([
      { block: "a.b", argument: "key", entry: codeEntry("a.b", ["key"]) },
    ]);
  });

  it("includes the keys that are computed from a copy", async () => {
    const root = await rootOf('resource "a" "source" {}\nresource "a" "b" { for_each = toset([a.source.copy]) }');
    const state = { "a.source": { concealed: ["copy from var.k"] }, "a.b/1": {} };
    expect(marksAfter({ root, state }).code).toEqual(new Set([keysEntry("a.b")]));
  });
});
