import { codeEntry, decodeRecord, encodeRecord } from "@landform/plan/marks";
import { describe, expect, it } from "vitest";
import { placeOf } from "../../../../../tests/support/journal-notation.js";
import { marksWith, stateWith } from "../../../../../tests/support/marks-notation.js";
import { keepMarks, readMarksInto } from "./keep-marks.js";
import { MarksKeeper } from "./marks-keeper.js";
import { changeOf, planOf, reader, rootOf, sourcesOf } from "./testdata/marks-fixture.mjs";

const root = await rootOf('variable "k" {}\nresource "a" "b" { key = var.k }');
const version = { lineage: "l", serial: 1 };

/** The version 1, with a record of that version. */
const recorded = (marks?, members?) => ({
  ...version,
  marks: encodeRecord({ latest: marksWith(marks), version, spans: [], ...members }),
});
const outdated = (marks?, members?) => ({ ...recorded(marks, members), serial: 2 });
const lost = { ...version, marks: "damaged" };
const missing = { ...recorded(), lineage: "", serial: 0 };

function keeperOf(stored, sources?) {
  const keeper = new MarksKeeper(sources && sourcesOf(sources));
  keeper.onRead(stored);
  return keeper;
}

it.each([
  ["of this version", recorded(), undefined, "current"],
  ["that does not exist", version, undefined, ""],
  ["beside a missing state", missing, undefined, ""],
  ["that is damaged", lost, undefined, "lost"],
  ["that an apply has left incomplete", recorded({ isComplete: false }), undefined, ""],
  ["of an earlier version", outdated(), undefined, "outdated"],
  ["of another lineage", { ...recorded(), lineage: "m" }, undefined, "outdated"],
  ["of an earlier version, from 0.11", outdated({ isOfOlderRelease: true }), undefined, ""],
  ["of an earlier version that had secret inputs", outdated({}, { inputs: ["k"] }), undefined, ""],
  ["of an earlier version, with secrets from outside", outdated(), {}, ""],
  ["that knows all sensitive variables", recorded({}, { variables: ["a", "b"] }), { variables: ["a"] }, "current"],
  ["that lacks one", recorded({}, { variables: ["a"] }), { variables: ["a", "b"] }, ""],
  ["that lists none", recorded(), { variables: ["a"] }, "current"],
  ["that lists some, in a run without", recorded({}, { variables: ["a"], inputs: [] }), undefined, "current"],
])("judges a record %s", (_, stored, sources, want) => {
  const { hasCurrentRecord: current, hasOutdatedRecord: outdated, hasLostRecord: lost } = keeperOf(stored, sources);
  expect(
    Object.entries({ current, outdated, lost })
      .flatMap(([name, holds]) => (holds ? name : []))
      .join(),
  ).toBe(want);
});

describe("the doubts about the version of a plan", () => {
  const none = { isLost: false, takesSecret: false, canReadSecret: false, hasSecretInput: false };

  it.each([
    ["with a record", recorded(), {}, undefined],
    ["without a state", { ...recorded({}, { variables: [] }), lineage: "" }, { variables: ["k"] }, undefined],
    ["without a record", version, undefined, none],
    ["with a damaged one", lost, {}, { ...none, isLost: true }],
    ["with an unused secret", version, { outputs: ["key"] }, { ...none, canReadSecret: true }],
    [
      "with a secret input",
      version,
      { inputs: ["k"] },
      { ...none, takesSecret: true, canReadSecret: true, hasSecretInput: true },
    ],
    [
      "that was saved with a secret",
      outdated({}, { hasSecretSource: true, links: [] }),
      undefined,
      { ...none, canReadSecret: true },
    ],
    [
      "that 0.10 has saved so",
      outdated({}, { hasSecretSource: true }),
      undefined,
      { ...none, canReadSecret: true, hasSecretInput: true },
    ],
  ])("%s", (_, metadata, sources, want) => {
    expect(keeperOf(version, sources).doubtsAbout(metadata)).toEqual(want);
  });
});

describe("the outputs of a remote state", () => {
  const stored = { objects: { [reader]: ["outputs.key", "outputs.0", "config.token"] } };
  const { address } = placeOf(reader);

  it("may be secret if the record says so, or there is none", () => {
    const secretIn = (keeper) => ["key", "token"].filter((name) => keeper.mayBeSecret(address, name));
    expect([secretIn(keeperOf(recorded(stored))), secretIn(keeperOf(version))]).toEqual([["key"], ["key", "token"]]);
  });

  it("are restored from a saved plan", () => {
    const restored = [];
    const restore = (_, links, markedOutputs) => restored.push(links, markedOutputs(address));
    const plan = planOf({ metadata: recorded(stored, { links: [{ id: 1 }] }) });
    new MarksKeeper(sourcesOf({ restore })).onPlanRead(plan);
    expect(restored).toEqual([[{ id: 1 }], ["key"]]);
    const plain = new MarksKeeper();
    plain.onPlanRead(plan);
    expect(plain.hasCurrentRecord).toBe(true);
  });

  it.each([
    [
      recorded({ objects: { [reader]: ["outputs.old from it"] } }),
      ["outputs.old from it", "outputs.key from output key"],
    ],
    [version, ["outputs.key from output key"]],
  ])("are concealed in the state, beside the recorded places: case %#", (stored, concealed) => {
    expect(keeperOf(stored, { outputs: ["key"] }).conceal(stateWith({ [reader]: {} }))).toEqual(
      stateWith({ [reader]: { concealed } }),
    );
  });
});

