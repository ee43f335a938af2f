import { expect, it } from "vitest";
import { providerAddress, providerName } from "./resource-block.js";

it("names a provider in messages by its configuration, or by its address alone", () => {
  const provider = { hostname: "example.com", namespace: "a", type: "test" };
  const block = { provider: { address: { module: [], provider, alias: "west" } } };
  expect([providerName(block), providerAddress(block)]).toEqual([
    String.raw`"provider[\"example.com/a/test\"].west"`,
    '"example.com/a/test"',
  ]);
});
