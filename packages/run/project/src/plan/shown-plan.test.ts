import { parseAbsResourceInstance } from "@landform/addrs";
import { asMap, containsMark, nullValue, objectValue, stringValue } from "@landform/cty";
import { expect, it } from "vitest";
import { projectOf as configured, safe, stateOf } from "../shown-state/testdata/vault-fixture.mjs";
import { documentHasOldValues, shownPlan } from "./shown-plan.js";

const object = (label) => objectValue(new Map([["label", stringValue(label)]]));
const absent = nullValue(object("").type);
const change = (action, before, after) => ({ change: { action, before, after } });
const removal = change("delete", object("old"), absent);
const creation = change("create", absent, object("new"));

function planOf(members) {
  const empty = { changes: [], drift: [], deferred: [], outputChanges: [], targets: [], excludes: [] };
  return { mode: "normal", metadata: {}, ...empty, ...members };
}

function projectOf({ mode = "1", mayHold = true, takesSecret = false, isLost = false, hasSecretInput = true } = {}) {
  const doubts = { isLost, takesSecret, canReadSecret: !isLost, hasSecretInput };
  const marks = { doubtsAbout: () => (mayHold ? doubts : undefined) };
  return { env: { LANDFORM_READ_ONLY: mode }, otherStates: { marks } };
}

const isHidden = (value) => containsMark(asMap(value).get("label"), "concealed");

it.each([
  { title: "read-only mode", project: projectOf(), want: "can read a secret" },
  { title: "read-only mode, for a page", project: projectOf(), isPublished: true, want: "can read a secret" },
  { title: "a record, or no secret", project: projectOf({ mayHold: false }), isPublished: true },
  { title: "a root that follows no secrets", project: { env: { LANDFORM_READ_ONLY: "1" } }, isPublished: true },
  { title: "a root without marks", project: { ...projectOf(), otherStates: {} }, isPublished: true },
  { title: "a record that cannot be used", project: projectOf({ mode: "0", isLost: true }), want: "cannot be read" },
  { title: "a test", project: projectOf(), metadata: undefined },
  { title: "a terminal outside the mode", project: projectOf({ mode: "0", takesSecret: true }) },
  { title: "an unused secret outside the mode", project: projectOf({ mode: "0" }), isPublished: true },
  {
    title: "a page outside the mode",
    project: projectOf({ mode: "0", takesSecret: true }),
    isPublished: true,
    want: "takes a secret",
  },
])("a removal with $title", ({ project, isPublished, want, ...members }) => {
  const { plan, note } = shownPlan(planOf({ changes: [removal], ...members }), project, { isPublished });
  expect(isHidden(plan.changes[0].change.before)).toBe(want !== undefined);
  expect(note).toEqual(want && expect.stringContaining(want));
});

it("leaves a plan without old values as it is", () => {
  const plan = planOf({ changes: [creation] });
  expect(shownPlan(plan, projectOf({ takesSecret: true }), { isPublished: true })).toEqual({ plan });
});

it("hides the old value of a deferred change", () => {
  const { plan } = shownPlan(planOf({ deferred: [{ change: removal }] }), projectOf());
  expect(isHidden(plan.deferred[0].change.change.before)).toBe(true);
});

it("hides both sides of a drift, and nothing of a move", () => {
  const drift = [change("update", object("a"), object("b")), change("no-op", object("c"), object("c")), removal];
  const [updated, moved, deleted] = shownPlan(planOf({ drift }), projectOf()).plan.drift.map((each) => each.change);
  const sides = [updated.before, updated.after, deleted.before, moved.before];
  expect(sides.map(isHidden)).toEqual([true, true, true, false]);
});

it.each([
  [{ changes: [removal] }, true],
  [{ changes: [creation] }, false],
  [{ mode: "refresh-only" }, true],
  [{ targets: ["a.b"] }, true],
  [{ excludes: ["a.b"] }, true],
])("the document of the plan %# has old values to refuse", (members, want) => {
  expect(documentHasOldValues(planOf(members), projectOf())).toBe(want);
  expect(documentHasOldValues(planOf(members), projectOf({ mayHold: false }))).toBe(false);
});

it.each([
  { title: "what depends on it", removed: ["reader", "plain"], want: [true, false] },
  { title: "nothing if no change depends on it", removed: ["plain"], want: [false] },
])("a secret that only a remote state can give hides $title", async ({ removed, want }) => {
  const previousRunState = stateOf([
    safe({}, { name: "reader", dependencies: ["data.terraform_remote_state.a"] }),
    safe({}, { name: "plain" }),
  ]);
  const changes = removed.map((name) => ({
    ...removal,
    previousAddress: parseAbsResourceInstance(`vault_safe.${name}`),
  }));
  const project = { ...(await configured("")), ...projectOf({ hasSecretInput: false }) };
  const { plan, note } = shownPlan(planOf({ previousRunState, changes }), project);
  expect(plan.changes.map((each) => isHidden(each.change.before))).toEqual(want);
  expect(note !== undefined).toBe(want.includes(true));
});

it.each([
  { title: "shown with a complete record", metadata: { marks: "record" }, marks: {}, want: false },
  { title: "hidden without a record", metadata: {}, marks: {}, want: true },
  { title: "hidden if nothing reads the record", metadata: { marks: "record" }, want: true },
  { title: "hidden if the record is outdated", metadata: { marks: "record" }, marks: { doubts: {} }, want: true },
])("a removed output of a root with a secret is $title", ({ metadata, marks, want }) => {
  const output = { name: "a", action: "delete", before: stringValue("old"), sensitive: false };
  const otherStates = { secrets: () => ({}), marks: marks && { doubtsAbout: () => marks.doubts } };
  const { plan } = shownPlan(planOf({ metadata, outputChanges: [output] }), { env: {}, otherStates });
  expect(plan.outputChanges[0].secretLabels !== undefined).toBe(want);
});

it("the document of a root that can read no secret has no old values to refuse", () => {
  const marks = { doubtsAbout: () => ({ isLost: false, canReadSecret: false }) };
  expect(documentHasOldValues(planOf({ changes: [removal] }), { ...projectOf(), otherStates: { marks } })).toBe(false);
});
