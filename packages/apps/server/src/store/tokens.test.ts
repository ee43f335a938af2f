import { expect, it } from "vitest";
import { standInStore } from "../testdata/stand-in-store.js";
import { expiryAfter, findToken, findTokenBySecret, hashOf } from "./tokens.js";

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
