// @module-tag long
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { haveNewerTerraform, newerTerraform, withoutNewerTerraform } from "../newer-terraform.js";
import { zoneState } from "../oracles/terraform-stacks/code.mjs";
import { LandformDeployment } from "../oracles/terraform-stacks/deployment.mjs";
import { judge, play } from "../oracles/terraform-stacks/judge.mjs";
import { startRpcApi } from "../oracles/terraform-stacks/rpcapi.mjs";
import { RuntimeDeployment } from "../oracles/terraform-stacks/runtime.mjs";
import { storyOf } from "../oracles/terraform-stacks/stories.mjs";
import { temporaryDirectory, writeFiles } from "../support/directories.mjs";
import { loadLandform } from "../support/in-process.mjs";
import { seedGroups } from "../support/seed-groups.js";

for (const { seeds, tags } of seedGroups([1, 4], [2, 3]))
  it.skipIf(!haveNewerTerraform()).each(seeds)(
    `runs the Stack of seed %i as Terraform's runtime does (${withoutNewerTerraform})`,
    { tags },
    async (seed) => {
      await using api = await startRpcApi(newerTerraform);
      const landform = await loadLandform(() => []);
      const directory = temporaryDirectory({ "zone.json": zoneState }, onTestFinished);
      const box = {
        write: (files) => writeFiles(directory, files),
        run: (args) => landform(args, directory, { HOME: directory }),
      };
      const zoneFile = path.join(directory, "zone.json");
      const steps = storyOf(seed);
      const theirs = await play(steps, new RuntimeDeployment(api, onTestFinished), zoneFile);
      const ours = await play(steps, new LandformDeployment(box, seed % 4 === 0), zoneFile);
      expect(theirs.flatMap(({ events }) => events).length).toBeGreaterThan(20);
      expect(judge(steps, ours, theirs)).toEqual([]);
    },
  );
