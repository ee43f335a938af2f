import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { describe, expect, it, onTestFinished } from "vitest";
import { cleanEnvironment, haveTerraform, haveTofu, landform, sandbox } from "../support/sandbox.js";

describe.skipIf(!haveTerraform || !haveTofu)("the lock on a local state (needs terraform and tofu)", () => {
  it.each([
    { holder: "landform", other: "terraform" },
    { holder: "landform", other: "tofu" },
    { holder: "terraform", other: "landform" },
    { holder: "tofu", other: "landform" },
  ])("of $holder excludes $other until $holder is killed", async ({ holder, other }) => {
    const box = sandbox({ "main.tf": 'resource "terraform_data" "a" {}\n' });
    const plan = () => box.run(["plan", "-no-color"], { program: executable(other) });
    const apply = await applyAtPrompt(executable(holder), box.directory);
    expect((await plan()).stderr).toMatch(/Error acquiring the state lock.*Operation: +OperationTypeApply/s);
    apply.kill("SIGKILL");
    await once(apply, "exit");
    await expect.poll(async () => (await plan()).code).toBe(0);
  });
});

function executable(name: string): string {
  return name === "landform" ? landform : name;
}

function applyAtPrompt(program: string, cwd: string): Promise<ChildProcess> {
  const child = spawn(program, ["apply", "-no-color"], { cwd, env: cleanEnvironment() });
  onTestFinished(() => void child.kill("SIGKILL"));
  return new Promise((resolve, reject) => {
    let output = "";
    child.stdout.on("data", (chunk) => {
      output += chunk;
      if (output.includes("Enter a value")) resolve(child);
    });
    child.once("exit", () => reject(new Error(`${program} ended before its prompt:\n${output}`)));
  });
}
