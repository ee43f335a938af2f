// @module-tag long
import { describe, expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const sleep = (name: string, duration: string, more = "") =>
  `resource "time_sleep" "${name}" {\ncreate_duration = "${duration}"\n${more}\n}\n`;

describe("limits for some resources", () => {
  it("-parallelism-for runs them one by one, also from a saved plan", async () => {
    const box = sandbox({ "main.tf": sleep("a", "50ms", "count = 3") });
    await box.run(["init"]);
    await box.run(["plan", "-parallelism-for=time_*=1", "-out=plan"]);
    const { stdout } = await box.run(["apply", "-parallelism-for=time_*=1", "plan"]);
    expect(stdout.match(/Creating|complete after/g)?.join(", ")).toBe(
      Array(3).fill("Creating, complete after").join(", "),
    );
  });

  it("-retry-for repeats a failed create", async () => {
    const box = sandbox({
      "main.tf": 'resource "local_file" "a" {\nfilename = "main.tf/a"\ncontent = "a"\n}\n',
    });
    await box.run(["init"]);
    const { code, stdout } = await box.run(["apply", "-auto-approve", "-no-color", "-retry-for=local_file=1"]);
    expect(code).toBe(1);
    expect(stdout).toContain("Attempt 1 of 2 to change local_file.a failed.");
  });

  it("-timeout-for interrupts the apply and keeps what is done", async () => {
    const box = sandbox({
      "main.tf": sleep("a", "0s") + sleep("b", "10m", "count = 20\ndepends_on = [time_sleep.a]"),
    });
    await box.run(["init"]);
    const options = ["-parallelism=20", "-timeout-for=*=1000h", "-timeout-for=time_sleep.b=100ms"];
    const { code, stderr } = await box.run(["apply", "-auto-approve", "-no-color", ...options]);
    expect(code).toBe(1);
    expect(stderr).toContain("The change of time_sleep.b[0] took longer than its timeout of 0.1s");
    expect(stderr).not.toMatch(/time_sleep\.a|MaxListeners/);
    expect((await box.run(["state", "list"])).stdout).toBe("time_sleep.a\n");
  });

  it("-timeout-for forgets a change that is over", async () => {
    const box = sandbox({ "main.tf": sleep("a", "0s") + sleep("b", "3s", "depends_on = [time_sleep.a]") });
    await box.run(["init"]);
    expect((await box.run(["apply", "-auto-approve", "-timeout-for=time_sleep.a=2s"])).code).toBe(0);
  });

  it.each([
    "-parallelism-for=a=0",
    "-parallelism-for=2",
    "-retry-for=a=-1",
    "-retry-for=module.m.a.b=1",
    "-retry-for=a.b[0]=1",
    "-timeout-for=a=5",
    "-timeout-for=a=-5s",
  ])("rejects %s", async (option) => {
    const { code, stderr } = await sandbox({}).run(["apply", option]);
    expect(code).toBe(1);
    expect(stderr).toContain("invalid value");
  });
});
