// @module-tag long
import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";
import { compareWithList } from "../../oracles/compare-with-list.mjs";
import { compareForm, compareSeed } from "../../oracles/uses/compare.mjs";
import { doubtedForms } from "../../oracles/uses/exceptions.mjs";
import { writeFiles } from "../../support/directories.mjs";
import { sandbox } from "../../support/sandbox.js";

function emptyRepository() {
  const box = sandbox();
  execFileSync("git", ["init", "--quiet", box.directory]);
  return { run: (args, env) => box.run(args, { env }), write: (files) => writeFiles(box.directory, files) };
}

it("lists every user and is certain of no other block, in seeded repositories", async () => {
  let changes = 0;
  for (const seed of [2, 3, 4]) {
    const { problems, counts } = await compareSeed(seed, emptyRepository(), { queries: 4, plans: 1 });
    expect({ seed, problems }).toEqual({ seed, problems: [] });
    expect(counts.certain).toBeGreaterThan(0);
    changes += counts.changes;
  }
  expect(changes).toBeGreaterThan(0);
});

it.each(doubtedForms)("still has the listed doubt about $example", async ({ cases: [form], example }) => {
  const problems = await compareForm(example, emptyRepository());
  expect(compareWithList(doubtedForms, form, problems)).toMatchObject({ verdict: "listed" });
});
