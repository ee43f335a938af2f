import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { digestsOf, packageHash } from "../locks/package-content.js";
import { ModuleCache } from "./module-cache.js";

const repository = "git::https://example.test/module.git";
const commitOf = (letter) => letter?.repeat(40);
const hashes = { other: "m1:other" };
const top = mkdtempSync(path.join(tmpdir(), "cached-commits-"));
const cache = ModuleCache.open({ env: { PATH: top, LANDFORM_MODULE_CACHE_DIR: path.join(top, "cache") } });

function newPlace() {
  const parent = path.join(mkdtempSync(path.join(top, "root-")), "modules");
  mkdirSync(parent);
  return path.join(parent, "package");
}

// The branch `main` was downloaded at the commit `a`, and then at `b`. Without Git, no server can be asked.
beforeAll(async () => {
  for (const letter of ["a", "b"]) {
    const directory = newPlace();
    mkdirSync(directory);
    writeFileSync(path.join(directory, "main.tf"), letter);
    hashes[letter] = packageHash(await digestsOf(directory), new Map());
    await cache.keep(`${repository}?ref=main`, directory, { pinned: { commit: commitOf(letter), isBranch: true } });
  }
});

afterAll(() => rmSync(top, { recursive: true }));

it.each([
  ["a preferred commit, although the branch has moved on", { commit: "a" }, "a"],
  ["a preferred commit that the branch had last", { commit: "b" }, "b"],
  ["a preferred commit under another ref", { ref: "v1", commit: "a" }, "a"],
  ["nothing for a preferred commit that it lacks", { commit: "c" }, undefined],
  ["nothing for a preferred commit of another repository", { source: `${repository}/fork`, commit: "a" }, undefined],
  ["nothing for a branch that no server confirms", {}, undefined],
  ["the commit that the ref spells out", { ref: commitOf("a") }, "a"],
  ["a locked commit", { commit: "a", hash: "a" }, "a"],
  ["a locked hash", { hash: "a" }, "a"],
  ["nothing for a locked hash that it lacks", { hash: "other" }, undefined],
  ["nothing for a locked commit with another hash", { commit: "a", hash: "b" }, undefined],
  ["nothing for a locked hash of another commit", { commit: "c", hash: "a" }, undefined],
])("the module cache gives %s", async (_, { source = repository, ref = "main", commit, hash }, want) => {
  const to = newPlace();
  const pin = { commit: commitOf(commit), hash: hashes[hash] };
  const found = await cache.take({ address: `${source}?ref=${ref}` }, to, pin);
  const text = found && readFileSync(path.join(to, "main.tf"), "utf8");
  expect([text, found?.commit, found?.hash]).toEqual([want, commitOf(want), hashes[want]]);
});

it("gives a preferred commit as a commit, and not as the branch that it came from", async () => {
  const found = await cache.take({ address: `${repository}?ref=main` }, newPlace(), { commit: commitOf("a") });
  expect(found.isBranch).toBe(false);
});
