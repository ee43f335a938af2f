// @module-tag long
import { createHash } from "node:crypto";
import { createServer, request } from "node:http";
import { newLockInfo } from "@landform/backends";
import { dialects } from "@landform/dialect";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { haveTerraform, haveTofu, landform, sandbox } from "../../support/sandbox.js";
import { backendBlock, listen } from "../../support/servers/loopback.mjs";
import { startOss } from "../../support/servers/oss.mjs";
import { tableError } from "../../support/servers/oss-tablestore.mjs";
import { testSharedPrefix } from "../../support/shared-prefix.js";
import { expectFreezeToStop, toolIn } from "../../support/shared-state.js";
import { describeLockOf, openBackendIn } from "../../support/store-contract.js";

const terraform115 = process.env.LANDFORM_TERRAFORM_1_15;
const resources = `variable "v" { default = "none" }
resource "terraform_data" "a" { input = var.v }
output "v" { value = terraform_data.a.output }
`;
const key = "app/terraform.tfstate";
const [lockRow, digestRow] = [`states/${key}`, `states/${key}-md5`];
const md5 = (text) => createHash("md5").update(text).digest("hex");
const newLock = () => newLockInfo("test", dialects.terraform);

let server: Awaited<ReturnType<typeof startOss>>;
beforeEach(async () => {
  server = await startOss();
});
afterEach(() => server.close());

const block = (settings = {}) => backendBlock("oss", { ...server.settings("app"), ...settings });
const checkout = (settings = {}, more = {}) => sandbox({ "main.tf": block(settings) + resources, ...more });
const changes = () =>
  server.requests.map(({ line }) => line).filter((line) => /^(PUT|DELETE|PutRow|DeleteRow)/.test(line));

async function openStore(settings = {}) {
  return (await (await openBackendIn(checkout(settings))).open("default")).value;
}

/** Give the first request of each kind that matches `pattern` this fault. Returns those requests. */
function failOnce(pattern, fault) {
  const seen = new Set();
  server.intercept = (line) => (pattern.test(line) && !seen.has(line) && seen.add(line) ? fault : undefined);
  return seen;
}

describeLockOf({ configure: (name) => ({ files: { "main.tf": server.block(name) } }) });

describe.each([
  { dialect: "terraform", program: terraform115, needs: "Terraform 1.15 in LANDFORM_TERRAFORM_1_15" },
  { dialect: "tofu", program: haveTofu ? "tofu" : undefined, needs: "tofu" },
])("with $dialect (needs $needs)", ({ dialect, program }) => {
  it.skipIf(!program)("takes turns, and each excludes the other", async () => {
    // They share the directory, so the record of the backend's arguments must suit both.
    const here = checkout();
    const [ours, theirs] = [toolIn(here, {}, undefined, dialect), toolIn(here, {}, program)];
    await ours.ok("init");
    await ours.ok("apply", "-auto-approve", "-var=v=one");
    expect(await theirs.ok("apply", "-auto-approve", "-var=v=two", "-no-color")).toMatch(/"one" -> "two"/);
    expect(await ours.ok("output", "-raw", "v")).toBe("two");
    await expectFreezeToStop(ours, theirs);

    for (const [holder, other] of [
      [ours, theirs],
      [theirs, ours],
    ]) {
      await holder.dieWithLock();
      const { text } = await other.run("plan");
      expect(text).toMatch(/Error acquiring the state lock.*Operation: OperationTypeApply/);
      expect((await ours.run("force-unlock", "-force", "1")).code).toBe(1);
      await other.ok("force-unlock", "-force", / ID: (\S+) Path/.exec(text)[1]);
    }

    await theirs.ok("workspace", "new", "first");
    await ours.ok("workspace", "new", "second");
    await ours.ok("apply", "-auto-approve");
    await ours.ok("workspace", "delete", "first");
    expect(await theirs.ok("workspace", "list")).toBe("  default\n* second\n\n");
    expect([...server.rows.keys()]).toEqual([digestRow, "states/app/second/terraform.tfstate-md5"]);
  });
});

