import { spawnSync } from "node:child_process";
import { cpSync } from "node:fs";
import { expect, it } from "vitest";
import { rootsDirectory } from "../../../packages/landform/src/stacks/testdata/roots-directory.js";
import { cleanEnvironment, landform } from "../../support/sandbox.js";

it("runs the example of three roots with -all", { timeout: 120_000 }, () => {
  const { directory, write } = rootsDirectory({});
  cpSync(new URL("../../../examples/many-states", import.meta.url), directory, { recursive: true });
  const run = (line, status = 0, input = "") => {
    const [command, ...rest] = line.split(" ");
    const options = { cwd: directory, env: cleanEnvironment({ NO_COLOR: "1" }), input };
    const result = spawnSync(process.execPath, [landform, command, "-all", ...rest], options);
    expect(result.status, String(result.stderr)).toBe(status);
    return String(result.stdout);
  };
  expect(run("init")).toContain("Found 3 roots: app, data, network");
  expect(run("graph")).toContain('"app" -> "data"');
  expect(run("apply", 1, "no\n")).toContain("Nothing was changed.");
  expect(run("apply", 0, "yes\n")).toContain("app: 2 added, 0 changed, 0 destroyed");
  run("plan -detailed-exitcode -var cidr=10.1.0.0/16 -out=all.plan", 2);
  expect(run("why app:terraform_data.server all.plan")).toContain("network: terraform_data.vpc must be replaced");
  expect(JSON.parse(run("show -json all.plan")).roots.map(({ path }) => path)).toEqual(["network", "data", "app"]);
  write({
    "deny.ts":
      'import { definePolicy } from "landform/policy";\nexport default definePolicy({ name: "no", check: ({ deny }) => deny("Frozen.") });',
  });
  expect(run("plan -markdown -policy=deny.ts", 1)).toContain("Frozen.");
  expect(run("apply -policy=deny.ts all.plan", 1)).toContain("Nothing was changed.");
  expect(run("apply all.plan")).toContain("app: 0 added, 2 changed, 0 destroyed");
  expect(JSON.parse(run("output -json")).app.servers.value.b.subnet).toBe("10.1.1.0/24");
  expect(run("destroy -auto-approve")).toContain("Destroy complete!");
});
