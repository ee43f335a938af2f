// @module-tag long
// A short part of tests/oracles/masks/oracle.mjs.
import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify, stripVTControlCharacters } from "node:util";
import { expect, it } from "vitest";
import { createStory } from "../../oracles/masks/story.mjs";
import { haveTerraform } from "../../support/sandbox.js";
import { haveGitea } from "../../support/servers/gitea.mjs";
import { havePostgres } from "../../support/servers/postgres.mjs";

const oracle = fileURLToPath(new URL("../../oracles/masks/oracle.mjs", import.meta.url));
const haveReference = haveTerraform && Boolean(process.env.LANDFORM_TEST_MIRROR);

async function expectNoFaults(args: string[], seeds: number, signal: AbortSignal): Promise<void> {
  const { stdout, stderr } = await promisify(execFile)(process.execPath, [oracle, ...args], { signal }).catch(
    (failure) => failure,
  );
  expect(stripVTControlCharacters(stdout), stderr).toMatch(/written by landform +│ 0 +│ \d+ +│ 0 +│ [1-9]/);
  expect(stdout).toContain(`\n${seeds} seeds, 0 faults\n`);
}

it.skipIf(!haveReference)(
  "hides exactly the secrets on the command line (needs terraform and LANDFORM_TEST_MIRROR)",
  async ({ signal }) => {
    const seeds = [1, 2, 4];
    const stories = seeds.map((seed) => createStory(seed));
    expect(stories).toMatchObject([
      { link: "remote state", firstWriter: "terraform", rotates: true, hasOnlyLetters: true },
      { link: "remote state", firstWriter: "landform", rotates: false, hasOnlyLetters: false },
      { link: "inputs", firstWriter: "landform" },
    ]);
    const code = stories.map(({ steps }) => steps[0].code).join("\n");
    for (const part of ['module "', "for_each", "random_password", "local_file"]) expect(code).toContain(part);
    await expectNoFaults(seeds.map(String), seeds.length, signal);
  },
);

it.skipIf(!haveReference || !havePostgres || !haveGitea)(
  "hides exactly the secrets on the server (needs terraform, LANDFORM_TEST_MIRROR, PostgreSQL and Gitea)",
  { timeout: 900_000 },
  ({ signal }) => expectNoFaults(["--server", "1-2"], 2, signal),
);
