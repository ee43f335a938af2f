import { concealingMarks, indexStep, objectValue } from "@landform/cty";
import { describe, expect, it } from "vitest";
import { placeOf as addressOf } from "../../../../../tests/support/journal-notation.js";
import { marksWith, stateWith } from "../../../../../tests/support/marks-notation.js";
import { concealState, keysIn, placeOf, recordedLabels } from "./state-marks.js";
import { codeEntry, digestOf, hasMarks, keysEntry, outermostPlaces } from "./version-marks.js";

const unknown = "the stored value of a secret";

describe("concealing a state", () => {
  const entries = { "a.b[0]": {}, "a.b[1]": {}, "a.c": {}, "output.o": { value: 1 }, "output.p": { value: 2 } };

  it.each([
    [{ objects: { "a.b[1]": ["rules.0 from var.k"] } }, { "a.b[1]": { concealed: ["rules.0 from var.k"] } }],
    [{ objects: { "a.c": ["key"] } }, { "a.c": { concealed: [`key from ${unknown}`] } }],
    [{ outputs: { o: ["var.k"] } }, { "output.o": { value: 1, concealed: true, secretLabels: ["var.k"] } }],
    [{ outputs: { o: [] } }, { "output.o": { value: 1, concealed: true, secretLabels: [unknown] } }],
    [{}, {}],
  ])("with the marks %j", (marks, want) => {
    expect(concealState(stateWith(entries), marksWith(marks))).toEqual(stateWith({ ...entries, ...want }));
  });

  it("adds to what is concealed, also in a deposed object", () => {
    const state = stateWith({ "a.b/1": { concealed: ["old from var.old"] } });
    expect(concealState(state, marksWith({ objects: { "a.b": ["key from var.k"] } }))).toEqual(
      stateWith({ "a.b/1": { concealed: ["old from var.old", "key from var.k"] } }),
    );
  });
});

it("records no instance key in a label", () => {
  expect(recordedLabels(['module.m["se\\"cret"].a.b["k2"].key', "a.b[0]"])).toEqual(["module.m.a.b.key", "a.b[0]"]);
  expect(recordedLabels(undefined)).toEqual([]);
});

it("records no element of a set in a path", () => {
  const path = [indexStep("rules"), { kind: "index", key: objectValue({}) }];
  expect(placeOf({ path, marks: concealingMarks("var.k") })).toEqual({ steps: ["rules"], secretLabels: ["var.k"] });
});

it("finds the keys of modules and resources, and no index", () => {
  expect(keysIn(addressOf('module.m["x"].module.n[0].module.o.a.b["y"]').address)).toEqual([
    { key: "x", block: "module.m" },
    { key: "y", block: "a.b" },
  ]);
});

it.each([
  [{}, false],
  [{ code: ["x"] }, false],
  [{ keys: ["k"] }, true],
  [{ objects: { "a.b": ["key"] }, keys: ["k"] }, true],
  [{ objects: { "a.b": ["key"] }, outputs: { o: [] } }, true],
])("the record %j marks something: %s", (marks, want) => {
  expect(hasMarks(marksWith(marks))).toBe(want);
});

it("keeps only the outermost places, each with all its labels", () => {
  const at = (steps, ...secretLabels) => ({ steps, secretLabels });
  const places = [at(["m", "k", 0], "c"), at(["m"], "a"), at(["m"], "b", "a"), at(["n", 0]), at(["n", 1])];
  expect(outermostPlaces(places)).toEqual([at(["m"], "a", "b"), at(["n", 0]), at(["n", 1])]);
});

it("names things by the digests that stored records have", () => {
  expect(digestOf("abc")).toBe("ungWv48Bz-pB");
  expect(codeEntry("a.b", ["key"])).toBe(`${digestOf("a.b")}.${digestOf('["key"]')}`);
  expect(keysEntry("a.b")).toBe(codeEntry("for_each", ["a.b"]));
});