it.each([
  [recorded(), { inputs: ["k"] }, true],
  [recorded({ code: [codeEntry("a.b", ["key"])] }), { inputs: ["k"] }, false],
  [recorded(), undefined, false],
])("finds a secret that the applied code did not have: case %#", (stored, sources, want) => {
  expect(keeperOf(stored, sources).newlyMarked(root, stateWith({}))("a.b", "key")).toBe(want);
});

it.each([
  ['variable "k" {}', true],
  ['variable "k" { sensitive = true }', false],
  ['variable "k" { ephemeral = true }', false],
  ["", false],
])("a saved plan that is older than the secret of %j lacks marks: %s", async (source, want) => {
  expect(keeperOf(version, { unplannedVariables: () => ["k"] }).planLacksMarks(await rootOf(source))).toBe(want);
});

describe("instance keys", () => {
  const shown = (keeper, ...keys) =>
    keys.map((key) => keeper.shownKey(key, "a.b", root).replace("sensitive value ", ""));

  it("get numbered placeholders if they are recorded, received or concealed", () => {
    const keeper = keeperOf(recorded({ keys: ["a"] }), { keys: ["b"] });
    keeper.concealKeys(["c"]);
    expect(shown(keeper, "b", "plain", "a", "b", "c")).toEqual(["(1)", "plain", "(2)", "(1)", "(3)"]);
  });

  it.each([
    ["a lost record", lost, undefined, true],
    ["no record, and a secret in reach", version, { outputs: ["key"] }, true],
    ["no record, and no secret", version, undefined, false],
    ["a record", recorded(), { outputs: ["key"] }, false],
  ])("that a plan removes are judged with %s", (_, metadata, sources, isHidden) => {
    const changes = [
      changeOf("delete", 'a.b["gone-1"]'),
      changeOf("delete", 'a.b["word"]'),
      changeOf("delete", 'a.b["kept-1"]'),
      changeOf("create", 'a.c["kept-1"]'),
    ];
    const keeper = keeperOf(metadata, sources);
    keeper.concealRemovedKeys(planOf({ metadata, changes, drift: [changeOf("delete", 'a.b["gone-2"]')] }));
    const keys = ["gone-1", "gone-2", "word", "kept-1"];
    expect(shown(keeper, ...keys)).toEqual(isHidden ? ["(1)", "(2)", "word", "kept-1"] : keys);
  });

  it.each([
    ["a recorded key", recorded({ keys: ["word"] }), undefined, "word", true],
    ["a record without it", recorded(), { outputs: ["key"] }, "odd-1", false],
    ["a lost record", lost, undefined, "odd-1", true],
    ["a lost record and a plain word", lost, undefined, "word", false],
    ["no record, and a secret in reach", version, { outputs: ["key"] }, "odd-1", true],
    ["no record, and no secret", version, {}, "odd-1", false],
  ])("may be secret in a state with %s", (_, stored, sources, key, want) => {
    const state = stateWith({ 'a.b["plain"]': {}, [`a.b["${key}"]`]: {} });
    expect(keeperOf(stored, sources).mayHaveSecretKeys(root, state, true)).toBe(want);
  });

  it.each([true, false])("may be secret in the next state if a for_each takes a secret: %s", (isPlanned) => {
    expect(keeperOf(recorded(), { keys: ["k"] }).mayHaveSecretKeys(root, stateWith({}), isPlanned)).toBe(isPlanned);
  });
});

