import { expect, it } from "vitest";
import { buildQueries } from "../database/queries.js";
import { standInStore } from "../testdata/stand-in-store.js";
import {
  checkMayIssue,
  copyToken,
  expiryAfter,
  findAuthor,
  findToken,
  findTokenBySecret,
  hashOf,
  mayIssueTeamTokens,
} from "./tokens.js";

it.each([
  { title: "a valid token is found", days: 1, revokedAt: null, want: "dana" },
  { title: "an expired token is not found", days: -1, revokedAt: null, want: undefined },
  { title: "a revoked token is not found", days: 1, revokedAt: new Date(0), want: undefined },
])("$title, by its ID or its secret", async ({ days, revokedAt, want }) => {
  const token = { id: "at-1", name: "dana", hash: hashOf("secret"), expiresAt: expiryAfter(days), revokedAt };
  const store = standInStore({ tokens: [token] });
  expect((await findToken(store, "at-1"))?.name).toBe(want);
  expect((await findTokenBySecret(store, "secret"))?.name).toBe(want);
  expect(await findTokenBySecret(store, "another secret")).toBeUndefined();
});

it.each([
  { creator: "an administrator's token", token: {}, want: undefined },
  { creator: "a team's token", token: { role: "member" }, want: 403 },
  { creator: "the organization's token", token: { isPrimary: true }, want: 403 },
  { creator: "a copy of the organization's token", token: { parentId: "at-primary" }, want: 403 },
])("only a lasting role issues tokens: $creator", async ({ token, want }) => {
  const primary = { id: "at-primary", parentId: null, isPrimary: true, expiresAt: expiryAfter(1) };
  const check = checkMayIssue(standInStore({ tokens: [primary] }), { role: "admin", parentId: null, ...token });
  expect(await check.catch((error) => error.status ?? error)).toBe(want);
});

it.each([
  { creator: "a member", teamId: null, team: {}, want: true },
  { creator: "a team's token", teamId: "web", team: {}, want: false },
  { creator: "that of a team with other rights", teamId: "web", team: { rights: ["manage-workspaces"] }, want: false },
  { creator: "that of a team that manages teams", teamId: "web", team: { rights: ["manage-teams"] }, want: true },
  { creator: "that of the owners", teamId: "web", team: { name: "owners" }, want: true },
])("a team's token issues others only if it manages teams: $creator", ({ teamId, team, want }) => {
  const teams = [{ id: "web", name: "web", organization: "acme", rights: [], ...team }];
  expect(mayIssueTeamTokens({ role: "member", teamId, teams }, "acme")).toBe(want);
});

it.each([
  { title: "a person's", token: { personId: "dana" }, want: "at-1" },
  { title: "a team's", token: { teamId: "web" }, want: "at-1" },
  { title: "a copy of a valid one", token: { parentId: "at-valid" }, want: "at-valid" },
  { title: "a copy of an expired one", token: { parentId: "at-expired" }, want: undefined },
  { title: "one with its own role", token: {}, want: undefined },
  { title: "a person's that was revoked", token: { personId: "dana", revokedAt: new Date(0) }, want: undefined },
])("the author behind an expired token: $title", async ({ token, want }) => {
  const tokens = [
    { id: "at-1", expiresAt: expiryAfter(-1), ...token },
    { id: "at-valid", expiresAt: expiryAfter(1) },
    { id: "at-expired", expiresAt: expiryAfter(-1) },
  ];
  expect((await findAuthor(standInStore({ tokens }), "at-1"))?.id).toBe(want);
});

it.each([
  { asked: undefined, want: "2030-06-01" },
  { asked: "2030-12-01", want: "2030-06-01" },
  { asked: "2030-01-01", want: "2030-01-01" },
])("a copy that is asked to last until $asked expires no later than its original", async ({ asked, want }) => {
  const query = buildQueries(async (_, values) => ({
    rows: [{ expiresAt: values.find((each) => each instanceof Date) }],
  }));
  const original = { id: "at-1", personId: null, expiresAt: new Date("2030-06-01") };
  expect((await copyToken({ query }, original, "", asked && new Date(asked))).expiresAt).toEqual(new Date(want));
});
