import { describe, expect, it } from "vitest";
import { open } from "../../../packages/apps/landform/src/index.js";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";
import { cleanEnvironment } from "../../support/sandbox.js";

const apply = ["apply", "-auto-approve", "-no-color"];
const refusal = "Objects may already exist";
const plain = (name: string, body = "") => `resource "terraform_data" "${name}" {\n${body}\n}\n`;
/** The provisioner may have run, so the create is not safe to repeat. */
const block = (name: string, body = "") => plain(name, `${body}\nprovisioner "local-exec" { command = "exit 0" }`);
const state = (objects: object) => JSON.stringify({ version: 4, serial: 1, lineage: "l", resources: [], ...objects });
const unknown = (...names: string[]) => ({
  landform_records: {
    version: 1,
    objects: Object.fromEntries(
      names.map((name) => [`terraform_data.${name}`, [{ kind: "unknownCreate", action: "create" }]]),
    ),
  },
});

/** A root whose state says that a killed apply was creating `a` and `b`. */
function afterKill(files = {}) {
  const box = inProcessSandbox({
    "main.tf": block("a") + block("b") + block("c"),
    "terraform.tfstate": state(unknown("a", "b")),
    ...files,
  });
  const recorded = () => Object.keys(JSON.parse(box.read("terraform.tfstate")).landform_records?.objects ?? {});
  return { box, recorded };
}

