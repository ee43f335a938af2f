// @module-tag long
// `state locks`, the freeze and the thaw. Each backend's own test tries the freeze against Terraform or OpenTofu.

import { newLockInfo } from "@landform/backends";
import { dialects } from "@landform/dialect";
import { formatLockInfoJson } from "@landform/state";
import { memoryBackend, open, openAll } from "landform";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { startHttpStateServer } from "../../support/http-state-server.js";
import { sandbox } from "../../support/sandbox.js";
import { backendBlock } from "../../support/servers/loopback.mjs";
import { startOci } from "../../support/servers/oci.mjs";
import { openBackendIn } from "../../support/store-contract.js";

let server: Awaited<ReturnType<typeof startOci>>;
beforeEach(async () => {
  server = await startOci();
});
afterEach(() => server.close());

const item = 'resource "terraform_data" "item" {}\n';
const [url, commit] = ["https://forge.test/team/infra/actions/runs/9/attempts/2", "c".repeat(40)];
const job = {
  GITHUB_ACTIONS: "true",
  GITHUB_SERVER_URL: "https://bot:secret@forge.test",
  GITHUB_REPOSITORY: "team/infra",
  GITHUB_RUN_ID: "9",
  GITHUB_RUN_ATTEMPT: "2",
  GITHUB_ACTOR: "day-shift",
  GITHUB_TRIGGERING_ACTOR: "night-shift",
  GITHUB_SHA: commit,
};

function repository(files) {
  const box = sandbox(files);
  const run = async (line, code = 0, options = {}) => {
    const argv = Array.isArray(line) ? line : line.split(" ");
    const env = { ...server.env, NO_COLOR: "1", ...options.env };
    const { stdout, stderr, ...result } = await box.run(argv, { dialect: "terraform-1.15", ...options, env });
    expect(result.code, `${line}\n${stdout}${stderr}`).toBe(code);
    return argv.includes("-json") ? JSON.parse(stdout) : stdout + stderr;
  };
  return { box, run };
}

const rootsNamed = (...names) =>
  Object.fromEntries(names.map((name) => [`${name}/main.tf`, server.block(name) + item]));
const statuses = ({ locks }) => Object.fromEntries(locks.map(({ root, status }) => [root, status]));
const keys = () => [...server.objects.keys()].sort();

async function manyRoots(files) {
  const made = repository(files);
  await made.run("init -all");
  return made;
}

async function oneRoot() {
  const made = repository({ "main.tf": server.block("app") + item });
  await made.run("init");
  return made;
}

/** Lock a root's state as an apply that has begun its changes, and whose heartbeat is 90 seconds old. */
async function holdAsApply(name) {
  const backend = await openBackendIn(sandbox({ "main.tf": server.block(name) }), server.env);
  const { locking, sideObjects } = (await backend.open("default")).value;
  const created = new Date(Date.now() - 7_500_000).toISOString();
  const info = `landform run run-1, with a lease of 60s job=${url} actor=night-shift commit=${commit}`;
  const lock = {
    ...newLockInfo("OperationTypeApply", dialects.terraform),
    id: "run-1",
    who: "ci@runner",
    created,
    info,
  };
  await locking.tryLock(lock);
  const heartbeat = { version: 2, lockId: lock.id, time: Date.now() - 90_000, leaseMs: 60_000, mayHaveBegun: true };
  const beat = (more) => sideObjects.put("heartbeat", Buffer.from(JSON.stringify({ ...heartbeat, ...more })));
  await beat({});
  return { release: () => locking.unlock(lock.id), beat };
}

