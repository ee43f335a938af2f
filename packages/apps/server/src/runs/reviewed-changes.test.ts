import { describe, expect, it } from "vitest";
import { sealArtifact } from "../store/run-artifacts.js";
import { keys, standInStore } from "../testdata/stand-in-store.js";
import { changesBeyondPreview, missingChanges, unreviewedChanges } from "./reviewed-changes.js";

const commit = "3f2a9c1d5e";
const configurations = [
  { id: "cv-merge", ingress: { commit } },
  { id: "cv-same-commit", ingress: { commit } },
  { id: "cv-older", ingress: { commit: "0123456789" } },
  { id: "cv-tag", ingress: { commit, tag: "v1" } },
  { id: "cv-upload", ingress: null },
  { id: "cv-other-upload", ingress: null },
];

const stored = (changes, more = {}) =>
  JSON.stringify({ version: 3, root: { name: "", isUnfinished: false, changes }, ...more });
const resize = (size) => ({ address: "disk.a", action: "update", values: [["size", size]] });
const destroy = (address) => ({ address, action: "delete", values: [] });
const reviewed = stored([resize("1")]);
const ignoresSize = ['review "disk.a" { ignore = [size] }'];
const ofEarlierRelease = '{"version":2}';

/**
 * By default, the run of a merge with auto-apply, which plans what `run-shown` has shown in pull request 7. `shown` and
 * `planned` are the stored changes of the two runs, and null if there are none.
 */
async function runChange({ run, shownRun, workspace, pulls = [{}], shown = reviewed, planned = reviewed }) {
  const artifacts = Object.entries({ "run-shown": shown, "run-merge": planned }).flatMap(([id, text]) =>
    text === null ? [] : sealArtifact(keys, id, "changes", Buffer.from(text)),
  );
  const plan = { workspaceId: "ws-1", mergeCommit: commit, number: 7, runId: "run-shown", isShown: true };
  const plans = pulls.map((pull) => ({ ...plan, reviewFiles: null, ...pull }));
  const both = { configurationId: "cv-merge", plannedStateId: "sv-1", hasChanges: true };
  const ofCommit = { source: "tfe-configuration-version", creatorTokenId: null, autoApply: true, options: {} };
  return {
    transaction: standInStore({
      configurations,
      runs: [{ id: "run-shown", ...both, ...shownRun }],
      runArtifacts: await Promise.all(artifacts),
      repositoryLinks: plans,
      pullPlans: plans,
    }),
    run: { id: "run-merge", ...both, ...ofCommit, ...run },
    workspace: { id: "ws-1", ...workspace },
  };
}

const notShown =
  "Pull request 7 did not show a plan for this workspace when it was merged, or its comment had been edited.";

describe("the run of a merge", () => {
  it.each([
    { title: "plans what its pull request showed" },
    { title: "plans only a part of that", shown: stored([resize("1"), destroy("disk.b")]) },
    {
      title: "differs only in what a review block ignores",
      pulls: [{ reviewFiles: ignoresSize }],
      planned: stored([resize("2")]),
    },
    {
      title: "merges several pull requests, of which one showed the plan",
      pulls: [{ number: 6, runId: null, isShown: null }, {}],
    },
  ])("needs no person if it $title", async (given) => {
    expect(await unreviewedChanges(await runChange(given))).toBeUndefined();
  });

  const differs = "The changes differ from those that pull request 7 showed:";
  const damaged = "The stored plan of pull request 7 or of its merge is damaged, so the two cannot be compared.";
  const earlier =
    "An earlier version of the server has planned pull request 7 or its merge, so the plans cannot be compared in full.";

  it.each([
    { title: "a value differs", planned: stored([resize("2")]), want: `${differs} disk.a (size).` },
    { title: "an action differs", planned: stored([destroy("disk.a")]), want: `${differs} disk.a.` },
    { title: "it does more", planned: stored([resize("1"), destroy("disk.b")]), want: `${differs} disk.b.` },
    {
      title: "only the merged commit has the review block",
      shown: stored([resize("1")], { reviewFiles: ignoresSize }),
      planned: stored([resize("2")], { reviewFiles: ignoresSize }),
      want: `${differs} disk.a (size).`,
    },
    {
      title: "a direct push has changed its files since the review",
      shown: stored([resize("1")], { isOutdated: true }),
      want: "Files that this workspace reads have changed without a pull request's plan since pull request 7 was planned.",
    },
    { title: "the commit has no pull request", pulls: [], want: "No pull request has shown these changes." },
    { title: "the pull request was not planned", pulls: [{ runId: null, isShown: null }], want: notShown },
    { title: "the comment did not show the plan", pulls: [{ isShown: false }], want: notShown },
    { title: "the reviewed changes are gone", shown: null, want: notShown },
    { title: "its own changes are gone", planned: null, want: notShown },
    { title: "the reviewed changes are damaged", shown: "{", want: damaged },
    { title: "its own changes are damaged", planned: '{"version":3}', want: damaged },
    { title: "an earlier release has planned the pull request", shown: ofEarlierRelease, want: earlier },
    { title: "an earlier release has planned the merge", planned: ofEarlierRelease, want: earlier },
  ])("waits for a person if $title", async ({ want, ...given }) => {
    expect(await unreviewedChanges(await runChange(given))).toBe(want);
  });

  it("uses up the review, so that a branch which is reset to the commit is not applied again", async () => {
    const change = await runChange({});
    expect([await unreviewedChanges(change), await unreviewedChanges(change)]).toEqual([undefined, notShown]);
  });
});