describe("the copy for a saved plan", () => {
  const copyOf = (metadata, sources?, state = {}) => {
    const text = keeperOf(metadata, sources).forSavedPlan(planOf({ metadata, priorState: stateWith(state) }));
    return text && decodeRecord(text);
  };
  const stored = {
    objects: { "a.b": ["key"], "data.a.b": ["old"], "data.a.plain": ["old"], [reader]: ["outputs.old"] },
  };
  const state = { "a.b": {}, "data.a.b": { concealed: ["new"] }, "data.a.plain": {}, "data.a.c/1": {} };

  it("has the places that the plan has read", () => {
    const objects = { "a.b": ["key"], "data.a.b": ["new"], [reader]: ["outputs.old", "outputs.key from output key"] };
    expect(copyOf(recorded(stored), { outputs: ["key"], variables: ["k"] }, state)).toEqual({
      latest: marksWith({ objects }),
      version,
      spans: [],
      variables: ["k"],
      inputs: ["k"],
      hasSecretSource: true,
      links: [{ outputs: ["key"] }],
    });
  });

  it("keeps its places after a variable has become sensitive, and claims no secret source", () => {
    const objects = { "a.b": ["key"] };
    const { latest, hasSecretSource } = copyOf(recorded({ objects }, { variables: [] }), { variables: ["k"] });
    expect([latest, hasSecretSource]).toEqual([marksWith({ objects, isComplete: false }), undefined]);
  });

  it("stays as it is if the plan came from a file", () => {
    const metadata = recorded(stored, { links: [], hasSecretSource: true });
    expect(copyOf(metadata, undefined, state)).toEqual(decodeRecord(metadata.marks));
  });

  it.each([
    ["is not needed without a record or a secret", version, {}, {}, undefined],
    ["is made of an empty record", recorded(), undefined, {}, {}],
    ["is made for a secret input", version, { inputs: ["k"] }, {}, { isComplete: false }],
    [
      "is made for a concealed read",
      version,
      undefined,
      state,
      { isComplete: false, objects: { "data.a.b": ["new"] } },
    ],
    [
      "is made for a remote secret",
      version,
      { outputs: ["key"] },
      {},
      { isComplete: false, objects: { [reader]: ["outputs.key from output key"] } },
    ],
  ])("%s", (_, metadata, sources, state, want) => {
    expect(copyOf(metadata, sources, state)?.latest).toEqual(want && marksWith(want));
  });
});

describe("after an apply", () => {
  const next = { lineage: "l", serial: 2 };

  function recordAfter({
    stored = version,
    sources,
    state = { "a.b": {} },
    metadata = version,
    keeper = keeperOf(stored, sources),
  }) {
    const text = keeper.afterApply({
      root,
      plan: planOf({ metadata }),
      state: stateWith(state),
      stored: next,
      isPartial: false,
    });
    return text && decodeRecord(text);
  }

  it.each([
    ["no secret", {}, false],
    ["a concealed place", { state: { "a.b": { concealed: ["key"] } } }, true],
    ["a sensitive value", { state: { "a.b": { key: "x", sensitive: ["key"] } } }, true],
    ["an earlier record", { stored: recorded() }, true],
    ["sources that have no secret", { sources: {} }, false],
    ["a secret in reach", { sources: { outputs: ["key"] } }, true],
    [
      "variables that may become sensitive",
      { sources: { variables: [] }, state: { "a.b": {}, "output.o": { value: 1 } } },
      true,
    ],
    ["such variables and an empty state", { sources: { variables: [] }, state: {} }, false],
  ])("a record is needed with %s: case %#", (_, given, isNeeded) => {
    expect(recordAfter(given)?.version).toEqual(isNeeded ? next : undefined);
  });

  it("the keeper has its old record until the new one is stored", () => {
    const keeper = keeperOf(version, { variables: ["k"], inputs: ["k"] });
    expect(recordAfter({ keeper })).toMatchObject({ variables: ["k"], inputs: ["k"] });
    expect(keeper.hasCurrentRecord).toBe(false);
  });

  it.each([
    ["stay while they are declared, in a run that gets them unmarked", undefined, ["k"], false],
    ["end in a run that knows better", {}, [], true],
  ])("secret inputs %s", (_, sources, want, isComplete) => {
    const { inputs, latest } = recordAfter({ stored: recorded({}, { inputs: ["k", "removed"] }), sources });
    expect([inputs, latest.isComplete]).toEqual([want, isComplete]);
  });

  it.each([
    [{ links: [] }, true],
    [{ hasSecretSource: true }, true],
    [{}, false],
  ])("the places of a data source come from the plan's record with %j: %s", (members, isKept) => {
    const marks = { objects: { "data.a.b": ["key"] } };
    const metadata = recorded(marks, members);
    expect(recordAfter({ stored: metadata, metadata, state: { "data.a.b": {} } }).latest).toEqual(
      marksWith(isKept ? marks : {}),
    );
  });
});

describe("a project", () => {
  it("gets a keeper with its first record, and keeps that one", async () => {
    const project = { ownMarks: {} };
    await readMarksInto(project, version);
    expect(project.ownMarks).toEqual({});
    await readMarksInto(project, recorded());
    const keeper = project.ownMarks.current;
    expect(keeper.hasCurrentRecord).toBe(true);
    await readMarksInto(project, version);
    expect(await keepMarks(project, lost)).toBe(keeper);
    expect([keeper.hasCurrentRecord, keeper.hasLostRecord]).toEqual([false, false]);
  });

  it("needs no place for it", async () => {
    expect((await keepMarks({}, lost)).hasLostRecord).toBe(true);
  });
});
