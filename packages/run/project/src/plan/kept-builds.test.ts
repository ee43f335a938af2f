import { mkdtempSync, readdirSync, rmSync, utimesSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { sha256 } from "./built-file.js";
import { copiesFolder, deleteKept, keepCopy, keptOnlyFor, pruneCopies } from "./kept-builds.js";

const dayMs = 24 * 60 * 60 * 1000;
const daysUnused = { a: 1, b: 2, c: 8, d: 9 };

it.each([
  { what: "spare copies after their time", latest: "d", totalBytes: 9, want: "abd" },
  { what: "spare copies before the latest builds", latest: "cd", totalBytes: 3, want: "acd" },
  { what: "the oldest of the latest builds", latest: "abcd", totalBytes: 2, want: "ab" },
])("deletes $what", async ({ latest, totalBytes, want }) => {
  const usual = mkdtempSync(path.join(tmpdir(), "kept-builds-"));
  onTestFinished(() => rmSync(usual, { recursive: true }));
  for (const [text, days] of Object.entries(daysUnused)) {
    await keepCopy(usual, { digest: sha256(text), bytes: Buffer.from(text), mode: 0o644, mtimeMs: 0 });
    const used = new Date(Date.now() - days * dayMs);
    utimesSync(path.join(copiesFolder(usual), sha256(text)), used, used);
  }
  await pruneCopies(usual, new Set([...latest].map(sha256)), { totalBytes, spareMs: 7 * dayMs });
  expect(readdirSync(copiesFolder(usual)).sort()).toEqual([...want].map(sha256).sort());
});

it("spares the copies that another environment has used, which its saved plans may need", async () => {
  const usual = mkdtempSync(path.join(tmpdir(), "kept-builds-"));
  onTestFinished(() => rmSync(usual, { recursive: true }));
  const users = { own: ["prod"], both: ["prod", "dev"], other: ["dev"], latest: [undefined], unknown: [undefined] };
  for (const [text, environments] of Object.entries(users))
    for (const environment of environments)
      await keepCopy(usual, { digest: sha256(text), bytes: Buffer.from(text), mode: 0o644, mtimeMs: 0 }, environment);
  await deleteKept(usual, await keptOnlyFor(usual, "prod", new Set([sha256("latest")])));
  const left = readdirSync(copiesFolder(usual));
  expect(Object.keys(users).filter((text) => left.includes(sha256(text)))).toEqual(["both", "other", "latest"]);
  expect(left.filter((name) => name.endsWith("prod"))).toEqual([]);
});
