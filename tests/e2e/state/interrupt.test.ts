// @module-tag long
import type { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import path from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { startHttpStateServer } from "../../support/http-state-server.js";
import { type Sandbox, sandbox } from "../../support/sandbox.js";
import { slowProvider } from "../../support/slow-provider.js";

const slow = `resource "terraform_data" "first" {}
resource "time_sleep" "wait" {
  create_duration = "60s"
  depends_on      = [terraform_data.first]
}
resource "terraform_data" "after" {
  input = time_sleep.wait.id
}
`;

type Child = ReturnType<typeof spawn>;

/** Calls `then` once the process has printed `words`. */
function onOutput(child: Child, words: string, then: () => void): void {
  let seen = "";
  const listen = (chunk: Buffer): void => {
    seen += chunk.toString();
    if (!seen.includes(words)) return;
    child.stdout?.off("data", listen);
    then();
  };
  child.stdout?.on("data", listen);
}

const untilSleeping = (child: Child, then: () => void): void => onOutput(child, "time_sleep.wait: Creating...", then);

async function prepared(): Promise<Sandbox> {
  const box = sandbox({ "main.tf": slow });
  await box.run(["init"]);
  return box;
}

describe("interrupts", () => {
  it("one ends what runs, keeps what is done, and starts nothing new", async () => {
    const box = await prepared();
    const result = await box.run(["apply", "-auto-approve", "-no-color"], {
      onStart: (child) => untilSleeping(child, () => child.kill("SIGINT")),
    });
    expect(result.code).toBe(1);
    expect(result.stdout).toContain("Interrupt received.");
    expect(result.stdout).not.toContain("terraform_data.after: Creating");
    expect(result.stderr).not.toContain("import");
    expect((await box.run(["state", "list"])).stdout).toBe("terraform_data.first\n");
    expect(existsSync(path.join(box.directory, ".terraform.tfstate.lock.info"))).toBe(false);
  });

  it.each([
    { signal: "SIGINT", state: "local", all: [] },
    { signal: "SIGTERM", state: "remote", all: [] },
    { signal: "SIGINT", state: "local", all: ["-all"] },
  ] as const)("$signal names the create that it cuts off, with a $state state $all", async ({ signal, state, all }) => {
    const server = await startHttpStateServer();
    onTestFinished(() => server.close());
    const backend = state === "local" ? 'backend "local" {}' : `backend "http" { address = "${server.url}/s" }`;
    const files = { ...slowProvider(), "main.tf": `resource "slow_server" "wait" {}\nterraform {\n${backend}\n}\n` };
    const box = sandbox(files);
    await box.run(["init"]);
    const applied = await box.run(["apply", ...all, "-auto-approve", "-no-color"], {
      onStart: (child) => onOutput(child, "wait: Creating...", () => child.kill(signal)),
    });
    expect(applied.stdout + applied.stderr).toContain("A new object for slow_server.wait may have been created");
    // A remote state brings the list to another machine.
    const next = state === "local" ? box : sandbox(files);
    if (next !== box) await next.run(["init"]);
    const planned = await next.run(["plan", ...all, "-no-color"]);
    expect(planned.code).toBe(0);
    expect(planned.stdout + planned.stderr).toMatch(/may have been created.*\n.*- slow_server.wait \(create\)/);
  });

  describe("during several creates", () => {
    const servers = 'resource "slow_server" "wait" {\n  count = 2\n}\n';
    const listOf = (...names: string[]) =>
      `These objects may have been created, but are not in the state:\n${names.map((name) => `  - ${name}\n`).join("")}\nLook for them`;

    async function interrupted(files: Record<string, string>, all: string[], view: string, creates: number) {
      const providers = Object.keys(files).map((file) => slowProvider(path.dirname(file)));
      const box = sandbox(Object.assign({}, ...providers, files));
      await box.run(["init", ...all]);
      return box.run(["apply", ...all, "-auto-approve", view], {
        onStart(child) {
          let text = "";
          const haveStarted = () => text.split("Creating...").length > creates;
          child.stdout?.on("data", (part) => {
            if (haveStarted()) return;
            text += part;
            if (haveStarted()) setTimeout(() => child.kill("SIGINT"), 1000);
          });
        },
      });
    }

    it("one lists the objects once, after an error for each", async () => {
      const { stderr } = await interrupted({ "main.tf": servers }, [], "-no-color", 2);
      expect(stderr.match(/with slow_server|may have been/g)).toEqual([
        "with slow_server",
        "with slow_server",
        "may have been",
      ]);
      expect(stderr).toContain(listOf("slow_server.wait[0]", "slow_server.wait[1]"));
    });

    it("one list has the objects of all roots, even if their errors are the same", async () => {
      const root = `${servers}terraform {\n  backend "local" {}\n}\n`;
      const { stderr } = await interrupted({ "a/main.tf": root, "b/main.tf": root }, ["-all"], "-no-color", 4);
      expect(stderr.match(/may have been/g)).toHaveLength(1);
      const names = ["a", "b"].flatMap((name) => [0, 1].map((key) => `[${name}] slow_server.wait[${key}]`));
      expect(stderr).toContain(listOf(...names));
    });

    it("the list hides a key that is another root's secret", async () => {
      const files = {
        "a/main.tf": 'output "key" {\n  value = "hunter2hunter2"\n  sensitive = true\n}\n',
        "b/main.tf": `data "terraform_remote_state" "a" {
          backend = "local"
          config  = { path = "../a/terraform.tfstate" }
        }
        ${servers.replace("count = 2", "for_each = toset([data.terraform_remote_state.a.outputs.key])")}`,
      };
      const { stderr } = await interrupted(files, ["-all"], "-no-color", 1);
      expect(stderr.match(/A new object for .*?\]/g)).toEqual([
        'A new object for slow_server.wait["(sensitive value 1)"]',
      ]);
      expect(stderr).not.toContain("hunter2");
    });

    it("programs get each error, and the list as a log line", async () => {
      const { stdout } = await interrupted({ "main.tf": servers }, [], "-json", 2);
      const events = stdout
        .trim()
        .split("\n")
        .map((line) => JSON.parse(line));
      expect(events.filter(({ type }) => type === "apply_errored")).toHaveLength(2);
      expect(events.filter(({ diagnostic }) => diagnostic?.address)).toHaveLength(2);
      expect(events.filter((event) => event["@message"].includes("may have been"))).toMatchObject([
        { type: "log", "@message": expect.stringContaining(listOf("slow_server.wait[0]", "slow_server.wait[1]")) },
      ]);
    });
  });

  it("a wait for a local lock names the holder, and its error does not advise force-unlock", async () => {
    const box = await prepared();
    const waiting = ["-no-color", "-lock-timeout=2s"];
    let others: ReturnType<typeof box.run>[] = [];
    await box.run(["apply", "-auto-approve", "-no-color"], {
      onStart: (child) =>
        untilSleeping(child, () => {
          others = [["plan"], ["plan", "-all"]].map((argv) => box.run([...argv, ...waiting], { onStart() {} }));
          void Promise.allSettled(others).then(() => child.kill("SIGINT"));
        }),
    });
    expect(others).toHaveLength(2);
    for (const { stdout, stderr } of await Promise.all(others)) {
      expect(stdout.match(/^(\[\S+\] )?Waiting for the lock held by \S+ \(apply, since .* UTC\)\.$/gm)).toHaveLength(1);
      expect(stderr).toContain("Error acquiring the state lock");
      expect(stderr).not.toContain("force-unlock");
    }
  });

  it("are lines like all others for programs", async () => {
    const box = await prepared();
    const { code, stdout, stderr } = await box.run(["apply", "-auto-approve", "-json"], {
      onStart: (child) => untilSleeping(child, () => child.kill("SIGINT")),
    });
    const messages: string[] = stdout
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line)["@message"]);
    expect(messages.some((message) => message.startsWith("Interrupt received.\nWaiting for running "))).toBe(true);
    expect(messages).toContain("Stopping operation...");
    expect({ code, stderr }).toEqual({ code: 1, stderr: "" });
  });

  it("kill -9 loses no object and leaves no lock", async () => {
    const box = await prepared();
    const killed = await box.run(["apply", "-auto-approve", "-no-color"], {
      onStart: (child) => untilSleeping(child, () => setTimeout(() => child.kill("SIGKILL"), 700)),
    });
    expect(killed.code).toBeNull();
    expect((await box.run(["state", "list"])).stdout).toBe("terraform_data.first\n");
    box.write({ "main.tf": 'resource "terraform_data" "first" {}\n' });
    expect(await box.run(["plan", "-detailed-exitcode", "-no-color"])).toMatchObject({ code: 0, stderr: "" });
  });

  it("two runs exclude each other, and the second says who holds the lock", async () => {
    const box = await prepared();
    let second: Promise<{ code: number | null; stderr: string }> | undefined;
    const first = box.run(["apply", "-auto-approve", "-no-color"], {
      onStart: (child) =>
        untilSleeping(child, () => {
          second = box.run(["apply", "-auto-approve", "-no-color"]).finally(() => child.kill("SIGINT"));
        }),
    });
    expect((await first).code).toBe(1);
    const refused = await second;
    expect(refused?.code).toBe(1);
    expect(refused?.stderr).toContain("Error: Error acquiring the state lock");
    expect(refused?.stderr).toMatch(/Operation: OperationTypeApply\n\s+Who: +\S+@\S+/);
  });
});

it("prints no warning of Node when many provisioners wait for an interrupt", async () => {
  const box = sandbox({
    "main.tf": 'resource terraform_data a {\ncount = 10\nprovisioner local-exec { command = "sleep 0.5" }\n}\n',
  });
  expect(await box.run(["apply", "-auto-approve"])).toMatchObject({ code: 0, stderr: "" });
});
