// @module-tag long
// The ways in which a workspace may be missing without stopping a command, and the reach of the refusal of `init`.
import path from "node:path";
import { open } from "landform";
import { describe, expect, it, onTestFinished } from "vitest";
import { repository } from "../../../../packages/apps/ci/src/testdata/repository.js";
import { haveTerraform } from "../../../support/sandbox.js";
import { startCos } from "../../../support/servers/cos.mjs";
import { startOci } from "../../../support/servers/oci.mjs";
import { startOss } from "../../../support/servers/oss.mjs";
import { createWorld, remoteState, resource, s3, state } from "./world.js";

const apply = "apply -auto-approve";
const root = { "main.tf": s3("app") + resource("a") };
const withProd = { ...root, "s3:env:/prod/app": state() };
const unit = { ...withProd, "terragrunt.hcl": "" };
const declared = { ...withProd, "landform.roots.hcl": 'root "." {\nfor_each = ["x"]\nworkspace = each.key\n}\n' };

/** A line that starts with `!` must fail because the workspace does not exist. */
async function play(files, lines, reference?) {
  const world = await createWorld(reference);
  world.write(files);
  for (const line of lines) {
    const { code, text } = await world.run(line.replace(/^! /, ""));
    if (line.startsWith("!")) expect([code, text], line).toEqual([1, expect.stringMatching(/does not exist|required/)]);
    else expect(code, `${line}: ${text}`).toBe(0);
  }
  return world.read("s3:env:/x/app") !== undefined;
}

describe("init with a missing workspace", { timeout: 120_000 }, () => {
  const x = "TF_WORKSPACE=x";
  const asInTerraform = [
    ["goes on if only default exists", root, [`${x} init`, `${x} ${apply}`], true],
    ["fails beside others, and so does a plan", withProd, [`! ${x} init`, `! ${x} plan`], false],
    ["lets a plan after a later init create it", withProd, [`! ${x} init`, "init", `${x} plan`], true],
    ["goes on with local states", { "main.tf": "" }, ["workspace new prod", `${x} init`, `${x} ${apply}`], false],
  ];
  it.each([
    ...asInTerraform,
    ["stops a plan in an initialized directory too", withProd, ["init", `! ${x} init`, `! ${x} plan`], false],
    ["accepts its advice", withProd, [`! ${x} init`, `${x} workspace new x`, `${x} ${apply}`], true],
    ["fails with -all", withProd, [`! ${x} init -all`, `! ${x} plan -all`], false],
    ["fails in read-only mode", withProd, [`! LANDFORM_READ_ONLY=1 ${x} init`], false],
    ["fails in a unit, also if it is automatic", unit, [`! ${x} ${apply}`, `! ${x} output`, `! ${x} init`], false],
    ["lets an initialized unit create it", unit, ["init", `${x} ${apply}`], true],
    ["goes on with a declared one and -root", declared, ["-root=@x init"], true],
    ["goes on with a declared one and TF_WORKSPACE", declared, [`${x} init`], true],
  ])("%s", async (_, files, lines, isCreated) => {
    expect(await play(files, lines)).toBe(isCreated);
  });

  it.skipIf(!haveTerraform).each(asInTerraform)("%s, in Terraform (needs terraform)", async (_, files, lines, want) => {
    expect(await play(files, lines, "terraform")).toBe(want);
  });

  it("goes on if the workspaces may not be listed", async () => {
    const world = await createWorld();
    world.write(withProd);
    world.denials.push(/^LIST/);
    expect(await world.ok("TF_WORKSPACE=prod init", "TF_WORKSPACE=prod plan")).toContain("No changes");
  });

  it.each([
    ["fails in ci", root, "failure"],
    ["goes on in ci with a declared one", { ...root, "landform.roots.hcl": declared["landform.roots.hcl"] }, "success"],
  ])("%s", async (_, files, status) => {
    const [world, repo] = [await createWorld(), repository(files)];
    world.write({ "s3:env:/prod/app": state() });
    const pull = repo.open({ "more.tf": resource("b") });
    const { log } = await repo.plan(pull, { env: { ...world.env, TF_WORKSPACE: "x" } });
    expect([repo.status(`pull-${pull}`), /"x" does not exist/.test(log)], log).toEqual([status, status === "failure"]);
    if (status === "failure") expect(world.read("s3:env:/x/app")).toBeUndefined();
  });

  it("fails in the library, unless the program names the workspace", async () => {
    const world = await createWorld();
    world.write(withProd);
    const options = { directory: path.resolve(world.directory), env: { ...world.env, TF_CLI_ARGS: undefined } };
    const plan = async (more) => {
      await using project = await open({ ...options, ...more });
      await project.plan();
    };
    await expect(plan({ env: { ...options.env, TF_WORKSPACE: "x" } })).rejects.toThrow(/"x" does not exist/);
    expect(world.read("s3:env:/x/app")).toBeUndefined();
    await plan({ workspace: "x" });
    expect(world.read("s3:env:/x/app")).toBeDefined();
  });
});