describe("without a pull request", () => {
  it.each([
    { title: "an upload needs no review", run: { configurationId: "cv-upload" } },
    { title: "a person's run needs no review", run: { source: "tfe-api", creatorTokenId: "at-1" } },
    { title: "a tag needs no review", run: { configurationId: "cv-tag" } },
    { title: "a push that waits anyway gets no reason", run: { autoApply: false } },
    { title: "a trigger needs no review", run: { source: "tfe-run-trigger" } },
  ])("$title", async ({ want, ...given }) => {
    expect(await unreviewedChanges(await runChange({ pulls: [], ...given }))).toBe(want);
  });
});

describe("a later round of a merge", () => {
  const options = { round: { previousRunId: "run-shown" } };
  const planned = stored([resize("2")]);

  it.each([
    { title: "may do what the previous round showed", run: { options } },
    {
      title: "may do nothing else",
      run: { options },
      planned,
      want: "The changes differ from those that were approved in the previous round: disk.a (size).",
    },
    { title: "gets no reason if it waits anyway", run: { options, autoApply: false }, planned },
  ])("$title", async ({ want, ...given }) => {
    expect(await unreviewedChanges(await runChange({ pulls: [], ...given }))).toBe(want);
  });
});

describe("the approval of a group's preview", () => {
  const of = (before, now) => ({ shownRun: { configurationId: before }, run: { configurationId: now } });

  it.each([
    { title: "the same changes" },
    { title: "another configuration of the same commit", ...of("cv-same-commit", "cv-merge") },
    { title: "the same upload", ...of("cv-upload", "cv-upload") },
    {
      title: "a value that the preview's review blocks ignore",
      shown: stored([resize("1")], { reviewFiles: ignoresSize }),
      planned: stored([resize("2")]),
    },
  ])("covers $title", async (given) => {
    expect(await changesBeyondPreview(await runChange(given), "run-shown")).toBeUndefined();
  });

  const gone = "The plan that was approved with the group is gone or damaged, so the two cannot be compared.";
  const otherFiles = "The workspace has got another configuration since the group was approved.";

  it.each([
    {
      title: "another value, whatever the new plan's review blocks ignore",
      planned: stored([resize("2")], { reviewFiles: ignoresSize }),
      want: "The changes differ from those that were approved with the group: disk.a (size).",
    },
    { title: "another commit", ...of("cv-older", "cv-merge"), want: otherFiles },
    { title: "another upload", ...of("cv-upload", "cv-other-upload"), want: otherFiles },
    { title: "a run whose preview has been deleted", shownRun: { id: "run-other" }, want: gone },
    { title: "a run whose preview has no stored changes", shown: null, want: gone },
    { title: "a run without stored changes", planned: null, want: gone },
    { title: "a run whose preview is of an earlier release", shown: ofEarlierRelease, want: gone },
    { title: "a run of an earlier release", planned: ofEarlierRelease, want: gone },
  ])("does not cover $title", async ({ want, ...given }) => {
    expect(await changesBeyondPreview(await runChange(given), "run-shown")).toBe(want);
  });
});

describe("a plan without changes", () => {
  it("waits for a person if its pull request showed some on the same state", async () => {
    expect(await missingChanges(await runChange({ pulls: [{ number: 6, runId: null }, {}] }))).toBe(
      "The changes that pull request 7 showed are no longer planned. Check that they have been made.",
    );
  });

  it.each([
    { title: "its pull request showed none either", shownRun: { hasChanges: false } },
    { title: "another run has changed the state since", run: { plannedStateId: "sv-2" } },
    { title: "its pull request was not planned", pulls: [{ runId: null }] },
    { title: "a person has started it", run: { creatorTokenId: "at-1" } },
    { title: "it is of an upload", run: { configurationId: "cv-upload" } },
  ])("ends its run if $title", async (given) => {
    expect(await missingChanges(await runChange(given))).toBeUndefined();
  });
});
