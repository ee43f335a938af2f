import { expect, it } from "vitest";
import { isEndingPlan, stillReadErrors } from "./ending-deployments.js";

const root = (settings, more = {}) => ({ name: "app", settings: { inputs: [], dependsOn: [], ...settings }, ...more });
const ending = { deployment: { destroys: true } };
const shown = (mode) => ({ shown: { plan: { mode } } });

it.each([
  { what: "a destroy plan", plan: shown("destroy"), source: root(ending), want: true },
  { what: "a plan that is yet to be made", plan: {}, source: root(ending), want: true },
  {
    what: "a plan that was saved before the argument was set",
    plan: shown("normal"),
    source: root(ending),
    want: false,
  },
  { what: "the plan of a removed root", plan: { former: {} }, source: root(ending), want: false },
  {
    what: "a deployment that stays",
    plan: shown("destroy"),
    source: root({ deployment: { destroys: false } }),
    want: false,
  },
  { what: "an ordinary root", plan: shown("destroy"), source: root({}), want: false },
  { what: "a root that is not found", plan: {}, source: undefined, want: false },
])("$what ends a deployment: $want", ({ plan, source, want }) => {
  expect(isEndingPlan(plan, source)).toBe(want);
});

it.each([
  { what: "reads its state", dependent: root({}), isRefused: true },
  {
    what: "has an input from it",
    dependent: root({ inputs: [{ root: "db" }, { root: "shop@a" }], dependsOn: ["shop@a"] }),
    isRefused: true,
  },
  { what: "only waits for it", dependent: root({ inputs: [{ root: "db" }], dependsOn: ["shop@a"] }), isRefused: false },
  { what: "ends too", dependent: root(ending), isRefused: false },
  { what: "is removed", dependent: root({}, { former: {} }), isRefused: false },
  { what: "is not found", dependent: undefined, isRefused: false },
])("an ending deployment is refused if another root $what: $isRefused", async ({ dependent, isRefused }) => {
  const picture = { roots: new Map([["app", dependent]]), dependentsOf: async () => [{ name: "app" }] };
  const detail =
    "shop@a has destroy = true, but these roots still read its outputs: app. Remove that from them, or destroy them in the same change.";
  expect(await stillReadErrors("shop@a", picture)).toMatchObject(isRefused ? [{ severity: "error", detail }] : []);
});