describe("the lock", () => {
  it("goes to one of several runs that race, and others can release it by its ID", async () => {
    const lockings = [(await openStore()).locking, (await openStore()).locking, (await openStore()).locking];
    const attempts = await Promise.all(lockings.map((locking) => locking.tryLock(newLock())));
    const { id } = attempts.find(({ kind }) => kind === "locked");
    expect(attempts.filter(({ kind, holder }) => kind === "held" && holder.id === id)).toHaveLength(2);
    const other = lockings[attempts.findIndex(({ kind }) => kind === "held")];
    expect(await other.holder()).toMatchObject({ value: { id, path: lockRow } });
    expect(await other.unlock("wrong")).toMatchObject({ kind: "failed", holder: { id } });
    expect([await other.unlock(id), await other.holder()]).toEqual([{ kind: "unlocked" }, { kind: "done" }]);
  });

  it("stays if another run takes it during the release", async () => {
    const { locking } = await openStore();
    const { id } = await locking.tryLock(newLock());
    const theirs = { Info: '{"ID":"theirs"}' };
    server.intercept = (line) => void (line.startsWith("DeleteRow") && server.rows.set(lockRow, theirs));
    expect([(await locking.unlock(id)).kind, server.rows.get(lockRow)]).toEqual(["failed", theirs]);
  });

  it("fails if it is denied, and waits for a busy table", async () => {
    const { locking } = await openStore();
    failOnce(/^PutRow/, "deny");
    expect(await locking.tryLock(newLock())).toEqual({
      kind: "failed",
      message: expect.stringContaining("NoPermission"),
    });
    failOnce(/^PutRow/, tableError(403, "OTSNotEnoughCapacityUnit", "Remaining capacity unit is not enough."));
    expect(await locking.tryLock(newLock())).toMatchObject({ kind: "locked" });
  });

  it("does not exist without a table", async () => {
    const store = await openStore({ tablestore_table: null });
    expect([store.locking, await store.write(Buffer.from("one")), changes()]).toEqual([undefined, [], [`PUT ${key}`]]);
  });
});

describe("the state", () => {
  it("is locked, written and unlocked when the answers are lost", async () => {
    const ours = toolIn(checkout(), {});
    await ours.ok("init");
    const lost = failOnce(/^(PUT|PutRow|DeleteRow)/, "lose");
    await ours.ok("apply", "-auto-approve");
    expect([lost.size, [...server.rows]]).toEqual([5, [[digestRow, { Digest: md5(server.objects.get(key)) }]]]);
  });

  it("is not written again if another run has written meanwhile", async () => {
    const store = await openStore();
    failOnce(/^PUT/, "drop");
    const conflict = [{ severity: "error", summary: "State changed during the run", detail: "" }];
    expect(await store.write(Buffer.from("one"), { checkUnchanged: async () => conflict })).toEqual(conflict);
    expect([server.objects.size, server.rows.size]).toEqual([0, 0]);
  });

  it.each([/^DeleteRow/, /^PUT/, /^PutRow/])("never differs from its digest if %s is denied", async (denied) => {
    const store = await openStore();
    await store.write(Buffer.from("one"));
    failOnce(denied, "deny");
    const problems = await store.write(Buffer.from("two"));
    const stored = String(server.objects.get(key));
    expect(stored).toBe(problems.length > 0 ? "one" : "two");
    expect(server.rows.get(digestRow)?.Digest).toBeOneOf([undefined, md5(stored)]);
  });

  it.each([
    { object: "old", want: `set Digest to ${md5("old")}` },
    { object: "", want: "missing or empty" },
  ])("is refused if it is not what its digest says: $want", async ({ object, want }) => {
    const store = await openStore();
    server.objects.set(key, object);
    server.rows.set(digestRow, { Digest: md5("new") });
    // The wait for the digest is over once it has been read.
    const later = Date.now() + 11_000;
    server.intercept = (line) => void (line.startsWith("GetRow") && vi.spyOn(Date, "now").mockReturnValue(later));
    onTestFinished(() => vi.restoreAllMocks());
    expect((await store.read()).diagnostics).toMatchObject([{ summary: expect.stringContaining(want) }]);
  });

  it.each(["deny", [404, "<html>Not found</html>"]])("is not empty after the answer %s", async (fault) => {
    const store = await openStore();
    failOnce(/^GET/, fault);
    expect((await store.read()).diagnostics).toMatchObject([{ severity: "error" }]);
  });

  it("has the journal of a killed apply, which a plan recovers after force-unlock", async () => {
    const killer = `resource "terraform_data" "b" {
  input = terraform_data.a.id
  provisioner "local-exec" { command = "kill -9 $PPID" }
}`;
    const env = { LANDFORM_SNAPSHOT_INTERVAL: "0.2" };
    const [killed, next] = [landform, undefined].map((program) =>
      toolIn(checkout({}, { "b.tf": killer }), env, program),
    );
    await killed.ok("init");
    expect((await killed.run("apply", "-auto-approve")).code).toBeNull();
    expect([...server.objects.keys()]).toEqual([key]);
    await next.ok("init");
    await next.ok("force-unlock", "-force", /force-unlock (\S+)/.exec((await next.run("plan")).text)[1]);
    expect(await next.ok("plan", "-no-color")).toContain("- terraform_data.b (create)");
  });
});