describe("reading another root's workspace", { timeout: 120_000 }, () => {
  const zone = 'output "zone" { value = try(data.terraform_remote_state.network.outputs.zone, "none") }\n';
  const environments = 'root "*" {\nfor_each = ["dev"]\nworkspace = each.key\n}\n';

  it.each([
    ["oss", startOss],
    ["cos", startCos],
    ["oci", startOci],
  ])("fails on %s", async (backend, start) => {
    const [world, server] = [await createWorld(), await start()];
    onTestFinished(() => server.close());
    Object.assign(world.env, server.env);
    world.write({ "main.tf": remoteState('"x"', "", backend, server.settings("network")) + zone });
    expect(await world.run("plan")).toEqual({ code: 1, text: expect.stringContaining("workspace new x") });
  });

  it("takes the defaults only once the workspace exists", async () => {
    const world = await createWorld();
    const reader = remoteState('"x"', 'defaults = { zone = "b" }') + zone;
    world.write({ "main.tf": reader, "network/main.tf": s3("network") });
    expect(await world.run("plan")).toEqual({ code: 1, text: expect.stringContaining("workspace new x") });
    expect(await world.ok("-chdir=network init", "-chdir=network workspace new x", "plan")).toContain('zone = "b"');
  });

  it.each([
    ["an output", 'output "zone" { value = "a" }', "a"],
    ["nothing to apply", "", "none"],
  ])("builds and destroys a new environment whose upstream root has %s", async (_, network, want) => {
    const world = await createWorld();
    world.write({
      "landform.roots.hcl": environments,
      "network/main.tf": s3("network") + network,
      "app/main.tf": s3("app") + remoteState("terraform.workspace") + zone + resource("a"),
    });
    await world.ok("LANDFORM_READ_ONLY=1 init -all");
    expect(await world.ok("LANDFORM_READ_ONLY=1 plan -all")).toContain(`zone = "${want}"`);
    expect(world.read("s3:env:/dev/network")).toBeUndefined();
    expect(await world.ok(`${apply} -all`, "-root=app@dev output -raw zone")).toBe(want);
    await world.ok("destroy -all -auto-approve", "destroy -all -auto-approve");
  });

  const mocks = 'mock_outputs = { zone = "mock" }';
  it.each([
    [mocks, "dependency.network.outputs.zone", "mock"],
    [`${mocks}\nskip_outputs = true`, "dependency.network.outputs.zone", "mock"],
    [`${mocks}\nenabled = false`, "dependency.network.outputs.zone", "mock"],
    ["", '"own"', "own"],
  ])("plans a unit whose dependency has %j, and creates nothing", async (settings, input, want) => {
    const world = await createWorld();
    world.write({
      "s3:env:/prod/network": state(),
      "network/terragrunt.hcl": "",
      "network/main.tf": s3("network"),
      "app/terragrunt.hcl": `dependency "network" {\nconfig_path = "../network"\n${settings}\n}\ninputs = { zone = ${input} }\n`,
      "app/main.tf": 'variable "zone" {}\noutput "zone" { value = var.zone }\n',
    });
    expect(await world.ok("TF_WORKSPACE=x -chdir=app plan")).toContain(`zone = "${want}"`);
    expect((await world.run(`TF_WORKSPACE=x -chdir=network ${apply}`)).text).toContain('"x" does not exist');
    expect(world.read("s3:env:/x/network")).toBeUndefined();
  });
});

it("gives up the records of a later version as the error advises", async () => {
  const world = await createWorld();
  world.write({ ...root, "s3:app": state({ landform_records: { version: 9 } }), pulled: state({ serial: 4 }) });
  await world.ok("init", "plan");
  expect(await world.run(apply)).toEqual({ code: 1, text: expect.stringContaining("state push") });
  await world.ok("state push pulled", apply);
});
