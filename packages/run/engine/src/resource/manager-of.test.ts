import { expect, it } from "vitest";
import { managerOf } from "./manager-of.js";

const address = { module: [], provider: { hostname: "example.com", namespace: "a", type: "test" } };

it.each([
  [undefined, { provider: address }],
  ["west", { provider: address, providerKey: "west" }],
  [0, { provider: address, providerKey: 0 }],
])("what a state remembers of a provider with the key %j", (key, want) => {
  expect(managerOf({ provider: { address, key } })).toStrictEqual(want);
});
