import { asMap, asString } from "@landform/cty";
import { expect, it } from "vitest";
import { instanceIn, resource } from "../../../../../tests/support/instance-to-apply.js";
import { attribute, blockOf } from "../../../../language/schema/src/testing.js";
import { runAltered } from "../testing/altered-provider.js";
import { providerMetaOf } from "./provider-meta.js";

const meta = (provider, body = 'team = "web"') => `terraform {\nprovider_meta "${provider}" {\n${body}\n}\n}\n`;
const object = (value) => `resource "test_object" "a" { value = ${value} }\n`;
const data = 'data "test_data" "d" { name = "d" }\n';
const methods = ["readResource", "planResourceChange", "applyResourceChange", "readDataSource"];
const schemas = () => ({ providerMeta: { version: 0, block: blockOf({ team: attribute("optional") }) } });

it.each([
  ["goes with every request about a block", meta("test") + object(2) + data, methods],
  ["goes to no other provider", meta("other") + object(2) + data, []],
  ["does not go with an object whose block is gone", meta("test"), []],
])("provider_meta %s", async (_, after, want) => {
  const sent = new Set();
  const watchers = methods.map((name) => [
    name,
    (_response, { providerMeta }) => {
      if (providerMeta !== undefined) sent.add(`${name} ${asString(asMap(providerMeta).get("team"))}`);
      return {};
    },
  ]);
  const { errors } = await runAltered({
    before: object(1),
    after,
    alter: { schemas, ...Object.fromEntries(watchers) },
  });
  expect([errors, sent]).toEqual([[], new Set(want.map((name) => `${name} web`))]);
});

it.each([
  [
    "that the provider does not take",
    meta("test"),
    () => ({ providerMeta: undefined }),
    /doesn't support provider_meta/,
  ],
  ["with an unknown argument", meta("test", "size = 1"), schemas, /Unsupported argument/],
])("provider_meta %s is an error", async (_, block, alter, want) => {
  const { summaries, log } = await runAltered({ after: block + object(1), alter: { schemas: alter } });
  expect([summaries[0], log]).toEqual([expect.stringMatching(want), []]);
});

it.each([
  ["whose module is gone", meta("test"), [{ name: "gone" }]],
  ["whose metadata are invalid", meta("test", "size = 1"), []],
])("a request has no provider_meta for an object %s", async (_, block, module) => {
  const { instance, diags } = await instanceIn(block + resource());
  Object.assign(instance.block.provider.schemas, schemas());
  expect(providerMetaOf({ ...instance, address: { ...instance.address, module } }, diags)).toStrictEqual({});
});
