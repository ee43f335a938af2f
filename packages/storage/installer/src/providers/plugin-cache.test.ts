import { tmpdir } from "node:os";
import { expect, it } from "vitest";
import { mayUseCached } from "./plugin-cache.js";

it.each([
  { hashes: ["h1:other", "h1:cached"], mayBreakLocks: false, want: true },
  { hashes: ["h1:other"], mayBreakLocks: false, want: false },
  { hashes: ["h1:other"], mayBreakLocks: true, want: false },
  { hashes: ["zh:archive"], mayBreakLocks: false, want: false },
  { hashes: undefined, mayBreakLocks: false, want: false },
  { hashes: undefined, mayBreakLocks: true, want: true },
])("trusts the cache with the locked hashes $hashes and mayBreakLocks = $mayBreakLocks: $want", async (row) => {
  const cache = { mayBreakLocks: row.mayBreakLocks, hasher: { hashOf: async () => "h1:cached" } };
  expect(await mayUseCached(tmpdir(), row.hashes && { hashes: row.hashes }, cache)).toBe(row.want);
});
