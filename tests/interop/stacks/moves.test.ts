// @module-tag release
import { appendFileSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, inject, it } from "vitest";
import { haveSameTerraform } from "../../conformance/differential/terraform.js";
import { removeDirectory } from "../../support/directories.mjs";
import { createRandom } from "../../support/random.mjs";
import { ourTerraform, realTerraform } from "../programs.js";
import { prepareStage, writeFiles } from "./play.js";
import { randomRenaming } from "./random-renaming.js";
import { randomStack } from "./random-stack.js";

/** More by hand: `LANDFORM_CASES=300`. */
const count = Number(process.env.LANDFORM_CASES ?? 2);
const firstSeed = Number(process.env.LANDFORM_SEED ?? 0);

const fixtures = inject("fixtures");
const absent = "needs terraform and Go";
let playground = "";

describe.skipIf(fixtures === "" || !haveSameTerraform())(`moves -write on renamed random stacks (${absent})`, () => {
  beforeAll(() => {
    playground = mkdtempSync(path.join(tmpdir(), "landform-moves-"));
    prepareStage(playground, path.join(fixtures, "world"));
  });
  afterAll(() => removeDirectory(playground));

  for (let seed = firstSeed; seed < firstSeed + count; seed++) {
    it(`keeps every object of stack ${seed}`, async (context) => {
      const random = createRandom(seed);
      const { before, after, addresses } = randomRenaming(randomStack(random), random);
      const folder = path.join(playground, String(seed));
      mkdirSync(folder);
      writeFiles(folder, playground, before);
      const applied = await ourTerraform(folder, ["apply", "-auto-approve"]);
      const again = applied.code === 0 ? await ourTerraform(folder, ["plan", "-no-color"]) : applied;
      if (again.code !== 0 || again.stdout.includes("must be replaced"))
        context.skip("the generated stack fails or replaces objects without any renaming");
      writeFiles(folder, playground, after);
      const ambiguous = await repair(folder, addresses);
      // The names of all other objects are unique, so only these can be alike.
      expect(ambiguous.filter((address) => !address.includes("terraform_data."))).toEqual([]);
      if (ambiguous.length > 0) await context.annotate(`${ambiguous.length} ambiguous`);
      const changes = await plannedChanges(folder);
      const moves = changes.filter((change) => change.previous_resource !== undefined);
      expect(changes.filter(({ action }) => action === "delete" || action === "create")).toEqual([]);
      expect(new Map(moves.map((move) => [move.previous_resource.addr, move.resource.addr]))).toEqual(
        new Map([...addresses].filter(([from, to]) => from !== to)),
      );
    });
  }
});

/** Settle what `moves` calls ambiguous by the known renaming, then let it write the rest. Returns what was settled. */
async function repair(folder: string, addresses: ReadonlyMap<string, string>): Promise<string[]> {
  const { code, stdout, stderr } = await ourTerraform(folder, ["moves", "-write", "-json"]);
  const { ambiguous = [], pairs = [] } = stdout === "" ? {} : JSON.parse(stdout);
  expect(pairs.filter(({ from, to }) => addresses.get(from) !== to)).toEqual([]);
  const [from] = ambiguous[0]?.from ?? [];
  if (from === undefined) {
    expect(code, stderr).toBe(0);
    return [];
  }
  rmSync(path.join(folder, "moved.tf"), { force: true });
  const to = addresses.get(from) ?? "";
  appendFileSync(path.join(folder, "settled.tf"), `moved {\n  from = ${from}\n  to = ${to}\n}\n`);
  return [from, ...(await repair(folder, addresses))];
}

async function plannedChanges(folder: string) {
  const { code, stdout } = await realTerraform(folder, ["plan", "-json"]);
  expect(code, stdout).toBe(0);
  const messages = stdout
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
  return messages
    .filter(({ type, change }) => type === "planned_change" && !/(?:^|\.)data\./.test(change.resource.addr))
    .map(({ change }) => change);
}
