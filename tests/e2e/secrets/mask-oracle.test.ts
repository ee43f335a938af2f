// @module-tag long
// A short part of tests/oracles/masks/oracle.mjs.
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify, stripVTControlCharacters } from "node:util";
import { expect, it } from "vitest";
import { createStory } from "../../oracles/masks/story.mjs";
import { haveTerraform } from "../../support/sandbox.js";
import { seedGroups } from "../../support/seed-groups.js";
import { haveGitea } from "../../support/servers/gitea.mjs";
import { havePostgres } from "../../support/servers/postgres.mjs";

const oracle = fileURLToPath(new URL("../../oracles/masks/oracle.mjs", import.meta.url));
const haveReference = haveTerraform && Boolean(process.env.LANDFORM_TEST_MIRROR);

async function expectNoFaults(options: string[], seeds: readonly number[], signal: AbortSignal): Promise<void> {
  const args = [...options, ...seeds.map(String)];
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [oracle, ...args], { signal }).catch(
    (failure) => failure,
  );
  expect(stripVTControlCharacters(stdout), stderr).toMatch(/written by landform +│ 0 +│ \d+ +│ 0 +│ [1-9]/);
  expect(stdout).toContain(`\n${seeds.length} seeds, 0 faults\n`);
}

it("has stories with each kind of link, writer and object", () => {
  const stories = [1, 2, 4].map((seed) => createStory(seed, { withNames: true }));
  expect(stories).toMatchObject([
    { link: "remote state", firstWriter: "terraform", rotates: true, hasOnlyLetters: true },
    { link: "remote state", firstWriter: "landform", rotates: false, hasOnlyLetters: false },
    { link: "inputs", firstWriter: "landform" },
  ]);
  const code = stories.flatMap(({ steps }) => steps.map((step) => step.code)).join("\n");
  for (const part of ['module "', "for_each", "random_password", "local_file", "by_name", "by_copy"])
    expect(code).toContain(part);
});

for (const { seeds, tags } of seedGroups([2], [1, 4]))
  it.skipIf(!haveReference)(
    `hides exactly the secrets on the command line, for the seeds ${seeds} (needs terraform and LANDFORM_TEST_MIRROR)`,
    { tags },
    ({ signal }) => expectNoFaults([], seeds, signal),
  );

// Four seeds in a row have one story for each store.
it.skipIf(!haveReference || !havePostgres)(
  "hides exactly the secrets in fresh checkouts (needs terraform, LANDFORM_TEST_MIRROR and PostgreSQL)",
  { timeout: 900_000 },
  ({ signal }) => expectNoFaults(["--store=http,s3,s3-limited,server"], [2, 3, 4, 5], signal),
);

for (const { seeds, tags } of seedGroups([2], [1]))
  it.skipIf(!haveReference || !havePostgres || !haveGitea)(
    `hides exactly the secrets on the server, for the seeds ${seeds} (needs terraform, LANDFORM_TEST_MIRROR, PostgreSQL and Gitea)`,
    { tags, timeout: 900_000 },
    ({ signal }) => expectNoFaults(["--server"], seeds, signal),
  );