describe("over all roots", () => {
  it("shows each lock with its job, and stores nothing", async () => {
    const { run } = await manyRoots(rootsNamed("busy", "idle"));
    await holdAsApply("busy");
    const before = keys();
    const text = await run("state locks -all", 0, { env: { LANDFORM_READ_ONLY: "1" } });
    expect(text.replace(/2h \d+m, since .*/, "2h, since TIME").replace(/\d+m( \d+s)? ago/, "TIME ago")).toBe(
      `busy: locked by ci@runner (apply)
  ID:        run-1
  Job:       ${url}
  Actor:     night-shift
  Commit:    ${commit}
  Age:       2h, since TIME
  Heartbeat: TIME ago (a live run sends one every 5s)
Roots: 1 locked, 1 not locked.
If you are sure that the run which holds a lock has ended, release it with "force-unlock ID" in that root module and workspace.
`,
    );
    expect((await run("state locks -all -json")).locks).toMatchObject([
      { root: "busy", status: "locked", id: "run-1", holder: "ci@runner", job: { url, actor: "night-shift", commit } },
      { root: "idle", status: "unlocked" },
    ]);
    expect(keys()).toEqual(before);
  });

  it("freezes what it can, names the rest, and thaws only freezes", async () => {
    const http = await startHttpStateServer();
    onTestFinished(() => http.close());
    const address = `${http.url}/app`;
    const { run } = await manyRoots({
      ...rootsNamed("busy", "idle"),
      "local/main.tf": item,
      "locking/main.tf": backendBlock("http", { address, lock_address: address, unlock_address: address }) + item,
      "plain/main.tf": backendBlock("http", { address: `${address}2` }) + item,
    });
    await holdAsApply("busy");
    const text = await run("state locks -all -freeze=INC-1", 1);
    for (const part of ["idle: frozen\n", "Not frozen: busy, local, locking, plain\n", url, '"http" backend cannot'])
      expect(text).toContain(part);
    const others = { busy: "locked", local: "unlocked", locking: "unknown", plain: "disabled" };
    expect(statuses(await run("state locks -all -json"))).toEqual({ ...others, idle: "frozen" });
    expect(await run("apply -all -root=idle -auto-approve -lock-timeout=1h", 1)).toContain("Reason: INC-1");
    expect(statuses(await run("state locks -all -thaw -json"))).toEqual({ ...others, idle: "unlocked" });
  });

  it("freezes the free roots before it waits for a run", async () => {
    const { run } = await manyRoots(rootsNamed("busy", "idle"));
    const { release } = await holdAsApply("busy");
    const freezing = run("state locks -all -freeze=INC-1 -lock-timeout=1h -root-parallelism=1 -json");
    await vi.waitUntil(() => keys().some((key) => /^idle.*lock$/.test(key)), { timeout: 60_000 });
    await release();
    expect(statuses(await freezing)).toEqual({ busy: "frozen", idle: "frozen" });
  });

  it("freezes an environment before its first apply, without creating its workspace", async () => {
    const { run } = await manyRoots({
      ...rootsNamed("app"),
      "landform.roots.hcl": 'root "app" {\n  for_each = ["prod"]\n  workspace = each.key\n}\n',
    });
    server.objects.clear();
    await run("state locks -all -freeze=INC-1");
    expect(keys()).toEqual(["app.tfstate.lock", expect.stringMatching(/prod.*lock$/)]);
    expect(await run("apply -all -auto-approve", 1)).toContain("Reason: INC-1");
    await run("state locks -all -thaw");
    await run("apply -all -auto-approve");
  });
});

