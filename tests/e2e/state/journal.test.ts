// @module-tag long
import { readdirSync, rmSync, statSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { type Sandbox, sandbox } from "../../support/sandbox.js";
import { slowProvider } from "../../support/slow-provider.js";

const kills = `
resource "terraform_data" "a" {
  input = "a"
}
resource "terraform_data" "b" {
  input = terraform_data.a.id
  provisioner "local-exec" {
    command = "kill -9 $PPID"
  }
}
`;

/** Apply, and kill the process after so many milliseconds. */
async function killedAfter(box: Sandbox, milliseconds: number): Promise<void> {
  await box.run(["apply", "-auto-approve", "-no-color"], {
    onStart: (child) => {
      setTimeout(() => child.kill("SIGKILL"), milliseconds);
    },
  });
}

const sleeper = `resource "time_sleep" "s" {\n  create_duration = "60s"\n}\n`;

/** Apply, and kill the process during the first create. */
async function killedWhileCreating(box: Sandbox, argument = "-auto-approve"): Promise<void> {
  await box.run(["apply", "-no-color", argument], {
    onStart: (child) => {
      child.stdout?.on("data", (chunk: Buffer) => {
        if (chunk.toString().includes("Creating...")) child.kill("SIGKILL");
      });
    },
  });
}

const journals = (box: Sandbox): readonly string[] =>
  readdirSync(box.directory, { recursive: true, encoding: "utf8" }).filter((name) => name.includes("journal"));

describe("a run that is killed", () => {
  it("loses nothing that a provider has answered", async () => {
    const box = sandbox({ "main.tf": kills });
    const killed = await box.run(["apply", "-auto-approve", "-no-color"]);
    expect(killed.code).not.toBe(0);
    expect(journals(box)).toEqual(["terraform.tfstate.journal"]);
    expect(statSync(path.join(box.directory, "terraform.tfstate.journal")).mode & 0o777).toBe(0o600);
    const plan = await box.run(["plan", "-no-color"]);
    expect(plan.stdout).toContain("Warning: An earlier run was interrupted");
    expect(plan.stdout).toContain("terraform_data.b is tainted, so it must be replaced");
    expect(plan.stdout).toContain("1 to add, 0 to change, 1 to destroy");
    expect((await box.run(["state", "list"])).stdout).toBe("terraform_data.a\nterraform_data.b\n");
    expect(journals(box)).toEqual([]);
  });

  it("loses nothing to a later run with -lock=false", async () => {
    const box = sandbox({ "main.tf": kills });
    await box.run(["apply", "-auto-approve"]);
    expect((await box.run(["plan", "-lock=false"])).stdout).toContain("The state may be incomplete");
    expect((await box.run(["state", "list"])).stderr).toContain("The state may be incomplete");
    expect(journals(box)).toEqual(["terraform.tfstate.journal"]);
    box.write({ "main.tf": kills.replace("kill -9 $PPID", "true") });
    const { stdout } = await box.run(["apply", "-auto-approve", "-lock=false", "-no-color"]);
    expect(stdout).toContain("Resources: 1 added, 0 changed, 1 destroyed.");
  });

  it("is only listed, also after later applies, if the state has been deleted, until state recover decides", async () => {
    const box = sandbox({ "main.tf": kills });
    await box.run(["apply", "-auto-approve", "-target=terraform_data.a"]);
    await box.run(["apply", "-auto-approve"]);
    box.write({ "terraform.tfstate": "", "main.tf": 'resource "terraform_data" "c" {}\n' });
    const listed = /-adopt":\n +- terraform_data\.b\n/;
    const { stdout } = await box.run(["apply", "-auto-approve", "-no-color"]);
    expect([stdout, stdout]).toEqual([
      expect.stringMatching(listed),
      expect.stringContaining("1 added, 0 changed, 0 destroyed"),
    ]);
    expect((await box.run(["state", "recover"])).stdout).toMatch(listed);
    expect((await box.run(["state", "recover", "-adopt"])).stdout).toBe(
      "Adopted terraform_data.b\nNothing is pending from an interrupted apply.\n",
    );
    expect([box.read("terraform.tfstate").includes('"name": "b"'), journals(box)]).toEqual([true, []]);
  });

  it("tells of objects that may have been created, and refuses them until they are discarded", async () => {
    const box = sandbox({ ...slowProvider(), "main.tf": 'resource "slow_server" "s" {}' });
    await killedWhileCreating(box);
    for (let run = 0; run < 2; run++) {
      const { code, stdout } = await box.run(["plan", "-no-color"]);
      expect(code).toBe(0);
      expect(stdout.replaceAll(/^│ /gm, "")).toContain(
        "These objects may have been created, but are not in the state:\n  - slow_server.s (create)",
      );
    }
    const { stderr } = await box.run(["apply", "-auto-approve", "-no-color"]);
    expect(stderr).toMatch(/Objects may already exist.*import 'slow_server\.s' ID/s);
    expect((await box.run(["state", "recover", "-discard", "slow_server.s"])).code).toBe(0);
    expect((await box.run(["plan", "-no-color"])).stdout).not.toContain("interrupted");
  });

  it("does not stop the next apply for an object that cannot exist twice", async () => {
    const box = sandbox({ "main.tf": sleeper });
    await box.run(["init"]);
    await killedWhileCreating(box);
    box.write({ "main.tf": sleeper.replace("60s", "0s") });
    const { code, stdout } = await box.run(["apply", "-auto-approve", "-no-color"]);
    expect([code, stdout.includes("import")]).toEqual([0, false]);
    expect((await box.run(["plan", "-no-color"])).stdout).not.toContain("interrupted");
  });

  it("loses nothing that it has finished to a bare state recover -discard", async () => {
    const box = sandbox({ "main.tf": kills });
    await box.run(["apply", "-auto-approve"]);
    const { stdout } = await box.run(["state", "recover", "-discard"]);
    expect(stdout).toContain("Added the finished change of terraform_data.b to the state\n");
    expect((await box.run(["state", "list"])).stdout).toBe("terraform_data.a\nterraform_data.b\n");
    expect(journals(box)).toEqual([]);
  });

  it.each([
    { name: "no state", before: "" },
    { name: "a state", before: 'resource "terraform_data" "a" {}\n' },
  ])("makes its saved plan stale, but not a later one, with $name before", async ({ before }) => {
    const box = sandbox({ "main.tf": before });
    if (before !== "") await box.run(["apply", "-auto-approve"]);
    box.write({ "main.tf": before + sleeper });
    await box.run(["init"]);
    await box.run(["plan", "-out=old"]);
    await killedWhileCreating(box, "old");
    const refused = await box.run(["apply", "-no-color", "old"]);
    expect(refused.stdout + refused.stderr).toContain("These objects may have been created");
    expect(refused.stdout + refused.stderr).not.toContain("has recovered those changes");
    expect(refused.stderr).toContain("Saved plan is stale");
    box.write({ "main.tf": before + sleeper.replace("60s", "0s") });
    await box.run(["state", "recover", "-discard", "time_sleep.s"]);
    await box.run(["plan", "-out=new"]);
    expect((await box.run(["apply", "-no-color", "new"])).stdout).toContain("1 added");
  });

  it("still tells of them after the state has moved to another local file", async () => {
    const box = sandbox({ "main.tf": sleeper });
    await box.run(["init"]);
    await killedWhileCreating(box);
    box.write({ "backend.tf": 'terraform {\n  backend "local" { path = "other.tfstate" }\n}\n' });
    expect((await box.run(["init", "-force-copy"])).code).toBe(0);
    for (const flag of ["-lock=true", "-lock=false", "-lock=true"])
      expect((await box.run(["plan", "-no-color", flag])).stdout).toContain(
        "create them again:\n  - time_sleep.s (create)",
      );
  });

  it("warns if the list cannot follow the state, because the other file has its own", async () => {
    const backend = (name: string) => ({ "backend.tf": `terraform {\n  backend "local" { path = "${name}" }\n}\n` });
    const box = sandbox({ "main.tf": sleeper });
    for (const name of ["a.tfstate", "b.tfstate"]) {
      box.write(backend(name));
      await box.run(["init", "-reconfigure"]);
      await killedWhileCreating(box);
    }
    box.write(backend("a.tfstate"));
    expect((await box.run(["init", "-no-color", "-force-copy"])).stdout).toContain(
      "Later runs will not list the objects",
    );
  });

  it("leaves no journal behind a deleted workspace", async () => {
    const box = sandbox({ "main.tf": sleeper });
    await box.run(["init"]);
    await box.run(["workspace", "new", "other"]);
    await killedWhileCreating(box);
    await box.run(["workspace", "select", "default"]);
    const { stdout, stderr } = await box.run(["workspace", "delete", "-no-color", "other"]);
    expect(stdout + stderr).toContain("time_sleep.s (create)");
    expect(journals(box)).toEqual([]);
  });

  it("leaves no journal when it comes to its end", async () => {
    const box = sandbox({ "main.tf": kills.replace("kill -9 $PPID", "exit 3") });
    expect((await box.run(["apply", "-auto-approve", "-no-color"])).code).toBe(1);
    expect(journals(box)).toEqual([]);
    expect((await box.run(["plan", "-no-color"])).stdout).not.toContain("interrupted");
  });

  it("does its work and saves it where no journal can be written", async () => {
    const files = { "main.tf": 'resource "terraform_data" "a" {}\n', "terraform.tfstate.journal.new/in-the-way": "" };
    const box = sandbox(files);
    const applied = await box.run(["apply", "-auto-approve", "-no-color"]);
    expect(applied).toMatchObject({ code: 0, stderr: "" });
    expect((await box.run(["state", "list"])).stdout).toBe("terraform_data.a\n");
  });

  it("loses nothing of what it destroyed", async () => {
    const dependent = `resource "terraform_data" "c" {\n  input = terraform_data.b.id\n}\n`;
    const box = sandbox({ "main.tf": kills.replace("command =", "when = destroy\n    command =") + dependent });
    await box.run(["apply", "-auto-approve", "-no-color"]);
    await box.run(["destroy", "-auto-approve", "-no-color"]);
    const { stdout } = await box.run(["plan", "-no-color"]);
    expect(stdout).toContain("  - terraform_data.b (delete)");
    expect((await box.run(["state", "list"])).stdout).toBe("terraform_data.a\nterraform_data.b\n");
    expect(journals(box)).toEqual([]);
  });

  it("knows every object that is there, whenever it is killed", async () => {
    const box = sandbox({
      "main.tf": `resource "local_file" "f" {\n  count    = 300\n  filename = "files/\${count.index}"\n  content  = count.index\n}\n`,
    });
    await box.run(["init"]);
    for (let milliseconds = 300; milliseconds < 1500; milliseconds += 200) {
      await killedAfter(box, milliseconds);
      const { stdout } = await box.run(["plan", "-refresh=false", "-no-color"]);
      const known = new Set((await box.run(["state", "list"])).stdout.match(/(?<=\[)\d+(?=\])/g));
      const suspected = new Set(stdout.match(/(?<=local_file\.f\[)\d+(?=\] \(create\))/g));
      const files = filesIn(box);
      expect(files.filter((file) => !known.has(file) && !suspected.has(file))).toEqual([]);
      // The next run may be killed before it has written these again.
      for (const file of files.filter((each) => !known.has(each))) rmSync(path.join(box.directory, "files", file));
      await box.run(["state", "recover", "-discard"]);
    }
    expect((await box.run(["apply", "-auto-approve", "-no-color"])).code).toBe(0);
    expect((await box.run(["plan", "-no-color"])).stdout).toContain("No changes.");
  });
});

function filesIn(box: Sandbox): readonly string[] {
  try {
    return readdirSync(path.join(box.directory, "files"));
  } catch {
    return [];
  }
}
