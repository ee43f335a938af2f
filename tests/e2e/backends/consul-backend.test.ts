// @module-tag long
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import process from "node:process";
import { newLockInfo } from "@landform/backends";
import { dialects } from "@landform/dialect";
import { initProject, openBackend } from "@landform/project";
import { assert, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { lossyProxy } from "../../support/lossy-proxy.js";
import { haveTerraform, type Sandbox, sandbox } from "../../support/sandbox.js";
import { startConsul } from "../../support/servers/consul.mjs";
import { freePort } from "../../support/servers/ports.mjs";
import { describeStoreContract, openBackendIn } from "../../support/store-contract.js";

const program = process.env.LANDFORM_CONSUL ?? "";
const port = await freePort();
const env = { CONSUL_HTTP_ADDR: `127.0.0.1:${port}` };
const api = (path: string, method = "GET") => fetch(`http://${env.CONSUL_HTTP_ADDR}/v1/${path}`, { method });
const read = async (path: string) => (await api(path)).text();
const lockInfo = newLockInfo("test", dialects.terraform);
const patiently = { timeout: 30_000 };

function configured(settings: string): Sandbox {
  const main = `terraform {\nbackend "consul" {\n${settings}\n}\n}\noutput "o" {\nvalue = file("content")\nsensitive = true\n}`;
  return sandbox({ "main.tf": main, content: "" });
}

async function run(here: Sandbox, tool: "landform" | "terraform", command: string, wantedCode = 0): Promise<string> {
  const options = tool === "terraform" ? { program: tool } : ({ dialect: "terraform" } as const);
  const { code, stdout, stderr } = await here.run(command.split(" "), { ...options, env });
  expect(code, stderr).toBe(wantedCode);
  return stdout + stderr;
}

async function openStore({ directory }: Sandbox) {
  const { value: project } = await initProject({ dialect: dialects.terraform, directory, env });
  const store = (await (await openBackend(project)).value?.open("default"))?.value;
  assert(store?.locking);
  await store.read();
  return { store, locking: store.locking };
}

describe.skipIf(program === "")("the consul backend (needs LANDFORM_CONSUL)", { timeout: 120_000 }, () => {
  beforeAll(async () => (await startConsul({ port })).close);

  it("refuses a freeze, which would end with its session", async () => {
    const here = configured('path = "frozen"');
    await run(here, "landform", "init");
    expect(await run(here, "landform", "state locks -freeze=incident", 1)).toContain(
      'The "consul" backend ends a lock',
    );
    expect(await run(here, "landform", "state locks")).toBe("State: not locked\n");
  });

  it("tells side objects that a token may not see from none", async () => {
    const settings = 'acl { enabled=true default_policy="deny" tokens { master="root" } }';
    const { url, close } = await startConsul({ settings, token: "root" });
    onTestFinished(close);
    const create = async (kind: string, body: unknown) => {
      const request = { method: "PUT", headers: { "X-Consul-Token": "root" }, body: JSON.stringify(body) };
      return (await fetch(`${url}/v1/acl/${kind}`, request)).json();
    };
    await vi.waitFor(() => create("policy", { Name: "narrow", Rules: 'key "s" { policy = "write" }' }), patiently);
    const { SecretID } = await create("token", { Policies: [{ Name: "narrow" }] });
    const listAs = async (token: string) => {
      const here = configured(`path = "s"\naddress = "${new URL(url).host}"\naccess_token = "${token}"`);
      return (await openStore(here)).store.sideObjects?.list();
    };
    expect(await listAs("root")).toEqual({ kind: "done", value: [] });
    expect(await listAs(SecretID)).toMatchObject({ kind: "denied" });
  });

  describeStoreContract({
    configure: (name) => ({ files: { "main.tf": `terraform {\nbackend "consul" {\npath = "${name}"\n}\n}` }, env }),
  });

  it("recognizes its own lock, write and unlock after a lost answer", async () => {
    const proxy = await lossyProxy(`http://${env.CONSUL_HTTP_ADDR}`);
    const backend = await openBackendIn(configured('path = "lossy"'), { CONSUL_HTTP_ADDR: proxy.url });
    const { value: store } = await backend.open("default");
    assert(store?.locking);
    await store.read();
    proxy.loseAnswerTo(/acquire=/);
    const attempt = await store.locking.tryLock(lockInfo);
    assert(attempt.kind === "locked");
    proxy.loseAnswerTo(/txn/);
    expect(await store.write(Buffer.from("1"))).toEqual([]);
    proxy.loseAnswerTo(/txn/);
    expect(await store.locking.unlock(attempt.id)).toEqual({ kind: "unlocked" });
    expect(proxy.lostAnswers()).toBe(3);
  });

  it.skipIf(!haveTerraform).each([
    { path: "small", gzip: false, size: 10 },
    { path: "chunked", gzip: true, size: 600_000 },
  ])("shares workspaces and $path states with Terraform (needs terraform)", async ({ path, gzip, size }) => {
    const here = configured(`path = "${path}"\ngzip = ${gzip}`);
    await run(here, "landform", "init");
    await run(here, "landform", "workspace new x");
    for (const [writer, reader] of [
      ["terraform", "landform"],
      ["landform", "terraform"],
    ] as const) {
      here.write({ content: randomBytes(size).toString("base64") });
      await run(here, writer, "apply -auto-approve");
      expect((await run(here, reader, "output -raw o")) === here.read("content")).toBe(true);
    }
    await run(here, "terraform", "workspace select default");
    await run(here, "landform", "workspace delete x");
    expect(await read(`kv/${path}?keys`)).toBe("");
  });

  it.skipIf(!haveTerraform)("shares locks with Terraform (needs terraform)", async () => {
    const here = configured('path = "locked"');
    const { locking } = await openStore(here);
    const attempt = await locking.tryLock(lockInfo);
    assert(attempt.kind === "locked");
    expect(await run(here, "terraform", "plan", 1)).toContain(attempt.id);
    await locking.unlock(attempt.id);
    const waiting = spawn("terraform", ["apply"], {
      cwd: here.directory,
      env: { ...env, PATH: process.env.PATH, CHECKPOINT_DISABLE: "1" },
    });
    onTestFinished(() => void waiting.kill("SIGKILL"));
    await expect.poll(() => read("kv/locked/.lockinfo?raw"), patiently).toContain("OperationTypeApply");
    waiting.kill("SIGKILL");
    const refused = await locking.tryLock(lockInfo);
    assert(refused.kind === "held" && refused.holder);
    expect(await locking.unlock(attempt.id)).toMatchObject({ kind: "failed" });
    await run(here, "landform", `force-unlock -force ${refused.holder.id}`);
    expect(await read("kv/locked?keys")).toBe("");
  });

  it("locks again when its session is lost", async () => {
    const { locking } = await openStore(configured('path = "lost"'));
    vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
    onTestFinished(() => void vi.useRealTimers());
    const attempt = await locking.tryLock(lockInfo);
    assert(attempt.kind === "locked");
    await api("kv/lost?recurse", "DELETE");
    await api(`session/destroy/${attempt.id}`, "PUT");
    vi.advanceTimersToNextTimer();
    expect(await locking.unlock(attempt.id)).toEqual({ kind: "unlocked" });
  });

  it("does not overwrite a state that changed since it was read", async () => {
    const here = configured('path = "raced"');
    const [first, second] = [await openStore(here), await openStore(here)];
    for (const text of ["1", "2"]) expect(await first.store.write(Buffer.from(text))).toEqual([]);
    expect(await second.store.write(Buffer.from("3"))).toMatchObject([{ extra: { kind: "stateConflict" } }]);
    expect(await read("kv/raced?raw")).toBe("2");
  });
});
