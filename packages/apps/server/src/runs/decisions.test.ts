import { expect, it } from "vitest";
import { standInDatabase } from "../testdata/stand-in-store.js";
import { decide, mayDecide } from "./decisions.js";

const token = (id, role) => ({ id, name: id, role, organization: "acme", workspaceId: null, teams: [] });
const workspace = { id: "ws-1", name: "network", organization: "acme", allowsDestroy: true, isRestored: false };
const planned = {
  id: "run-1",
  workspaceId: "ws-1",
  status: "planned",
  attempt: 2,
  creatorTokenId: "author",
  options: { mode: "normal" },
  hasChanges: true,
  holdReason: null,
  endedAt: null,
  cancellation: null,
};

it.each([
  ["author", "plan", ["discard", "cancel"]],
  ["colleague", "plan", []],
  ["colleague", "apply", ["apply", "discard", "cancel", "force-cancel"]],
])("a run's %s with the role %s may %j", (id, role, want) => {
  const all = ["apply", "discard", "cancel", "force-cancel"];
  expect(all.filter((decision) => mayDecide(token(id, role), decision, workspace, planned))).toEqual(want);
});

it.each([
  { when: "it is planned" },
  { when: "the page showed its present plan", seenAttempt: 2 },
  { when: "the page showed an earlier plan", seenAttempt: 1, refusal: "has a new plan" },
  { when: "its author may only plan", role: "plan", refusal: 'needs the role "apply"' },
  { when: "it is still planning", run: { status: "planning" }, refusal: "not possible now" },
  { when: "it was discarded", run: { status: "discarded", endedAt: new Date(0) }, refusal: "not possible now" },
  {
    when: "it destroys, which is no longer allowed",
    run: { options: { mode: "destroy" } },
    settings: { allowsDestroy: false },
    refusal: "allows no destroy",
  },
  { when: "a program approves after a restore", settings: { isRestored: true }, refusal: "A person must approve" },
  { when: "a page approves after a restore", settings: { isRestored: true }, seenAttempt: 2 },
])("a run is confirmed only as it was reviewed: $when", async (row) => {
  const { role = "apply", seenAttempt, refusal } = row;
  const run = { ...planned, ...row.run };
  const database = standInDatabase({
    runs: [run],
    workspaces: [{ ...workspace, ...row.settings }],
    settings: [{ name: "url", value: "https://landform.test" }],
  });
  const request = { decision: "apply", token: token("author", role), comment: "", seenAttempt };
  const message = await decide(database, "run-1", request).catch((error) => error.message);
  expect(message).toEqual(refusal && expect.stringContaining(refusal));
  expect(run.status === "confirmed").toBe(refusal === undefined);
});
