import { createHash } from "node:crypto";
import { expect, it } from "vitest";
import { ConsulStateStore } from "./consul-state-store.js";

it.each([
  { chunks: { a: "sta", b: "te" }, want: "state" },
  { chunks: { a: "sta", b: "le" }, want: undefined },
  { chunks: { a: "sta" }, want: undefined },
])("reads a large state only if its chunks have the recorded checksum: $chunks", async ({ chunks, want }) => {
  const hash = createHash("md5").update("state").digest("hex");
  const keys = { s: JSON.stringify({ "current-hash": hash, chunks: ["a", "b"] }), ...chunks };
  const get = async (key) => ({ kind: "ok", value: keys[key] && { bytes: Buffer.from(keys[key]), modifyIndex: 1 } });
  const { value, diagnostics } = await new ConsulStateStore({ get }, "s", {}).read();
  expect([value?.toString(), diagnostics.length]).toEqual([want, want === undefined ? 1 : 0]);
  const accepted = await new ConsulStateStore({ get }, "s", {}).read({ acceptsDamage: true });
  expect(accepted.value.toString()).toBe(Object.values(chunks).join(""));
  expect(accepted.diagnostics.map(({ extra }) => extra.kind)).toEqual(want === undefined ? ["damagedState"] : []);
});
