import { expect, it } from "vitest";
import { objectionToUnattendedApply } from "./rule.js";

const upload = (trust, uploadedBy = "ana") => ({ id: "cv-1", trust, ingress: null, uploadedBy });
const commit = (trust) => ({ id: "cv-1", trust, ingress: { commit: "abcdef012" } });
const plan = (differences) => ({ runId: "run-2", mode: "normal", hasApprovedInputs: true, ...differences });
const apply = (differences) => plan({ hasWritten: true, wasStopped: false, ...differences });
const engine = (...digests) => ({ "terraform engine": digests });
const declined = (values) => [{ runId: "run-2", values }];

const untouched = {
  configuration: upload("trusted"),
  hasApprovedInputs: true,
  write: undefined,
  applies: [apply({ runId: "run-1" })],
  plansSinceFailure: [],
  approvedValues: engine("15"),
  declinedPlans: [],
  values: engine("15"),
  sensitiveNames: [],
};

it.each([
  ["nobody has decided anything", {}],
  ["the upload is staged", { configuration: upload("staged") }],
  ["a pull request has approved the commit", { configuration: commit("untrusted") }],
  ["the same inputs were applied again", { applies: [apply(), apply({ mode: "refresh-only" })] }],
  [
    "a destroy was canceled before it wrote",
    { applies: [apply({ mode: "destroy", hasWritten: false, wasStopped: true })] },
  ],
  [
    "an apply of other files was canceled before it wrote",
    { applies: [apply({ hasApprovedInputs: false, hasWritten: false, wasStopped: true })] },
  ],
  ["the same inputs were planned after a failure", { plansSinceFailure: [plan()] }],
  ["a variable has a new value", { values: engine("16") }],
  ["a plan with the approved values was declined", { declinedPlans: declined(engine("15")) }],
  ["a declined value has been taken back", { declinedPlans: declined(engine("16")) }],
  ["a declined value has been replaced", { values: engine("17"), declinedPlans: declined(engine("16")) }],
  [
    "a migration knows the revision of a declined value",
    {
      approvedValues: engine("var-1 1", "var-2 4"),
      values: engine("15", "var-2 4"),
      declinedPlans: declined(engine("15")),
    },
  ],
  ["the approved values are not known", { approvedValues: undefined, declinedPlans: declined(engine("15")) }],
])("a run is applied unattended if %s", (_, differences) => {
  expect(objectionToUnattendedApply({ ...untouched, ...differences })).toBeUndefined();
});

const otherInputs =
  "run-2 has applied other files or variables than the approved ones, and nobody has approved all of them.";
const stopped = "run-2 was stopped before its apply was complete, and this plan may continue it.";
const reverted =
  "The last apply has failed, and run-2 has planned something else since. This plan may repeat a change that was reverted.";
const declinedEngine = "run-2 was declined after a change of engine, and this plan has the same change.";

it.each([
  [
    "somebody has edited the state",
    { write: { id: "sv-2", createdBy: "ana" } },
    "ana has written the state version sv-2 since the last approval, and this plan may undo that.",
  ],
  [
    "the same files were destroyed",
    { applies: [apply({ mode: "destroy" })] },
    "run-2 has destroyed objects since the last approval, and this plan may create them again.",
  ],
  [
    "other files were applied",
    { applies: [apply({ hasApprovedInputs: false }), apply({ runId: "run-3" })] },
    otherInputs,
  ],
  ["other files were refreshed", { applies: [apply({ mode: "refresh-only", hasApprovedInputs: false })] }, otherInputs],
  ["an apply was canceled", { applies: [apply({ wasStopped: true })] }, stopped],
  ["a round was discarded", { applies: [apply({ hasWritten: false, wasStopped: true })] }, stopped],
  ["other files were planned after a failure", { plansSinceFailure: [plan({ hasApprovedInputs: false })] }, reverted],
  ["a destroy was planned after a failure", { plansSinceFailure: [plan({ mode: "destroy" })] }, reverted],
  ["a new value was declined", { values: engine("16"), declinedPlans: declined(engine("16")) }, declinedEngine],
  [
    "a declined value was written again",
    { values: engine("16", "var-1 3"), declinedPlans: declined(engine("16", "var-1 2")) },
    declinedEngine,
  ],
  [
    "two new values were declined",
    { values: { ...engine("16"), "env a": ["1"] }, declinedPlans: declined({ ...engine("16"), "env a": ["1"] }) },
    "run-2 was declined after a change of a, engine, and this plan has the same change.",
  ],
  ["a new variable was declined", { approvedValues: {}, declinedPlans: declined(engine("15")) }, declinedEngine],
  ["the deletion of a variable was declined", { values: {}, declinedPlans: declined({}) }, declinedEngine],
  [
    "its upload was declined",
    { configuration: upload("declined") },
    "A run of the upload cv-1 by ana was discarded or canceled.",
  ],
  [
    "its upload has no approver",
    { configuration: upload("untrusted", null) },
    "Nobody who may apply has approved the upload cv-1.",
  ],
  [
    "its inputs are new",
    { hasApprovedInputs: false },
    "Nobody has approved the upload cv-1 with the variables of this run.",
  ],
  [
    "its commit is new",
    { configuration: commit("untrusted"), hasApprovedInputs: false },
    "Nobody has approved the commit abcdef0.",
  ],
  ["its commit was declined", { configuration: commit("declined") }, "Nobody has approved the commit abcdef0."],
])("a run waits if %s", (_, differences, want) => {
  expect(objectionToUnattendedApply({ ...untouched, ...differences })).toBe(want);
});

it.each([
  { name: "env KEY", isSensitive: true, hasOtherFiles: true, waits: false },
  { name: "env KEY", isDeleted: true, hasOtherFiles: true, waits: false },
  { name: "env KEY", isSensitive: true, hasOtherFiles: false, waits: true },
  { name: "env KEY", isDeleted: true, hasOtherFiles: false, waits: true },
  { name: "env REGION", hasOtherFiles: true, waits: true },
  { name: "env TF_VAR_key", isSensitive: true, hasOtherFiles: true, waits: true },
  { name: "env TF_VAR_key", isDeleted: true, hasOtherFiles: true, waits: true },
  { name: "terraform key", isSensitive: true, hasOtherFiles: true, waits: true },
  { name: "terraform key", isDeleted: true, hasOtherFiles: true, waits: true },
])("a declined plan with %j", ({ name, isSensitive, isDeleted, hasOtherFiles, waits }) => {
  const values = isDeleted ? {} : { [name]: ["2"] };
  const reason = objectionToUnattendedApply({
    ...untouched,
    approvedValues: { [name]: ["1"] },
    declinedPlans: [{ runId: "run-2", values, hasOtherFiles }],
    values,
    sensitiveNames: isSensitive ? [name] : [],
  });
  expect(reason).toBe(waits ? declinedEngine.replace("engine", name.split(" ")[1]) : undefined);
});

it("a rotated key does not excuse a region that was declined with it", () => {
  const values = { ...engine("15"), "env KEY": ["2"], "env REGION": ["2"] };
  const declinedPlans = [{ runId: "run-2", values, hasOtherFiles: true }];
  expect(objectionToUnattendedApply({ ...untouched, values, declinedPlans, sensitiveNames: ["env KEY"] })).toBe(
    declinedEngine.replace("engine", "REGION"),
  );
});
