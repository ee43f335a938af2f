import { describe, expect, it } from "vitest";
import { marksWith, stateWith } from "../../../../../tests/support/marks-notation.js";
import { carryMarks } from "./carry-marks.js";
import { codeEntry } from "./version-marks.js";

const [one, two] = [{ id: "1" }, { id: "2" }];
const code = (...blocks) => blocks.map((block) => codeEntry(block, ["key"]));
const marked = ([entries, marks]) => ({ state: stateWith(entries), marks: marksWith(marks) });

/** `own` and `other` are a state and its marks before the edit. */
const cases = [
  {
    title: "keeps the places of an object that stays",
    own: [
      { "a.b": one, "a.c": two },
      { objects: { "a.b": ["key from var.k"] }, code: code("a.b") },
    ],
    after: { "a.b": one, "a.c": two },
    want: { objects: { "a.b": ["key from var.k"] }, code: code("a.b") },
  },
  {
    title: "moves them with their object",
    own: [{ "a.b": one }, { objects: { "a.b": ["key"] }, code: code("a.b", "a.other") }],
    after: { "module.m.a.c[0]": one },
    want: { objects: { "module.m.a.c[0]": ["key"] }, code: code("a.b", "a.other", "module.m.a.c") },
  },
  {
    title: "swaps them with their objects",
    own: [{ "a.b": one, "a.c": two }, { objects: { "a.b": ["key"] } }],
    after: { "a.b": two, "a.c": one },
    want: { objects: { "a.c": ["key"] } },
  },
  {
    title: "does not give them to an equal object that stays",
    own: [{ "a.b": one, "a.c": one }, { objects: { "a.b": ["key"] } }],
    after: { "a.c": one },
    want: {},
  },
  {
    title: "gives a moved object those of all its equals",
    own: [{ "a.b": one, "a.c": one }, { objects: { "a.b": ["tags"], "a.c": ["key", "tags.x"] } }],
    after: { "a.d": one },
    want: { objects: { "a.d": ["tags", "key"] } },
  },
  {
    title: "keeps those of a deposed object",
    own: [{ "a.b/1": one }, { objects: { "a.b": ["key"] } }],
    after: { "a.c/1": one },
    want: { objects: { "a.c": ["key"] } },
  },
  {
    title: "records those of an imported object, and does not trust the applied code for its block",
    own: [{ "a.b[0]": one }, { code: code("a.b", "a.c") }],
    after: { "a.b[0]": one, "a.b[1]": { ...two, concealed: ["key from var.k"] } },
    want: { objects: { "a.b[1]": ["key from var.k"] }, code: code("a.c") },
    hasNewValues: true,
  },
  {
    title: "takes those of an object from another state, with the doubts about them",
    own: [{}, {}],
    other: [
      { 'a.b["k"]': one },
      {
        objects: { 'a.b["k"]': ["key"] },
        keys: ["k"],
        code: code("a.b"),
        isComplete: false,
        isLost: true,
        isOfOlderRelease: true,
      },
    ],
    after: { 'a.b["k"]': one },
    want: {
      objects: { 'a.b["k"]': ["key"] },
      keys: ["k"],
      code: code("a.b"),
      isComplete: false,
      isLost: true,
      isOfOlderRelease: true,
    },
  },
  {
    title: "takes the applied code of another state only for the blocks that it has given",
    own: [{}, {}],
    other: [{ "a.b": one, "a.c": two }, { code: code("a.b", "a.c") }],
    after: { "a.b": one },
    want: { code: code("a.b") },
  },
  {
    title: "takes nothing from a state that has given no object",
    own: [{ 'a.b["k"]': one }, {}],
    other: [{ 'a.c["k"]': two }, { keys: ["k"], isComplete: false, isLost: true }],
    after: { 'a.b["k"]': one },
    want: {},
  },
  {
    title: "keeps its own doubts, also without any object",
    own: [{ "a.b": one }, { isComplete: false }],
    after: {},
    want: { isComplete: false },
  },
  {
    title: "keeps the marked keys that are left",
    own: [{ 'a.b["k"]': one, 'a.b["gone"]': two, 'a.b["plain"]': {} }, { keys: ["k", "gone"] }],
    after: { 'module.m["k"].a.b': one, 'a.b["plain"]': {} },
    want: { keys: ["k"] },
  },
  {
    title: "keeps the marks of outputs",
    own: [
      { "output.o": { value: "x" }, "output.p": { value: "y" } },
      { outputs: { o: ["var.k"] }, code: code("output.o") },
    ],
    after: { "output.o": { value: "x" }, "output.p": { value: "y" } },
    want: { outputs: { o: ["var.k"] }, code: code("output.o") },
  },
  {
    title: "keeps the mark of an output whose value is new",
    own: [{ "output.o": { value: "x" } }, { outputs: { o: ["var.k"] }, code: code("output.o") }],
    after: { "output.o": { value: "rotated" } },
    want: { outputs: { o: ["var.k"] } },
    hasNewValues: true,
  },
  {
    title: "takes the mark of an equal output from another state",
    own: [{}, {}],
    other: [{ "output.o": { value: "x" } }, { outputs: { o: ["var.k"] } }],
    after: { "output.o": { value: "x" } },
    want: { outputs: { o: ["var.k"] } },
  },
  {
    title: "records a new output that is concealed",
    own: [{}, {}],
    after: { "output.o": { value: "x", concealed: true, secretLabels: ['a.b["k"].key'] } },
    want: { outputs: { o: ["a.b.key"] } },
    hasNewValues: true,
  },
];

describe("an edit", () => {
  it.each(cases)("$title", ({ own, other, after, want, hasNewValues = false }) => {
    const carried = carryMarks(stateWith(after), marked(own), other && [marked(other)]);
    expect(carried).toEqual({ marks: marksWith(want), hasNewValues });
  });

  function stateWithObject(object) {
    const state = stateWith({ "a.b": {} });
    const instances = new Map([[undefined, { current: object, deposed: new Map() }]]);
    return { ...state, resources: new Map([["a.b", { ...state.resources.get("a.b"), instances }]]) };
  }

  it.each([
    [{ attributesJson: '{"id":"1"}' }, { attributesJson: '{\n  "id": "1"\n}' }, false],
    [{ attributesFlat: one }, { attributesFlat: one }, false],
    [{ attributesFlat: one }, { attributesFlat: two }, true],
  ])("that turns %j into %j has new values: %s", (before, after, want) => {
    const own = { state: stateWithObject(before), marks: marksWith() };
    expect(carryMarks(stateWithObject(after), own).hasNewValues).toBe(want);
  });
});
