import { setImmediate } from "node:timers/promises";
import { expect, it } from "vitest";
import { FailureTolerances } from "./failure-tolerances.js";

const members = ["a", "b", "c", "d"];

function root(name, limit, { stack = "shop", dependsOn = [] } = {}) {
  const deployment = { name, failureTolerance: { group: "deployment_group.all", limit, members } };
  return { name: `${stack}@${name}`, status: "partial", dependsOn, content: { project: { deployment } } };
}

/** Offer all roots at once. An apply ends with the status that `ends` has for the root, or else succeeds. */
async function round(tolerances, roots, ends = {}) {
  let [running, mostAtOnce] = [0, 0];
  const apply = async ({ name }) => {
    mostAtOnce = Math.max(mostAtOnce, ++running);
    await setImmediate();
    running--;
    return { name, status: ends[name] ?? "applied", counts: [] };
  };
  tolerances.startRound(roots, ({ dependsOn }) => dependsOn);
  const outcomes = await Promise.all(roots.map((each) => tolerances.inTurn(each, () => apply(each), {})));
  return [outcomes.map((outcome) => outcome?.status ?? "postponed").join(" "), mostAtOnce];
}

it.each([
  { limit: 0, failing: [], want: ["applied applied applied applied", 1] },
  { limit: 0, failing: ["b"], want: ["applied failed skipped skipped", 1] },
  { limit: 1, failing: ["a"], want: ["failed applied applied applied", 2] },
  { limit: 1, failing: members, want: ["failed failed skipped skipped", 2] },
  { limit: 9, failing: members, want: ["failed failed failed failed", 4] },
])("a tolerance of $limit, where $failing fail", async ({ limit, failing, want }) => {
  const ends = Object.fromEntries(failing.map((name) => [`shop@${name}`, "failed"]));
  const roots = members.map((name) => root(name, limit));
  expect(await round(new FailureTolerances(), roots, ends)).toEqual(want);
});

it("keeps the groups of two Stacks apart", async () => {
  const roots = [root("a", 0), root("b", 0, { stack: "blog" })];
  expect(await round(new FailureTolerances(), roots, { "shop@a": "failed" })).toEqual(["failed applied", 2]);
});

it("counts a failed plan", async () => {
  const tolerances = new FailureTolerances();
  tolerances.recordPlans([{ name: "shop@a", status: "failed" }]);
  expect(await round(tolerances, [root("b", 0)])).toEqual(["skipped", 0]);
});

it.each([
  { when: "fails", roots: [root("a", 0), root("b", 0)], ends: { "shop@a": "failed" }, want: "failed skipped" },
  { when: "succeeds", roots: [root("a", 0), root("b", 0)], want: "applied applied" },
  { when: "is held back", roots: [root("b", 0)], want: "skipped" },
  {
    when: "waits for the other",
    roots: [root("b", 0), root("a", 0, { dependsOn: ["shop@b"] })],
    want: "applied applied",
  },
])("a deployment needs a second round, and then $when", async ({ roots, ends, want }) => {
  const tolerances = new FailureTolerances();
  const first = await round(tolerances, [root("a", 0), root("b", 0)], { "shop@a": "waiting" });
  expect([first[0], (await round(tolerances, roots, ends))[0]]).toEqual(["waiting postponed", want]);
});
