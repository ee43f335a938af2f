import { expect, it } from "vitest";
import { expiryAfter } from "../store/tokens.js";
import { standInDatabase } from "../testdata/stand-in-store.js";
import { confirmPerson } from "./confirm-person.js";

it.each([
  { minutes: 9, want: "at-1", groups: ["ops"] },
  { minutes: 11, want: 401, groups: [] },
])("somebody whom the provider has dropped gets $want after $minutes minutes", async ({ minutes, want, groups }) => {
  const token = { id: "at-1", personId: "user-1", expiresAt: expiryAfter(1) };
  const person = { id: "user-1", groups: ["ops"], checkedAt: new Date(Date.now() - minutes * 60_000) };
  const provider = { settings: { recheckSeconds: 600 }, recheck: async () => undefined };
  const outcome = await confirmPerson(standInDatabase({ tokens: [token], people: [person] }), provider, token).then(
    ({ id }) => id,
    ({ status }) => status,
  );
  expect([outcome, person.groups]).toEqual([want, groups]);
});
