// @module-tag long
import { describe, expect, it } from "vitest";
import { havePostgres } from "../../kit/servers/postgres.mjs";
import { fleet, rollingSteps, rolloutRule, stepsIn } from "../../support/rolling-fleet.js";
import { useRunServer, withoutPostgres } from "../../support/run-server.js";
import { haveTerraform, landform, sandbox } from "../../support/sandbox.js";

describe.skipIf(!havePostgres)(`rollouts on the server (${withoutPostgres})`, () => {
  const server = useRunServer();

  for (const [name, program, isInstalled] of [
    ["landform", landform, true],
    ["terraform", "terraform", haveTerraform],
  ] as const)
    it.skipIf(!isInstalled).concurrent(`${name} shows the waves (needs ${name})`, async ({ onTestFinished }) => {
      const workspace = await server.workspace();
      await server.apply(workspace, fleet("1"));
      const cloud = `terraform {\n cloud {\n workspaces { name = "${workspace.name}" }\n }\n}\n`;
      const box = sandbox({ "main.tf": cloud + fleet("2"), "landform.hcl": rolloutRule }, onTestFinished);
      const run = async (...words: string[]) => {
        const { code, stdout, stderr } = await box.run([...words, "-no-color"], { program, env: server.env });
        expect(code, stdout + stderr).toBe(0);
        return stdout;
      };
      await run("init");
      const output = await run("apply", "-auto-approve");
      expect(output).toContain("Wave 3: terraform_data.node[2]");
      expect(stepsIn(output)).toEqual(rollingSteps);
    });
});
