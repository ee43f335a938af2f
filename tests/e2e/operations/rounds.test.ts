// @module-tag long
import { describe, expect, it } from "vitest";
import { cases } from "../../../oracles/first-applies/cases.mjs";
import { haveTerraform, sandbox } from "../../support/sandbox.js";

const unknownKeys = {
  "main.tf": `
resource "terraform_data" "subnet" { count = 2 }
resource "terraform_data" "mount" { for_each = toset(terraform_data.subnet[*].id) }
`,
};

function commandLine(files: Record<string, string> = unknownKeys) {
  const box = sandbox(files);
  const run = (line: string, options = {}) =>
    box.run(line.split(" "), { dialect: "terraform", env: { TF_CLI_ARGS: "-no-color" }, ...options });
  return { box, run };
}

const lastLine = ({ stdout }) => stdout.trimEnd().split("\n").at(-1);

describe("-rounds", () => {
  it.skipIf(!haveTerraform).each(cases.filter(({ name }) => name === "id-as-key"))(
    "leaves Terraform nothing to plan after $name (skipped without terraform)",
    async ({ files }) => {
      const { box, run } = commandLine(files);
      expect((await run("apply -auto-approve -rounds")).code).toBe(0);
      expect(box.terraform(["plan", "-detailed-exitcode"]).code).toBe(0);
    },
  );

  it.each(cases.filter(({ server }) => server === undefined))("finishes $name", async ({ files, objects }) => {
    const { run } = commandLine(files);
    await run("init");
    expect(await run("plan")).toMatchObject({ code: 1, stderr: expect.stringContaining("-rounds") });
    const applied = await run("apply -auto-approve -rounds");
    expect(lastLine(applied)).toBe(`Apply complete! Resources: ${objects} added, 0 changed, 0 destroyed.`);
  });

  it("asks for each round, and stops at a refusal", async () => {
    const { run } = commandLine();
    const refused = await run("apply -rounds", { input: "yes\nno\n" });
    expect(refused.stdout).toMatch(/you will be asked again.*Planning round 2.*Apply cancelled/s);
    expect(refused.code).toBe(1);
    expect((await run("state list")).stdout).toBe("terraform_data.subnet[0]\nterraform_data.subnet[1]\n");
  });

  it("applies one round of a saved plan, and exits with 2", async () => {
    const { run } = commandLine();
    const planned = await run("plan -rounds -out=tfplan -detailed-exitcode");
    expect([planned.code, lastLine(planned)]).toEqual([2, "Left for the next round: terraform_data.mount."]);
    const applied = await run("apply tfplan");
    expect(applied.stdout).toContain("Apply is not complete. Resources: 2 added");
    expect([applied.code, lastLine(applied)]).toEqual([
      2,
      "Work remains in terraform_data.mount. Plan and apply again to continue.",
    ]);
  });

  it("keeps the single round and the exit code of -allow-deferral", async () => {
    const env = { LANDFORM_EXPERIMENTS: "deferral" };
    const applied = await commandLine().run("apply -no-color -auto-approve -allow-deferral", { env });
    expect([applied.code, lastLine(applied)]).toEqual([0, expect.stringContaining("remains in terraform_data.mount")]);
  });

  it("logs each plan and one total with -json, and follows -state-out", async () => {
    const { stdout, code } = await commandLine().run("apply -auto-approve -rounds -json -state-out=new.tfstate");
    const lines = stdout
      .trimEnd()
      .split("\n")
      .map((line) => JSON.parse(line));
    const told = lines.filter(({ type }) => type === "change_summary" || type === "round");
    expect([code, ...told.map((line) => line["@message"])]).toEqual([
      0,
      "Plan: 2 to add, 0 to change, 0 to destroy.",
      "Planning round 2",
      "Plan: 2 to add, 0 to change, 0 to destroy.",
      "Apply complete! Resources: 4 added, 0 changed, 0 destroyed.",
    ]);
  });

  it("takes the setting from a landform.hcl above, unless the flag turns it off", async () => {
    const { run } = commandLine({ "landform.hcl": "rounds = true", "app/main.tf": unknownKeys["main.tf"] });
    expect((await run("-chdir=app plan -rounds=false")).code).toBe(1);
    expect(lastLine(await run("-chdir=app apply -auto-approve"))).toContain("4 added");
  });

  it.each(["-rounds", "-all"])("names the value that keeps %s from making progress", async (option) => {
    const { run } = commandLine({
      "main.tf": `
resource "terraform_data" "build" { triggers_replace = timestamp() }
locals { ids = [terraform_data.build.id] }
resource "terraform_data" "copy" { for_each = toset(local.ids) }
`,
    });
    await run("init");
    const { code, stderr } = await run(`apply -auto-approve ${option}`);
    expect(stderr.replaceAll("[.]", "").replace(/\s+/g, " ")).toContain(
      "The for_each of terraform_data.copy is still unknown after another round. It depends on terraform_data.build.id,",
    );
    expect(code).toBe(1);
  });
});