describe("a create that was under way in a killed run", () => {
  it("is refused until each address is settled", async () => {
    const { box, recorded } = afterKill();
    const refused = await box.run(apply);
    expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining(refusal) });
    expect(refused.stdout + refused.stderr).not.toContain("import");
    expect(refused.stderr).toMatch(/^ {2}landform state recover -discard 'terraform_data\.b'$/m);
    expect((await box.run([...apply, "-target=terraform_data.c"])).code).toBe(0);
    expect((await box.run(["state", "recover", "-discard", "terraform_data.b"])).code).toBe(0);
    expect([recorded(), (await box.run(apply)).code]).toEqual([["terraform_data.a"], 1]);
    await box.run(["import", "terraform_data.a", "i-1"]);
    expect([recorded(), (await box.run(apply)).code]).toEqual([[], 0]);
  });

  it("is repeated if its object cannot exist twice", async () => {
    const { box, recorded } = afterKill({ "main.tf": plain("a") + plain("b") });
    expect((await box.run(["state", "recover"])).stdout).not.toContain("import");
    const { code, stdout } = await box.run(apply);
    expect([code, stdout.includes("import"), recorded()]).toEqual([0, false, []]);
  });

  it.each(["*", "terraform_data.*"])("is discarded by the pattern %s", async (pattern) => {
    const { box, recorded } = afterKill();
    const { stdout } = await box.run(["state", "recover", "-discard", pattern]);
    expect([stdout.match(/^Discarded/gm).length, recorded()]).toEqual([2, []]);
  });

  it("is refused in a saved plan, and outlives a destroy, a refresh, and a pull and push", async () => {
    const { box, recorded } = afterKill();
    expect((await box.run(["plan", "-out=saved"])).code).toBe(0);
    expect((await box.run(["apply", "-no-color", "saved"])).stderr).toContain(refusal);
    for (const flag of ["-destroy", "-refresh-only"]) expect((await box.run([...apply, flag])).code).toBe(0);
    box.write({ pulled: (await box.run(["state", "pull"])).stdout, "terraform.tfstate": state({}) });
    await box.run(["state", "push", "pulled"]);
    expect(recorded()).toEqual(["terraform_data.a", "terraform_data.b"]);
  });

  it.each([
    ["a moved block", `${block("z")}moved {\n from = terraform_data.a\n to = terraform_data.z\n}`, "terraform_data.z"],
    ["a new count", block("a", "count = 1"), "terraform_data.a[0]"],
  ])("is refused under the address that %s gives it", async (_, code, address) => {
    const { box, recorded } = afterKill({ "main.tf": code });
    const { stderr } = await box.run(apply);
    expect(stderr).toContain("-discard 'terraform_data.a'");
    await box.run(["import", address, "i-1"]);
    expect([(await box.run(apply)).code, recorded()]).toEqual([0, ["terraform_data.b"]]);
  });

  it("ends with a yes under a new address", async () => {
    const { box, recorded } = afterKill({ "main.tf": block("a", "count = 1") });
    expect([(await box.run(["apply"], { input: "yes\n" })).code, recorded()]).toEqual([0, ["terraform_data.b"]]);
  });

  it("is refused by the library, until it is discarded or allowed", async () => {
    const { box, recorded } = afterKill();
    const project = await open({ directory: box.directory, env: cleanEnvironment() });
    await expect(project.apply(await project.plan())).rejects.toThrow(refusal);
    expect(await project.state.discardAt("*.a")).toEqual(["terraform_data.a"]);
    const plan = await project.plan();
    await expect(project.apply(plan)).rejects.toThrow(refusal);
    expect(recorded()).toEqual(["terraform_data.b"]);
    expect((await project.apply(plan, { allowUnknownCreates: true })).summary).toMatchObject({ add: 3 });
    expect(recorded()).toEqual([]);
  });

  it("is settled by an import block", async () => {
    const { box, recorded } = afterKill({ "main.tf": `${block("a")}import {\n to = terraform_data.a\n id = "i-1"\n}` });
    expect([(await box.run(apply)).code, recorded()]).toEqual([0, ["terraform_data.b"]]);
  });

  it("is accepted by a yes at a prompt that names it", async () => {
    const { box, recorded } = afterKill();
    const { code, stdout } = await box.run(["apply", "-no-color", "-target=terraform_data.a"], { input: "yes\n" });
    expect(stdout).toMatch(/may already exist, .*\n +- terraform_data\.a\n +If you approve/);
    expect([code, recorded()]).toEqual([0, ["terraform_data.b"]]);
  });

  it("is named without a key that is another root's secret", async () => {
    const address = 'terraform_data.a["hunter2-hunter2"]';
    const objects = { [address]: [{ kind: "unknownCreate", action: "create" }] };
    const { box } = afterKill({
      "main.tf": `data "terraform_remote_state" "other" {
        backend = "local"
        config  = { path = "other.tfstate" }
      }
      ${block("a", "for_each = toset([data.terraform_remote_state.other.outputs.token])")}`,
      "other.tfstate": state({ outputs: { token: { value: "hunter2-hunter2", type: "string", sensitive: true } } }),
      "terraform.tfstate": state({ landform_records: { version: 1, objects } }),
    });
    const { stdout } = await box.run(["apply", "-no-color"], { input: "no\n" });
    expect(stdout).toMatch(/may already exist, .*\n +- terraform_data\.a\["\(sensitive value 1\)"\]\n/);
    expect((await box.run(apply)).stderr).toContain(`-discard 'terraform_data.a["(sensitive value 1)"]'`);
  });

  it("is refused with -all, unless a person approves", async () => {
    const box = inProcessSandbox({
      "app/main.tf": `terraform {\n backend "local" {}\n}\n${block("a")}`,
      "app/terraform.tfstate": state(unknown("a")),
    });
    await box.run(["init", "-all"]);
    const refused = await box.run([...apply, "-all"]);
    expect([refused.code, refused.stderr]).toEqual([
      1,
      expect.stringContaining("landform -root=app state recover -discard"),
    ]);
    expect(refused.stdout).toMatch(
      /Work remains in 1 root: app\. .*\n {2}landform -root=app state recover -discard\n$/,
    );
    expect(refused.stdout).not.toContain("same command");
    const approved = await box.run(["apply", "-all", "-no-color"], { input: "yes\n" });
    expect([approved.code, approved.stdout]).toEqual([0, expect.stringContaining("- terraform_data.a in app")]);
  });

  it("only causes a warning with exact", async () => {
    const { box, recorded } = afterKill({ "landform.hcl": "exact = true" });
    const { code, stdout } = await box.run(apply);
    expect([code, stdout.includes("may have been created"), recorded()]).toEqual([0, true, []]);
  });

  it("is not discarded by a wrong address", async () => {
    const { box, recorded } = afterKill();
    const { code, stderr } = await box.run([
      "state",
      "recover",
      "-no-color",
      "-discard",
      "terraform_data.a",
      "terraform_data.x",
    ]);
    expect([code, stderr.includes("Nothing is recorded about terraform_data.x"), recorded().length]).toEqual([
      1,
      true,
      2,
    ]);
  });

  it("does not hold up a replacement whose old object has not been deleted yet", async () => {
    const box = inProcessSandbox({ "main.tf": block("a") });
    await box.run(apply);
    const landform_journal = { version: 1, unresolved: [{ action: "replace", address: "terraform_data.a" }] };
    box.write({
      "terraform.tfstate": JSON.stringify({ ...JSON.parse(box.read("terraform.tfstate")), landform_journal }),
    });
    const replace = [...apply, "-replace=terraform_data.a"];
    box.write({ "main.tf": block("a", "lifecycle { create_before_destroy = true }") });
    expect((await box.run(replace)).stderr).toContain(refusal);
    box.write({ "main.tf": block("a") });
    expect((await box.run([...replace, "-refresh=false"])).stderr).toContain(refusal);
    expect([(await box.run(replace)).code, box.read("terraform.tfstate").includes("landform_")]).toEqual([0, false]);
  });

  it("is settled address by address in a journal that waits for a decision", async () => {
    const kill = 'input = [terraform_data.a.id]\n provisioner "local-exec" { command = "kill -9 $PPID" }';
    const box = inProcessSandbox({ "main.tf": plain("a") + plain("b", kill) });
    await box.run(apply, { onStart() {} });
    box.write({ "terraform.tfstate": state({}), "main.tf": plain("a") + plain("b") });
    expect((await box.run(apply)).stderr).toContain("state recover -adopt 'terraform_data.a'");
    expect((await box.run(["state", "recover", "-discard", "terraform_data.b"])).code).toBe(0);
    const { stderr } = await box.run(apply);
    expect([stderr.includes("terraform_data.a"), stderr.includes("terraform_data.b")]).toEqual([true, false]);
    await box.run(["state", "recover", "-adopt", "terraform_data.a"]);
    expect((await box.run(apply)).stdout).toContain("1 added");
    expect(box.read("terraform.tfstate")).not.toContain("landform_");
  });
});
