import { rmSync } from "node:fs";
import { expect, it } from "vitest";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";

const names = ["base", "network", "app", "web"];
const selection = "-all -root=app -with-dependencies -out-dir=plans";

async function appliedRepository(roots: string) {
  const box = inProcessSandbox({
    ...Object.fromEntries(names.map((name) => [`${name}/main.tf`, 'resource "terraform_data" "x" {}'])),
    "landform.roots.hcl": roots,
  });
  async function run(line: string, code = 0) {
    const result = await box.run(line.split(" "));
    expect(result.code, `${line}: ${result.stderr}`).toBe(code);
    return result;
  }
  await run("apply -all -auto-approve");
  const remaining = () => names.filter((name) => box.read(`${name}/terraform.tfstate`).includes("managed"));
  return { directory: box.directory, run, remaining };
}

const sharedNetwork = 'root "app" { depends_on = ["base", "network"] }\nroot "web" { depends_on = ["network"] }';

it("shows and applies the separate plans of a destroy that keeps a dependency", async () => {
  const { run, remaining } = await appliedRepository(sharedNetwork);
  // This leaves a file for network, which must not be applied.
  await run("plan -all -destroy -out-dir=plans");
  await run(`plan -destroy ${selection}`);
  const { stdout } = await run(`show -json ${selection}`);
  expect(stdout.match(/"resource_changes"/g)).toHaveLength(2);
  await run(`apply ${selection}`);
  expect(remaining()).toEqual(["network", "web"]);
});

it("keeps what the plan has kept, although its last user has gone since", async () => {
  const { run, remaining } = await appliedRepository(sharedNetwork);
  await run(`plan -destroy ${selection}`);
  await run("destroy -all -root=web -auto-approve");
  await run(`apply ${selection}`);
  expect(remaining()).toEqual(["network"]);
});

it("destroys nothing if a dependency that is not kept has no plan", async () => {
  const { directory, run, remaining } = await appliedRepository(sharedNetwork);
  await run(`plan -destroy ${selection}`);
  rmSync(`${directory}/plans/base/tfplan.tfplan`);
  await run(`show ${selection}`, 1);
  expect((await run(`apply ${selection}`, 1)).stderr).toContain("Missing plan file");
  expect(remaining()).toEqual(names);
});
