import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { haveSameTerraform } from "../../conformance/differential/terraform.js";
import { ourTerraform, realTerraform } from "../programs.js";
import { compareSchemas } from "./compare-schemas.js";

/** For a longer run: `LANDFORM_SCHEMAS=200 LANDFORM_SCHEMAS_FROM=1000`. */
const count = Number(process.env.LANDFORM_SCHEMAS ?? 3);
const firstSeed = Number(process.env.LANDFORM_SCHEMAS_FROM ?? 3);
const seeds = Array.from({ length: count }, (_, index) => firstSeed + index);

describe.skipIf(!haveSameTerraform())("random schemas beside the real terraform (skipped without it)", () => {
  it.each(seeds)("seed %i", async (seed) => {
    const playground = mkdtempSync(path.join(tmpdir(), "landform-schemas-"));
    onTestFinished(() => rmSync(playground, { recursive: true, force: true }));
    const { differences, failedSteps } = await compareSchemas(seed, playground, [realTerraform, ourTerraform]);
    expect(differences).toEqual([]);
    // Two tools that reject everything would agree too.
    expect(failedSteps).not.toEqual(expect.arrayContaining(["create", "destroy"]));
  });
});
