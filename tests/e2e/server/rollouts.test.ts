// @module-tag long
import { beforeAll, describe, expect, it } from "vitest";
import { fleet, rollingSteps, rolloutRule, stepsIn } from "../../support/rolling-fleet.js";
import { asOwnUser, useRunServer, withoutPostgres } from "../../support/run-server.js";
import { haveTerraform, sandbox } from "../../support/sandbox.js";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { storeApplied } from "./store-state.js";

describe.skipIf(!havePostgres)(`rollouts on the server (${withoutPostgres})`, () => {
  const server = useRunServer(asOwnUser);

  for (const [name, program, isInstalled] of [
    ["landform", undefined, true],
    ["terraform", "terraform", haveTerraform],
  ] as const)
    it.skipIf(!isInstalled).concurrent(`${name} shows the waves (needs ${name})`, async ({ onTestFinished }) => {
      const workspace = await server.workspace();
      await storeApplied(server, workspace, sandbox({ "main.tf": fleet("1") }, onTestFinished));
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
      const [{ id }] = await server.api("GET", `/workspaces/${workspace.id}/runs`);
      const headers = { Cookie: await server.signIn(server.token) };
      const { text } = await server.send("GET", `/app/default/${workspace.name}/runs/${id}`, { headers });
      const waves = text.matchAll(/terraform_data\.([^<]+)<\/code><\/td><td data-label="Wave">([^<]*)/g);
      expect(Array.from(waves, ([, name, wave]) => `${name} ${wave}`.trim())).toEqual([
        "node[0] 1 of 3",
        "node[1] 2 of 3",
        "node[2] 3 of 3",
        "balancer",
      ]);
    });

  describe("the page of a run", () => {
    let workspace: { id: string; name: string };
    let run: string;

    beforeAll(async () => {
      workspace = await server.workspace();
      run = await server.apply(workspace, 'resource "terraform_data" "a" {}');
    });

    it.each([
      { members: 220, changed: 9 },
      { members: 700, changed: 450 },
      { members: 2300, changed: 2100 },
    ])("lists the $changed changed members of $members first after a stop", async ({ members, changed }) => {
      // The last members have changed, so the order of addresses does not list them first.
      const untouched = members - changed;
      server.sql(`UPDATE runs SET status = 'canceled' WHERE id = '${run}';
      DELETE FROM run_progress WHERE run_id = '${run}';
      INSERT INTO run_progress (run_id, digest, address, action, state, done_steps, elapsed_ms)
      SELECT '${run}', i, 'a.node[' || i || ']', 'delete-then-create', CASE WHEN i < ${untouched} THEN 'waiting' ELSE 'done' END,
        CASE WHEN i < ${untouched} THEN 0 ELSE 2 END, 0 FROM generate_series(0, ${members - 1}) i`);
      const headers = { Cookie: await server.signIn(server.token) };
      const open = async (path: string) => (await server.send("GET", path, { headers })).text;
      const rowsOf = (page: string) =>
        [...page.matchAll(/<code>a\.node\[(\d+)\].*?class="badge \w+">([^<]+)/g)].map(([, i, text]) => `${i} ${text}`);
      const want = [
        ...Array.from({ length: changed }, (_, i) => `${untouched + i} Replaced`),
        ...Array.from({ length: untouched }, (_, i) => `${i} Not applied`),
      ];

      const runPage = await open(`/app/default/${workspace.name}/runs/${run}`);
      expect(rowsOf(runPage)).toEqual(want.slice(0, 200));
      const path = /href="([^"]+)">Show all/.exec(runPage)[1];
      const first = await open(path);
      const next = /href="([^"]+)">Next/.exec(first)?.[1];
      expect(rowsOf(first + (next ? await open(path + next) : ""))).toEqual(want);
    });
  });
});
