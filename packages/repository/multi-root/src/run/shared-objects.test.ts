import { attr, defineProvider, defineResource } from "@landform/provider-sdk";
import { openAll } from "landform";
import { expect, it } from "vitest";
import { quietEnv, rootsDirectory } from "../testdata/roots-directory.js";

const topic = defineResource({
  type: "cloud_topic",
  schema: {
    name: attr.string({ required: true }),
    note: attr.string({ optional: true }),
    arn: attr.string({ computed: true, useStateForUnknown: true }),
  },
  create: ({ planned }) => ({ ...planned, arn: `arn:aws:sns:north:1:${planned.name}` }),
  update: ({ planned }) => planned,
  read: ({ prior }) => prior,
  delete: () => undefined,
});
const schema = { endpoint: attr.string({ optional: true }) };
const providers = {
  "hashicorp/cloud": defineProvider({ name: "cloud", version: "1.0.0", schema, resources: [topic] }),
};
const code = (count, note) =>
  `resource "cloud_topic" "t" {\n count = ${count}\n name = "alerts"\n note = "${note}"\n}\n`;

it("checks objects that two planned roots hold", { timeout: 120_000 }, async () => {
  const { directory, write } = rootsDirectory({ "a/main.tf": code(1, "one"), "b/main.tf": code(1, "one") });
  const open = () => openAll({ directory, env: quietEnv, providers });
  await (await open()).apply();
  expect((await (await open()).plan()).warnings).toEqual([]);

  write({ "a/main.tf": code(1, "two"), "b/main.tf": code(1, "two") });
  expect((await (await open()).plan()).warnings).toMatchObject([{ summary: "Two addresses hold one object" }]);

  write({ "a/main.tf": code(0, "one") });
  await expect((await open()).apply()).rejects.toThrow(/cloud_topic\.t\[0\] of b \(.*main\.tf line 1\) is the same/);
  expect((await (await open()).plan({ mode: "destroy" })).summary.destroy).toBe(2);

  write({
    "b/main.tf": code(1, "one"),
    "a/landform.hcl": 'lifecycle "cloud_topic.t[0]" { allow_shared_destroy = true }',
  });
  expect((await (await open()).plan()).warnings).toMatchObject([{ summary: "Two addresses hold one object" }]);

  write({ "a/landform.hcl": "", "b/provider.tf": 'provider "cloud" { endpoint = "https://far.test" }' });
  expect(await (await open()).plan()).toMatchObject({ warnings: [], summary: { destroy: 1 } });
});
