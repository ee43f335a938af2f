import type { ChildProcess } from "node:child_process";
import { stripVTControlCharacters } from "node:util";
import { newLockInfo } from "@landform/backends";
import { dialects } from "@landform/dialect";
import { discardBody, HttpClient } from "@landform/http";
import { assert, expect, it, onTestFinished, vi } from "vitest";
import { haveTerraform, haveTofu, type Sandbox, sandbox } from "./sandbox.js";
import type { BackendServer } from "./servers/loopback.mjs";
import { openBackendIn } from "./store-contract.js";

const resources = `variable "v" { default = "none" }
resource "terraform_data" "a" { input = var.v }
output "v" { value = terraform_data.a.output }
`;

/** A module with the output `v`, whose state is encrypted with keys from the key provider `type`. */
export function encryptedWith(type: string, settings: Readonly<Record<string, unknown>>): string {
  const lines = Object.entries(settings).map(([name, value]) => `      ${name} = ${JSON.stringify(value)}\n`);
  return `terraform {
  encryption {
    key_provider "${type}" "k" {
${lines.join("")}    }
    method "aes_gcm" "m" { keys = key_provider.${type}.k }
    state { method = method.aes_gcm.m }
  }
}
${resources}`;
}

type Dialect = "terraform" | "tofu";

/** Runs landform in `dialect`, or `program`, in one directory. */
export function toolIn(
  here: Sandbox,
  env: Readonly<Record<string, string>>,
  program?: string,
  dialect: Dialect = "terraform",
) {
  const options = { env, ...(program ? { program } : { dialect }) };
  const run = async (...argv: string[]) => {
    const { code, stdout, stderr } = await here.run(argv, options);
    return {
      code,
      stdout,
      stderr,
      text: stripVTControlCharacters(stdout + stderr)
        .replaceAll("│", "")
        .replaceAll(/\s+/g, " "),
    };
  };
  return {
    run,
    /** The output of a command that must succeed. */
    async ok(...argv: string[]) {
      const { code, stdout, text } = await run(...argv);
      expect(code, text).toBe(0);
      return stdout;
    },
    /** Start an apply, and kill it while it holds the lock and waits for approval. */
    async dieWithLock() {
      const onStart = (child: ChildProcess) => {
        onTestFinished(() => void child.kill("SIGKILL"));
        child.stdout?.on("data", (chunk) => String(chunk).includes("Enter a value") && child.kill("SIGKILL"));
      };
      const { stdout, stderr } = await here.run(["apply", "-var=v=never"], { ...options, endInput: false, onStart });
      expect(stdout, stderr).toContain("Enter a value");
    },
  };
}

type Tool = ReturnType<typeof toolIn>;

/** Freeze an initialized state, on which both tools must then refuse to apply, and thaw it. */
export async function expectFreezeToStop(ours: Tool, theirs: Tool): Promise<void> {
  const reason = 'INC-4711: "Störung" <db> & more';
  const before = await ours.ok("state", "pull");
  await ours.ok("state", "locks", `-freeze=${reason}`);
  expect(await ours.ok("state", "locks", "-freeze=again")).toContain(reason);
  for (const [tool, wait] of [
    [theirs, "0s"],
    [ours, "1h"],
  ] as const) {
    const { code, text } = await tool.run("destroy", "-auto-approve", `-lock-timeout=${wait}`);
    expect([code, text]).toEqual([1, expect.stringContaining(reason)]);
  }
  expect(await ours.ok("state", "pull")).toBe(before);
  expect(await ours.ok("state", "locks", "-thaw")).toBe("State: thawed\n");
}

interface Reference {
  readonly tool: Dialect;
  readonly isInstalled: boolean;
  /** Both default to the tool's name. */
  readonly program?: string;
  readonly needs?: string;
}

const usualReferences: readonly Reference[] = [
  { tool: "terraform", isInstalled: haveTerraform },
  { tool: "tofu", isInstalled: haveTofu },
];

