import { expect, it } from "vitest";
import { S3Locking } from "./s3-locking.js";

function recordInMemory() {
  let stored: { text: string } | undefined;
  return {
    async create(text) {
      if (stored) return { kind: "awsProblem", message: "exists" };
      stored = { text };
      return [];
    },
    isTaken: () => true,
    read: async () => stored,
    async delete() {
      stored = undefined;
    },
    describeMismatch: (id, existing) => `${id} is not ${existing}`,
  };
}

const lockOf = (id) => ({
  id,
  operation: "",
  info: "",
  who: "",
  version: "",
  created: "2026-01-01T00:00:00Z",
  path: "",
});

it("lets only its holder take or release a lock", async () => {
  const locking = new S3Locking([recordInMemory()], "bucket/key");
  expect(await locking.tryLock(lockOf("ours"))).toMatchObject({ kind: "locked" });
  expect(await locking.tryLock(lockOf("theirs"))).toMatchObject({ kind: "held", holder: { id: "ours" } });
  expect(await locking.unlock("theirs")).toMatchObject({ kind: "failed", message: "theirs is not ours" });
  expect(await locking.holder()).toMatchObject({ value: { id: "ours" } });
  expect(await locking.unlock("ours")).toEqual({ kind: "unlocked" });
});

it("releases the first record if another run has the second", async () => {
  const [object, item] = [recordInMemory(), recordInMemory()];
  await new S3Locking([item], "bucket/key").tryLock(lockOf("theirs"));
  expect(await new S3Locking([object, item], "bucket/key").tryLock(lockOf("ours"))).toMatchObject({ kind: "held" });
  expect(await object.read()).toBeUndefined();
});