describe("a freeze", () => {
  it("stops each command that locks at once, and does not advise force-unlock", async () => {
    const { box, run } = await oneRoot();
    await run("apply -auto-approve");
    expect(await run("state locks -freeze=INC-1", 0, { env: job })).toMatch(
      /^State: frozen\nA freeze is a lock .* -thaw .*\n$/,
    );
    box.write({ "main.tf": `${server.block("app")}${item}output "o" { value = 1 }` });
    const lines = ["plan", "apply -auto-approve", "destroy -auto-approve", "state rm", "taint"];
    for (const line of lines) {
      const address = /rm|taint/.test(line) ? " terraform_data.item" : "";
      const text = await run(`${line} -lock-timeout=1h${address}`, 1);
      expect(text).toMatch(
        /Error acquiring the state lock.*frozen by.*Reason: INC-1.*night-shift.*state\W+locks\W+-thaw/s,
      );
      expect(text).not.toMatch(/force-unlock|secret/);
    }
    await run("plan -lock=false");
    box.write({ "main.tf": server.block("moved") + item });
    expect(await run("init -migrate-state -force-copy -lock-timeout=1h", 1)).toContain("Reason: INC-1");
  });

  it("keeps its first reason, as text", async () => {
    const { run } = await oneRoot();
    await run(["state", "locks", '-freeze=landform run "ü"\n\u001b[2J job=x']);
    const reason = 'landform run "ü"\\n\\x1b[2J job=x';
    expect(await run("state locks -freeze=other")).toContain(`  Reason:    ${reason}\n`);
    expect((await run("state locks -json")).locks).toMatchObject([{ root: ".", reason, job: { url: null } }]);
    expect([await run("state locks -thaw"), await run("state locks -thaw")]).toEqual([
      "State: thawed\n",
      "State: not locked\n",
    ]);
  });

  it("takes over the lock of a run that died before its first change", async () => {
    const { run } = await oneRoot();
    await (await holdAsApply("app")).beat({ leaseMs: 120, mayHaveBegun: false });
    expect(await run("state locks -freeze=INC-1")).toMatch(/State: frozen.*Took over an expired state lock/s);
  });

  it("keeps a workspace from being deleted, and refuses one that does not exist", async () => {
    const { run } = await oneRoot();
    await run("workspace new prod");
    await run("state locks -freeze=INC-1");
    await run("workspace select default");
    expect(await run("workspace delete prod", 1)).toContain("Reason: INC-1");
    const before = keys();
    for (const line of ["state locks", "state locks -freeze=INC-1"])
      expect(await run(line, 1, { env: { TF_WORKSPACE: "prdo" } })).toContain('"prdo" does not exist');
    expect(keys()).toEqual(before);
  });

  it("needs one reason, of a length that every backend can store", async () => {
    const { run } = await oneRoot();
    for (const flags of [
      "-freeze=",
      "-all -freeze=",
      "-freeze -thaw",
      `-freeze=${"x".repeat(501)}`,
      "-freeze=a -thaw",
      "-freeze=a b",
    ])
      expect(await run(`state locks ${flags}`, 1)).toMatch(/reason|either/);
    expect(keys()).toEqual([]);
  });
});

it("force-unlock shows the lock before it asks", async () => {
  const { run } = await oneRoot();
  await holdAsApply("app");
  const text = await run("force-unlock run-1", 1, { input: "no\n" });
  expect(text).toMatch(/locked by ci@runner.*actions\/runs\/9.*Heartbeat: .* ago.*Do you really/s);
});

it("shows the lock of a local state while it is held, and not the file that a killed run has left", async () => {
  const { box, run } = repository({ "main.tf": item });
  const { locking } = (await (await openBackendIn(box)).open("default")).value;
  const lock = newLockInfo("OperationTypePlan", dialects.terraform);
  await locking.tryLock(lock);
  expect((await run("state locks -json")).locks).toMatchObject([{ status: "locked", id: lock.id, operation: "plan" }]);
  await locking.unlock(lock.id);
  box.write({ ".terraform.tfstate.lock.info": formatLockInfoJson(lock) });
  expect(await run("state locks")).toBe("State: not locked\n");
});

describe("the library", () => {
  it("names the job in a lock, and freezes a project", async () => {
    const project = await open({ files: { "main.tf": item }, backend: memoryBackend(), env: job });
    onTestFinished(() => project.close());
    const seen = [];
    const review = async () => seen.push(await project.state.showLock()) > 0;
    await project.apply({ review });
    expect(seen).toMatchObject([{ kind: "locked", operation: "apply", job: { url, actor: "night-shift", commit } }]);
    expect(await project.state.freeze("INC-1")).toMatchObject({ kind: "frozen", reason: "INC-1" });
    await expect(project.plan()).rejects.toMatchObject({
      diagnostics: [{ extra: { kind: "stateFrozen", reason: "INC-1" } }],
    });
    expect(await project.state.thaw()).toEqual({ kind: "unlocked" });
  });

  it("freezes many roots, also if one fails", async () => {
    const { box } = repository({ ...rootsNamed("app"), "local/main.tf": item });
    const roots = await openAll({ directory: box.directory, env: server.env, dialect: "terraform-1.15" });
    await expect(roots.freeze("INC-1")).rejects.toThrow(/cannot be frozen/);
    expect(await roots.showLocks()).toMatchObject({ app: { kind: "frozen" }, local: { kind: "unlocked" } });
    expect(await roots.thaw({ roots: ["app"] })).toEqual({ app: { kind: "unlocked" } });
  });
});
