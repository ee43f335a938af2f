import { expect, it } from "vitest";
import { objectionToInputs, objectionToUpload } from "./missing-approval.js";

const size = (value) => [{ key: "size", value }];
const upload = (id, trust = "trusted", variables = []) => ({
  configuration: { id, trust, ingress: null, uploadedBy: "ana" },
  variables,
});
const commit = (id, name, trust = "untrusted") => ({
  configuration: { id, trust, ingress: { commit: name } },
  variables: [],
});
const approved = (inputs) => ({ ...inputs, runId: "run-1", isApproved: true });
const first = approved(upload("cv-1"));
const unappliedUpload = "The upload cv-2 has not been applied before.";
const unappliedCommit = "The commit abc has not been applied before.";

it.each([
  ["the approved upload", upload("cv-1"), first],
  ["a staged upload", upload("cv-2", "staged"), first],
  ["a staged first upload", upload("cv-2", "staged"), undefined],
  [
    "a staged upload with the approved values",
    upload("cv-2", "staged", size("1")),
    approved(upload("cv-1", "trusted", size("1"))),
  ],
  ["another copy of the approved commit", commit("cv-2", "abc"), approved(commit("cv-1", "abc"))],
])("a trigger may apply %s", (_, inputs, standing) => {
  expect(objectionToInputs(inputs, standing)).toBeUndefined();
});

it.each([
  [
    "a declined upload",
    upload("cv-2", "declined"),
    first,
    "A run of the upload cv-2 by ana was discarded or canceled.",
  ],
  [
    "a planner's upload",
    upload("cv-2", "untrusted"),
    first,
    "Nobody who may apply has approved the upload cv-2 by ana.",
  ],
  ["an upload that has its own run", upload("cv-2"), first, unappliedUpload],
  [
    "other values",
    upload("cv-2", "trusted", size("2")),
    approved(upload("cv-2", "trusted", size("1"))),
    unappliedUpload,
  ],
  ["a staged upload with unapproved values", upload("cv-2", "staged", size("1")), undefined, unappliedUpload],
  ["a new commit", commit("cv-2", "abc"), approved(commit("cv-1", "def")), unappliedCommit],
  ["a commit after an upload", commit("cv-2", "abc"), first, unappliedCommit],
  ["the first commit", commit("cv-2", "abc"), undefined, unappliedCommit],
  [
    "a commit whose apply was canceled",
    commit("cv-1", "abc", "declined"),
    approved(commit("cv-1", "abc")),
    "An apply of the commit abc was stopped.",
  ],
  [
    "the rest of a targeted apply",
    upload("cv-1"),
    { ...first, isApproved: false },
    "run-1 has applied other files or variables than the last whole apply, and nobody has approved all of them.",
  ],
])("a trigger waits with %s", (_, inputs, standing, want) => {
  expect(objectionToInputs(inputs, standing)).toBe(want);
});

it("holds an old upload whose author is not known", () => {
  const old = { id: "cv-1", trust: "untrusted", ingress: null, uploadedBy: null };
  expect(objectionToUpload(old)).toBe("Nobody who may apply has approved the upload cv-1.");
});
