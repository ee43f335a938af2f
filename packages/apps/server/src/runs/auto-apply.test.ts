import { describe, expect, it } from "vitest";
import { restoreReason } from "../database/restore-hold.js";
import { sealArtifact } from "../store/run-artifacts.js";
import { expiryAfter } from "../store/tokens.js";
import { keys, standInStore } from "../testdata/stand-in-store.js";
import { hasAutoApply, objectionToAutoApply, objectionToDestruction } from "./auto-apply.js";

const ofPerson = { source: "tfe-api", creatorTokenId: "at-1" };
const ofCommit = { source: "tfe-configuration-version", creatorTokenId: null };

describe("a run is approved in advance", () => {
  const triggered = { triggerRunId: "run-0", hasOwnChanges: false };

  it.each([
    { title: "if a person asks for it", run: ofPerson, workspace: {}, want: true },
    {
      title: "not if it was created without, whatever the workspace says now",
      run: { ...ofPerson, autoApply: false },
      workspace: { autoApply: true },
      want: false,
    },
    { title: "for a commit with auto-apply", run: ofCommit, workspace: { autoApply: true }, want: true },
    { title: "not for a commit once auto-apply is switched off", run: ofCommit, workspace: {}, want: false },
    {
      title: "in place of a trigger with auto-apply-run-trigger",
      run: ofCommit,
      workspace: { autoAppliesTriggered: true },
      member: triggered,
      want: true,
    },
    { title: "not in place of a trigger without it", run: ofCommit, workspace: {}, member: triggered, want: false },
    {
      title: "not in place of a trigger if its own files have changed",
      run: ofCommit,
      workspace: { autoAppliesTriggered: true },
      member: { ...triggered, hasOwnChanges: true },
      want: false,
    },
  ])("$title", ({ run, workspace, member, want }) => {
    const settings = { autoApply: false, autoAppliesTriggered: false, ...workspace };
    expect(hasAutoApply({ autoApply: true, ...run }, settings, member)).toBe(want);
  });
});

describe("an approval in advance", () => {
  /** Dana has created the run while the workspace had the variable `region`. Servers confirm people every ten minutes. */
  async function objection({
    run,
    mode = "normal",
    workspace,
    token,
    variables = ["region"],
    confirmedSecondsAgo = 0,
  }) {
    const frozen = { version: 1, variables: [{ category: "terraform", key: "region" }] };
    const variable = async (key) => ({
      id: key,
      workspaceId: "ws-1",
      category: "terraform",
      key,
      value: await keys.seal(`variable ${key}`, "value"),
    });
    const holder = { role: "apply", organization: "acme", workspaceId: null, personId: null, teams: [] };
    const store = standInStore({
      runArtifacts: [await sealArtifact(keys, "run-1", "variables", Buffer.from(JSON.stringify(frozen)))],
      variables: await Promise.all(variables.map(variable)),
      tokens: [{ id: "at-1", expiresAt: expiryAfter(1), ...holder, ...token }],
      people: [{ id: "user-dana", checkedAt: new Date(Date.now() - confirmedSecondsAgo * 1000) }],
      settings: [{ name: "recheck-seconds", value: "600" }],
    });
    return objectionToAutoApply(
      store,
      { id: "run-1", createdBy: "dana", options: { mode }, ...ofPerson, ...run },
      { id: "ws-1", name: "prod", organization: "acme", allowsDestroy: true, access: [], ...workspace },
    );
  }

  const signedIn = { role: "member", personId: "user-dana", teams: [{ name: "owners", organization: "acme" }] };

  it.each([
    { title: "nothing has changed" },
    { title: "a destroy plan is still allowed", mode: "destroy" },
    { title: "only destroy plans have been forbidden", workspace: { allowsDestroy: false } },
    { title: "no token has started the run", run: ofCommit, token: { role: "read" } },
    { title: "its author's groups are confirmed", token: signedIn },
    { title: "only its author's sign-in has ended", token: { ...signedIn, expiresAt: new Date(0) } },
    { title: "that confirmation has only just become due", token: signedIn, confirmedSecondsAgo: 601 },
  ])("holds if $title", async (given) => {
    expect(await objection(given)).toBeUndefined();
  });

  const lostRight = "dana approved it in advance, with a token that has since ended or lost the right to apply.";

  it.each([
    {
      title: "destroy plans have been forbidden",
      mode: "destroy",
      workspace: { allowsDestroy: false },
      want: "prod no longer allows destroy plans.",
    },
    {
      title: "the workspace has got a variable",
      variables: ["region", "role"],
      want: "It was planned without role, which prod got after the run was created.",
    },
    { title: "the token has expired", token: { expiresAt: new Date(0) }, want: lostRight },
    { title: "the token has been revoked", token: { revokedAt: new Date(0) }, want: lostRight },
    { title: "the token may only plan", token: { role: "plan" }, want: lostRight },
    { title: "the token is for another workspace", token: { workspaceId: "ws-2" }, want: lostRight },
    {
      title: "the sign-in has ended, and so has the right",
      token: { ...signedIn, expiresAt: new Date(0), teams: [] },
      want: lostRight,
    },
    { title: "its author has left the team", token: { ...signedIn, teams: [] }, want: lostRight },
    {
      title: "its author's groups are not confirmed",
      token: signedIn,
      confirmedSecondsAgo: 631,
      want: "dana approved it in advance, and the identity provider has not confirmed their groups lately.",
    },
    {
      title: "no token has started the run, and the database has been restored",
      run: ofCommit,
      workspace: { isRestored: true },
      want: restoreReason,
    },
  ])("ends if $title", async ({ want, ...given }) => {
    expect(await objection(given)).toBe(want);
  });
});

it.each([
  { isOn: true, summary: { destroy: 1 }, want: "1 object" },
  { isOn: true, summary: { destroy: 2 }, want: "2 objects" },
  { isOn: true, summary: { destroy: 0 } },
  { isOn: true, summary: undefined },
  { isOn: false, summary: { destroy: 1 } },
])("with hold-destructive-plans = $isOn, the plan $summary is held for $want", ({ isOn, summary, want }) => {
  const workspace = { name: "app", notes: { "hold-destructive-plans": isOn } };
  expect(objectionToDestruction({ summary }, workspace)).toBe(
    want && `The plan destroys or replaces ${want}, and app has hold-destructive-plans turned on.`,
  );
});
