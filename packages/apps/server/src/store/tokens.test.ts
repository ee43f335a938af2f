import { expect, it } from "vitest";
import { standInStore } from "../testdata/stand-in-store.js";
import { checkMayIssue, expiryAfter, findToken, findTokenBySecret, hashOf } from "./tokens.js";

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