it("lists the workspaces with its own key, over several pages", async () => {
  const backend = await openBackendIn(checkout());
  server.pageSize = 2;
  for (const name of ["b/terraform.tfstate", "a&b/terraform.tfstate", "c/other.tfstate", "d", "e/terraform.tfstate"])
    server.objects.set(`app/${name}`, "{}");
  expect((await backend.workspaces()).value).toEqual(["default", "a&b", "b", "e"]);
});

testSharedPrefix("oss", () => server);

describe("signing in", () => {
  const given = { access_key: "STS.given", secret_key: "given-secret", security_token: "given/token+=" };
  const noKeys = { access_key: null, secret_key: null, shared_credentials_file: "config.json" };
  const role = { assume_role_role_arn: "acs:ram::1:role/deploy" };
  const profiles = [
    { name: "keys", mode: "AK", access_key_id: "key-id", access_key_secret: "key-secret", sts_token: "stale" },
    {
      name: "token",
      mode: "StsToken",
      access_key_id: "STS.given",
      access_key_secret: "given-secret",
      sts_token: "given/token+=",
    },
    { name: "machine", mode: "EcsRamRole", ram_role_name: "role" },
  ];
  const files = { "config.json": JSON.stringify({ profiles }) };
  const signers = () => [...new Set(server.requests.map(({ signer }) => signer.replace(/-\d+$/, "")))];

  it.each([
    { what: "keys and no region", settings: { region: null }, want: ["key-id"] },
    { what: "a token", settings: given, want: ["STS.given"] },
    { what: "a token and a role", settings: { ...given, ...role }, want: ["STS.given", "STS.role"] },
    { what: "a profile with keys", settings: { ...noKeys, profile: "keys" }, want: ["key-id"] },
    { what: "a profile with a token", settings: { ...noKeys, profile: "token" }, want: ["STS.given"] },
  ])("works with $what", async ({ settings, want }) => {
    await toolIn(checkout(settings, files), {}).ok("init");
    expect(signers()).toEqual(want);
  });

  it("signs without a region once OSS has refused the one of the settings", async () => {
    const store = await openStore({ region: "ap-southeast-1", tablestore_table: null });
    expect(await store.write(Buffer.from("one"))).toEqual([]);
    expect(String((await store.read()).value)).toBe("one");
    const schemes = server.requests.map(({ headers }) => headers.authorization.split(" ")[0]);
    expect([schemes[0], ...schemes.slice(-2)]).toEqual(["OSS4-HMAC-SHA256", "OSS", "OSS"]);
  });

  it("keeps the session's name of a profile's role, whatever the provider's is", async () => {
    const keys = { access_key_id: "key-id", access_key_secret: "key-secret" };
    const own = { name: "role", mode: "RamRoleArn", ...keys, ram_role_arn: "arn", ram_session_name: "me" };
    const settings = { ...noKeys, profile: "role", shared_credentials_file: "config.json" };
    const here = checkout(settings, { "config.json": JSON.stringify({ profiles: [own] }) });
    await openBackendIn(here, { ALICLOUD_ASSUME_ROLE_SESSION_NAME: "provider" });
    expect(server.requests[0].parameters).toMatchObject({ RoleArn: "arn", RoleSessionName: "me" });
  });

  it.each([403, 502, "forwards"])("reaches Tablestore behind a proxy that fails or works: %s", async (behaviour) => {
    const proxied = [];
    const proxy = createServer((incoming, response) => {
      const { method, headers } = incoming;
      const { pathname } = new URL(incoming.url);
      proxied.push(pathname);
      if (behaviour !== "forwards") return void response.writeHead(behaviour).end("<html>No</html>");
      const relay = (answer) => answer.pipe(response.writeHead(answer.statusCode, answer.headers));
      incoming.pipe(request(server.url + pathname, { method, headers }, relay));
    });
    const env = { HTTP_PROXY: `http://127.0.0.1:${await listen(proxy)}`, NO_PROXY: "", no_proxy: "" };
    onTestFinished(() => proxy.close().closeAllConnections());
    // This address leads to the stand-in too, but is not exempt from proxies.
    const here = checkout({ tablestore_endpoint: server.url.replace("127.0.0.1", "0.0.0.0") });
    const { value: store } = await (await openBackendIn(here, env)).open("default");
    const { id } = await store.locking.tryLock(newLock());
    expect(server.rows.has(lockRow)).toBe(true);
    expect(await store.locking.unlock(id)).toEqual({ kind: "unlocked" });
    expect(proxied.includes("/DeleteRow")).toBe(behaviour === "forwards");
  });

  it("renews a role's key before it expires, also if STS loses an answer", async () => {
    const store = await openStore(role);
    const clock = vi.spyOn(Date, "now").mockReturnValue(Date.now() + 3_590_000);
    onTestFinished(() => clock.mockRestore());
    const before = server.keys.size;
    failOnce(/^AssumeRole/, "lose");
    expect((await store.read()).diagnostics).toEqual([]);
    expect(server.requests.at(-1).signer).toBe(`STS.role-${before + 1}`);
  });

  it.each([
    { settings: { bucket: "absent" }, want: "NoSuchBucket" },
    { settings: { tablestore_table: "absent" }, want: "OTSObjectNotExist" },
    { settings: { ...given, secret_key: "wrong-secret" }, want: "SignatureDoesNotMatch" },
    { settings: { ...given, ...role, secret_key: "wrong-secret" }, want: "cannot assume the role" },
    { settings: { ...noKeys, ecs_role_name: "role" }, want: '"ecs_role_name"' },
    { settings: { ...noKeys, profile: "machine" }, want: 'the mode "EcsRamRole"' },
    { settings: { ...noKeys, profile: "absent" }, want: 'no profile "absent"' },
  ])("reports $want in init, and not in validate", async ({ settings, want }) => {
    const ours = toolIn(checkout(settings, files), {});
    await ours.ok("validate");
    const { code, text } = await ours.run("init");
    expect([code, text]).toEqual([1, expect.stringContaining(want)]);
    expect(text).not.toMatch(/-secret|given(\/|%2F)token/);
  });
});