/** Test that landform shares the states of the backend `type` with Terraform and OpenTofu. */
export function testSharedState(type: string, server: () => BackendServer, references = usualReferences): void {
  for (const { tool, isInstalled, program = tool, needs = tool } of references) {
    it.skipIf(!isInstalled)(`takes turns with ${tool}, and each excludes the other (needs ${needs})`, async () => {
      const { env } = server();
      const files = { "main.tf": server().block(`with-${tool}`) + resources };
      const here = sandbox(files);
      // Terraform shares the directory, so the record of the backend's arguments must suit it too.
      const [ours, theirs] = [
        toolIn(here, env, undefined, tool),
        toolIn(tool === "tofu" ? sandbox(files) : here, env, program),
      ];
      await ours.ok("init");
      if (tool === "tofu") await theirs.ok("init");
      await ours.ok("apply", "-auto-approve", "-var=v=one");
      expect(await theirs.ok("apply", "-auto-approve", "-var=v=two", "-no-color")).toMatch(/"one" -> "two"/);
      expect(await ours.ok("output", "-raw", "v")).toBe("two");
      await expectFreezeToStop(ours, theirs);

      for (const [holder, other] of [
        [ours, theirs],
        [theirs, ours],
      ] as const) {
        await holder.dieWithLock();
        const { text } = await other.run("plan");
        expect(text).toMatch(/Error acquiring the state lock.*Operation: OperationTypeApply/);
        const [, id = ""] = / ID: (\S+) Path/.exec(text) ?? [];
        expect((await ours.run("force-unlock", "-force", "1")).code).toBe(1);
        await other.ok("force-unlock", "-force", id);
      }

      await theirs.ok("workspace", "new", "first");
      await ours.ok("workspace", "new", "second");
      await ours.ok("apply", "-auto-approve");
      const { value: store } = await (await openBackendIn(sandbox(files), env)).open("second");
      expect(await store?.sideObjects?.put("a", Buffer.from("{}"))).toEqual({ kind: "done" });
      await theirs.ok("workspace", "select", "second");
      expect(await theirs.ok("output", "-raw", "v")).toBe("none");
      await ours.ok("workspace", "delete", "first");
      expect(await theirs.ok("workspace", "list")).toBe("  default\n* second\n\n");
    });
  }

  it("recognises its own lock, write and unlock when the answers are lost", async () => {
    const { env } = server();
    const { value: store } = await (await openBackendIn(sandbox({ "main.tf": server().block("lost") }), env)).open(
      "default",
    );
    assert(store?.locking);
    const lost = loseFirstAnswers();
    const attempt = await store.locking.tryLock(newLockInfo("test", dialects.terraform));
    assert(attempt.kind === "locked", JSON.stringify(attempt));
    await store.read();
    expect([await store.write(Buffer.from("one")), await store.write(Buffer.from("two"))]).toEqual([[], []]);
    expect(await store.locking.holder?.()).toMatchObject({ value: { id: attempt.id } });
    expect(await store.locking.unlock(attempt.id)).toEqual({ kind: "unlocked" });
    expect(await store.locking.holder?.()).toEqual({ kind: "done" });
    expect(String((await store.read()).value)).toBe("two");
    expect(lost.size).toBeGreaterThanOrEqual(4);
  });

  it("migrates local states, and serves them to terraform_remote_state", async () => {
    const { env } = server();
    const here = sandbox({ "main.tf": resources });
    const ours = toolIn(here, env);
    await ours.ok("workspace", "new", "prod");
    await ours.ok("apply", "-auto-approve", "-var=v=local");
    here.write({ "backend.tf": server().block("migrated") });
    await ours.ok("init", "-force-copy");
    const reader = sandbox({
      "main.tf": `data "terraform_remote_state" "r" {
  backend   = "${type}"
  workspace = "prod"
  config    = ${JSON.stringify(server().settings("migrated"))}
}
output "v" { value = data.terraform_remote_state.r.outputs.v }
`,
    });
    expect(await toolIn(reader, env).ok("apply", "-auto-approve", "-no-color")).toContain('v = "local"');
  });
}

/** Until the test ends, the server carries out each change, but its first successful answer does not arrive. */
function loseFirstAnswers(): ReadonlySet<string> {
  const lost = new Set<string>();
  const send: HttpClient["send"] = Reflect.get(HttpClient.prototype, "send");
  const spy = vi.spyOn(HttpClient.prototype, "send").mockImplementation(async function (this: HttpClient, request) {
    const answer = await send.call(this, request);
    const { method = "GET", url, body = "", headers } = request;
    const key = [method, url.href, headers?.["x-ms-lease-action"], Buffer.from(body).toString("base64")].join(" ");
    if (answer.kind !== "answer" || answer.status >= 300 || /GET|HEAD/.test(method) || lost.has(key)) return answer;
    // No client can tell its own tag from another's. The tests of `cos` lose this answer themselves.
    if (headers?.["x-tc-action"] === "CreateTag") return answer;
    lost.add(key);
    discardBody(answer);
    return { kind: "httpProblem", message: "EOF", attempts: 1, isTemporary: true };
  });
  onTestFinished(() => spy.mockRestore());
  return lost;
}
