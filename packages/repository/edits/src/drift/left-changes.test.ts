import { expect, it } from "vitest";
import { cloud } from "./testdata/cloud.js";

const item = (body) => ({ "main.tf": `resource "acme_item" "a" {\n  name = "a"\n  ${body}\n}\n` });

it.each([
  ["kubectl.kubernetes.io/restartedAt", "2026-03-01T10:00:00+01:00", "timestamp"],
  ["LastDeployed", "1772359200", "timestamp"],
  ["ExpiresAt", "2030-03-01T10:00:00Z", undefined],
  ["Reviewed", "2026-03-01", undefined],
])("the tag %s = %s is left as: %s", async (key, value, reason) => {
  const site = cloud(item("size = 1"));
  await site.apply();
  site.change({ a: { size: 2, tags: { [key]: value } } });
  const { changes, pending } = await site.drift();
  expect(changes.map(({ left }) => left?.reason)).toEqual([undefined, reason]);
  expect(changes[1].left?.ignore.entry).toBe(reason && `tags["${key}"]`);
  expect(site.read("main.tf").includes(value)).toBe(reason === undefined);
  expect(pending).toEqual([]);
});

it.each(['["serve"]', '["serve", "--password", "old"]'])("leaves a password among the arguments %s", async (old) => {
  const site = cloud(item(`hosts = ${old}`));
  await site.apply();
  site.change({ a: { hosts: ["serve", "--password", "new"] } });
  expect(await site.drift()).toMatchObject({ changes: [{ isSecret: true, left: { reason: "secret" } }], files: [] });
});

it.each([{}, { kind: "x" }])("names an object that the plan still changes, with the drift %j", async (drift) => {
  const site = cloud(item("size = 9"));
  await site.apply();
  site.write(item("size = 2"));
  site.change({ a: drift });
  expect((await site.drift()).pending).toEqual([{ address: "acme_item.a" }]);
});