describe("other commands", () => {
  const reader = (workspace) => `data "terraform_remote_state" "r" {
  backend   = "oss"
  workspace = "${workspace}"
  config    = ${JSON.stringify(server.settings("app"))}
}
output "v" { value = data.terraform_remote_state.r.outputs.v }
`;

  it("migrate states in and out, and serve them to terraform_remote_state", async () => {
    const here = sandbox({ "main.tf": resources });
    const ours = toolIn(here, {});
    await ours.ok("workspace", "new", "prod");
    await ours.ok("apply", "-auto-approve", "-var=v=local");
    here.write({ "backend.tf": block() });
    await ours.ok("init", "-force-copy");
    const other = toolIn(sandbox({ "main.tf": reader("prod") }), {});
    expect(await other.ok("apply", "-auto-approve", "-no-color")).toContain('v = "local"');
    await ours.ok("apply", "-auto-approve", "-var=v=remote");
    here.write({ "backend.tf": "" });
    await ours.ok("init", "-force-copy");
    expect(await ours.ok("output", "-raw", "v")).toBe("remote");
  });

  it('migrate from prefix = "" only if no folder may be another root\'s', async () => {
    const here = sandbox({ "main.tf": resources, "backend.tf": block({ prefix: "" }) });
    const [ours, inProd] = [toolIn(here, {}), toolIn(here, { TF_WORKSPACE: "prod" })];
    await ours.ok("init");
    await ours.ok("apply", "-auto-approve", "-var=v=own");
    await inProd.ok("apply", "-auto-approve", "-var=v=doubtful");
    here.write({ "backend.tf": "" });
    const { code, text } = await ours.run("init", "-force-copy", "-no-color");
    expect([code, text.match(/root's prefix: [^.]*/g)]).toEqual([1, ['root\'s prefix: "prod"']]);
    expect(() => here.read("terraform.tfstate")).toThrow("ENOENT");
    server.objects.delete("prod/terraform.tfstate");
    server.intercept = (line) => (line.trim() === "LIST" ? "deny" : undefined);
    expect((await ours.run("init", "-force-copy")).code).toBe(1);
    server.intercept = undefined;
    await ours.ok("init", "-force-copy");
    expect(await ours.ok("output", "-raw", "v")).toBe("own");
  });

  it("order roots with -all, also with recovery = false", async () => {
    const here = sandbox({
      ".git/HEAD": "",
      "landform.hcl": "recovery = false\n",
      "a-reader/main.tf": server.block("reader") + reader("default"),
      "b-source/main.tf": block({ key: "./terraform.tfstate" }) + resources,
    });
    const ours = toolIn(here, {});
    await ours.ok("init", "-all");
    await ours.ok("apply", "-all", "-auto-approve");
    expect(await ours.ok("-chdir=a-reader", "output", "-raw", "v")).toBe("none");
    expect(changes().filter((line) => line.startsWith("PUT"))).toEqual([`PUT ${key}`, "PUT reader/terraform.tfstate"]);
  });

  it("only read in read-only mode, and need no rights on the table", async () => {
    const here = checkout();
    await toolIn(here, {}).ok("init");
    await toolIn(here, {}).ok("apply", "-auto-approve");
    server.requests.length = 0;
    server.intercept = (line) => (line.includes("Row") ? "deny" : undefined);
    const ours = toolIn(here, { LANDFORM_READ_ONLY: "1" });
    await ours.ok("plan", "-detailed-exitcode");
    await toolIn(here, { LANDFORM_READ_ONLY: "1", TF_WORKSPACE: "new" }).ok("plan");
    expect([(await ours.run("destroy", "-auto-approve")).code, changes()]).toEqual([1, []]);
  });

  it.skipIf(!haveTerraform)("compare plans without a change (needs terraform)", async () => {
    const here = checkout();
    await toolIn(here, {}, "terraform").ok("init");
    await toolIn(here, {}, "terraform").ok("apply", "-auto-approve");
    server.requests.length = 0;
    expect([await toolIn(here, {}).ok("compare", "-no-color"), changes()]).toEqual([
      expect.stringMatching(/^same /m),
      [],
    ]);
  });
});
