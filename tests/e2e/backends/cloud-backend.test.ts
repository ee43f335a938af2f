// @module-tag long
import process from "node:process";
import { dialects } from "@landform/dialect";
import { initProject, planProject, StateSession } from "@landform/project";
import { open, openAll } from "landform";
import { afterEach, assert, beforeEach, describe, expect, it, vi } from "vitest";
import { runInProcess } from "../../run-tofu.js";
import { describeLockContract } from "../../support/lock-contract.js";
import { certificate } from "../../support/provider-registry.js";
import { haveTerraform, type Sandbox, sandbox } from "../../support/sandbox.js";
import { openBackendIn } from "../../support/store-contract.js";
import { noAnswer, refusal, signature, TfeServer, token } from "../../support/tfe-server.js";

const startDirectory = process.cwd();
let server: TfeServer;
let here: Sandbox;
let env: Record<string, string>;

beforeEach(async ({ onTestFinished }) => {
  server = await new TfeServer().start();
  here = sandbox({ "cli.tfrc": `credentials "${server.host}" {\n  token = "${token}"\n}\n` }, onTestFinished);
  const { directory } = here;
  env = { HOME: directory, SSL_CERT_FILE: certificate, SSL_CERT_DIR: directory, TF_CLI_CONFIG_FILE: "cli.tfrc" };
  process.chdir(directory);
});
afterEach(() => {
  vi.useRealTimers();
  process.chdir(startDirectory);
  server.close();
});

const apply = "apply -auto-approve";
const resources = 'resource "terraform_data" "a" {}\noutput "o" { value = "in ${terraform.workspace}" }\n';
const place = () => `hostname = "${server.host}"\norganization = "acme"`;
const configure = (settings: string) => here.write({ "main.tf": `terraform {\n${settings}\n}\n${resources}` });
const cloud = (workspaces = 'name = "app"') => configure(`cloud {\n${place()}\nworkspaces {\n${workspaces}\n}\n}`);
const remote = (workspaces: string) => configure(`backend "remote" {\n${place()}\nworkspaces {\n${workspaces}\n}\n}`);
const storedOutputs = () =>
  Object.fromEntries(
    [...server.workspaces.keys()].map((name) => [name, /in \w+/.exec(server.current(name)?.state ?? "")?.[0]]),
  );

describeLockContract({
  prepare() {
    cloud();
    return () => openBackendIn(here, env);
  },
  workspace: "app",
  hasFixedId: true,
});

async function run(command: string, wantedCode: number, answers: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await runInProcess(["terraform", ...command.split(" ")], env, [], answers);
  const output = `${stdout}${stderr}`.replaceAll(/\s+/g, " ").trim();
  expect(code, output).toBe(wantedCode);
  return output;
}
const succeeds = (command: string, ...answers: readonly string[]) => run(command, 0, answers);
const fails = (command: string, ...answers: readonly string[]) => run(command, 1, answers);

async function terraform(command: string, wantedCode = 0): Promise<string> {
  const { code, stdout, stderr } = await here.run(command.split(" "), { program: "terraform", env });
  expect(code, stderr).toBe(wantedCode);
  return stdout + stderr;
}

async function initialized(settings: Parameters<TfeServer["add"]>[1] = {}) {
  const workspace = server.add("app", settings);
  cloud();
  await succeeds("init");
  return workspace;
}

async function librarySession(signal = new AbortController().signal) {
  configure(`cloud {\n${place()}\ntoken = "${token}"\nworkspaces { name = "app" }\n}`);
  const { value: project } = await initProject({ dialect: dialects.terraform, env, workspace: "app" });
  const { value: session } = await StateSession.open(project, { lock: { operation: "test", timeoutMs: 0 }, signal });
  assert(session);
  return { project, session };
}

describe.skipIf(!haveTerraform)("taking turns with Terraform (needs terraform)", { timeout: 120_000 }, () => {
  it.each([
    { block: cloud, workspaces: 'tags = { team = "x" }' },
    { block: remote, workspaces: 'prefix = "a"' },
  ])("shares the directory, plans and states with $workspaces", async ({ block, workspaces }) => {
    const { versions } = server.add("app", { tags: { team: "x" } });
    server.add("other", { tags: { team: "y" } });
    block(workspaces);
    await terraform("init");
    const record = JSON.parse(here.read(".terraform/terraform.tfstate"));
    here.write({ ".terraform/terraform.tfstate": "", ".terraform/environment": "" });
    await succeeds("-dialect=terraform-1.11.4 init");
    expect(JSON.parse(here.read(".terraform/terraform.tfstate"))).toEqual(record);
    // Without a pin, the record leaves out the unset arguments that earlier releases lack.
    here.write({ ".terraform/terraform.tfstate": "", ".terraform/environment": "" });
    await succeeds("init");
    await succeeds("plan -out=ours");
    await terraform("apply ours");
    await terraform("plan -replace=terraform_data.a -out=theirs");
    await succeeds("apply theirs");
    await terraform("plan -detailed-exitcode");
    const [theirs, ours] = versions.map(({ attributes: { md5: _, ...attributes }, json }) => ({
      ...attributes,
      json: json?.replace(/"id":".*?"/, ""),
    }));
    expect(ours).toEqual({ ...theirs, serial: 2 });
  });

  it("shares locks", async () => {
    await initialized();
    await librarySession();
    expect(await terraform("plan", 1)).toContain("workspace already locked");
    await terraform("force-unlock -force acme/app");
    await succeeds("plan");
  });
});

describe("a fresh clone", () => {
  const local = { executionMode: "local", tags: { team: "x" } };

  it.each([
    { block: cloud, workspaces: 'name = "app"', want: "in app" },
    { block: cloud, workspaces: 'tags = { team = "x" }', want: "in app" },
    { block: remote, workspaces: 'prefix = "a"', want: "in pp" },
    { block: remote, workspaces: 'name = "app"', want: "in default" },
  ])("is initialized and applied by -all with $workspaces", async ({ block, workspaces, want }) => {
    server.add("app", local);
    block(workspaces);
    await succeeds("init -all");
    await succeeds("apply -all -auto-approve");
    expect(storedOutputs()).toEqual({ app: want });
  });

  it("follows a new name in the block, but never leaves a selected workspace for another with the same tags", async () => {
    server.add("app", local);
    cloud('name = "old"');
    await succeeds("init -all");
    cloud();
    await succeeds("init -all");
    expect(here.read(".terraform/environment")).toBe("app");
    here.write({ ".terraform/environment": "new" });
    cloud('tags = { team = "x" }');
    await succeeds("init -all");
    expect(here.read(".terraform/environment")).toBe("new");
  });

  it.each([open, openAll])("is initialized and applied by the library's %o", async (opening) => {
    server.add("app", local);
    cloud();
    const opened = await opening({ directory: here.directory, dialect: "terraform", env });
    await opened.apply(await opened.plan());
    expect(storedOutputs()).toEqual({ app: "in app" });
  });
});

describe("settings", () => {
  it.each([
    { block: cloud, workspaces: "", want: "No workspace is selected" },
    { block: cloud, workspaces: 'name = "a"\ntags = ["a"]', want: 'sets both "tags" and "name"' },
    { block: cloud, workspaces: 'tags = "a"', want: "tags must be a set or object, not string" },
    { block: cloud, workspaces: "tags = [null]", want: "tag elements must be strings" },
    { block: cloud, workspaces: 'prefix = "a"', want: "Unsupported argument" },
    { block: cloud, workspaces: 'name = "a"', selected: "b", want: "conflicts with TF_WORKSPACE" },
    { block: cloud, workspaces: "", selected: "typo", want: 'failed to find workspace "typo" in organization' },
    { block: cloud, workspaces: 'tags = ["a"]', selected: "app", want: "with the tags specified" },
    { block: remote, workspaces: "", want: 'Either workspace "name" or "prefix" is required' },
    { block: remote, workspaces: 'prefix = "pp"', want: "No existing workspaces" },
  ])("reports: $want", async ({ block, workspaces, selected = "", want }) => {
    server.add("app");
    env.TF_WORKSPACE = selected;
    block(workspaces);
    expect(await fails("init")).toContain(want);
    expect(server.requests.filter((request) => !request.startsWith("GET"))).toEqual([]);
  });

  it("come from the environment", async () => {
    env = { ...env, TF_CLOUD_HOSTNAME: server.host, TF_CLOUD_ORGANIZATION: "acme", TF_CLOUD_PROJECT: "web" };
    configure('cloud {\nworkspaces { name = "app" }\n}');
    await succeeds("init");
    expect(server.workspaces.get("app")).toMatchObject({ project: "prj-web", terraformVersion: "1.11.4" });
  });

  it("come from a -backend-config file with a block", async () => {
    remote('prefix = "replaced"');
    here.write({ "backend.hcl": 'workspaces { name = "app" }\n' });
    await succeeds("init -backend-config=backend.hcl");
    await succeeds(apply);
    expect(storedOutputs()).toEqual({ app: "in default" });
  });
});

describe("workspaces", () => {
  it.each(['["t"]', '{ t = "v" }'])("are created, tagged, listed and deleted with tags = %s", async (tags) => {
    server.add("untagged");
    server.add("other");
    cloud(`tags = ${tags}`);
    await succeeds("init", "one");
    await succeeds("workspace new untagged");
    await succeeds("workspace new two");
    expect(await succeeds("workspace list")).toBe("one * two untagged");
    await succeeds("workspace delete one");
    expect(server.requests.at(-1)).toBe("POST /organizations/acme/workspaces/one/actions/safe-delete");
    here.write({ ".terraform/environment": "one" });
    await fails("init -input=false");
    await succeeds("init", "2");
    expect(await succeeds("workspace list")).toBe("two * untagged");
  });

  it("with remote execution run locally only when forced", async () => {
    await initialized({ executionMode: "agent" });
    env.TF_FORCE_LOCAL_BACKEND = "1";
    await succeeds(apply);
    await succeeds("plan -destroy -out=saved");
    env.TF_FORCE_LOCAL_BACKEND = "";
    for (const command of ["apply saved", "why terraform_data.a"])
      expect(await fails(command)).toContain("TF_FORCE_LOCAL_BACKEND=1");
    here.write({ "variables.tf": 'variable "on_server" {}' });
    expect(await fails("why terraform_data.a")).toMatch(/^Error: Remote execution is not supported/);
    await succeeds("state rm terraform_data.a");
    const { project, session } = await librarySession();
    const { diagnostics } = await planProject(project, session, { variables: new Map() });
    expect(diagnostics).toMatchObject([{ summary: "Remote execution is not supported" }]);
  });

  it("with remote execution are edited only by a compatible version", async () => {
    const workspace = await initialized();
    await succeeds(apply);
    workspace.executionMode = "remote";
    for (const [version, code] of Object.entries({ "1.11.0": 0, "~> 1.9": 0, "1.12.0": 1, "1.5.7": 1, odd: 1 })) {
      workspace.terraformVersion = version;
      await run("taint terraform_data.a", code, []);
    }
    expect(await succeeds("untaint -ignore-remote-version terraform_data.a")).toContain("Warning: Incompatible");
  });

  it("are read, but not created, by terraform_remote_state", async () => {
    const workspace = await initialized();
    await succeeds(apply);
    workspace.executionMode = "remote";
    here.write({
      ".terraform/terraform.tfstate": "",
      "main.tf": `variable "name" {}
        data "terraform_remote_state" "s" {
          backend = "remote"
          config  = {\n${place()}\nworkspaces = { name = var.name }\n}
        }
        output "read" { value = data.terraform_remote_state.s.outputs.o }`,
    });
    expect(await succeeds("plan -var=name=app")).toContain('read = "in app"');
    expect(await fails("plan -var=name=typo")).toContain("Workspace typo does not exist");
  });
});

describe("state versions", () => {
  it("are sent inline to a server without upload URLs", async () => {
    server.hasUploadUrls = false;
    await initialized();
    await succeeds(apply);
    expect(server.current("app")?.json).toContain("in app");
  });

  it("are forced only by state push -force", async () => {
    const { versions } = await initialized();
    await succeeds(apply);
    here.write({ other: (await succeeds("state pull")).replace('"lineage": "', '"lineage": "other') });
    await fails("state push other");
    await succeeds("state push -force other");
    expect(versions.map(({ attributes }) => attributes.force)).toEqual([false, true]);
  });

  it("are distinct from the files that -state and -state-out name", async () => {
    await initialized();
    await succeeds(apply);
    here.write({ copy: await succeeds("state pull") });
    await succeeds("state rm -state=copy terraform_data.a");
    await succeeds("state mv -state-out=copy terraform_data.a terraform_data.b");
    expect(JSON.parse(here.read("copy")).resources).toMatchObject([{ name: "b" }]);
    expect(await succeeds("state list")).toBe("");
  });

  it("reveal nothing when the state is encrypted", async () => {
    env.LANDFORM_DIALECT = "tofu";
    env.TF_ENCRYPTION = `key_provider "pbkdf2" "k" {\npassphrase = "correct horse battery"\niterations = 200000\n}
      method "aes_gcm" "m" { keys = key_provider.pbkdf2.k }
      state { method = method.aes_gcm.m }`;
    await initialized();
    await succeeds(apply);
    expect(server.current("app")).toMatchObject({ json: undefined, attributes: { "json-state-outputs": btoa("{}") } });
  });

  it.each([
    { interval: "", savesAfterAMinute: 0 },
    { interval: "60", savesAfterAMinute: 1 },
  ])("follow the snapshot interval $interval until an interrupt", async ({ interval, savesAfterAMinute }) => {
    server.headers["X-Terraform-Snapshot-Interval"] = interval;
    const interrupt = new AbortController();
    const { session } = await librarySession(interrupt.signal);
    const snapshot = vi.fn(() => session.manager.state);
    vi.useFakeTimers({ toFake: ["setTimeout"] });
    session.checkpoint(snapshot);
    vi.advanceTimersByTime(30_000);
    expect(snapshot).toHaveBeenCalledTimes(0);
    vi.advanceTimersByTime(30_000);
    vi.useRealTimers();
    expect(snapshot).toHaveBeenCalledTimes(savesAfterAMinute);
    interrupt.abort();
    await session.close();
    expect(server.current("app")).toBeDefined();
  });

  it.each([
    { interval: "", versions: 1 },
    { interval: "60", versions: 2 },
  ])("number $versions in an apply if the server asks for the interval $interval", async ({ interval, versions }) => {
    server.headers["X-Terraform-Snapshot-Interval"] = interval;
    await initialized();
    here.write({ "more.tf": 'resource "terraform_data" "b" {\ncount = 60\ninput = terraform_data.a.id\n}' });
    let uploads = 0;
    server.intercept = (request, handle) => {
      uploads += Number(/^PUT.*state$/.test(request));
      return handle();
    };
    await succeeds(apply);
    expect(uploads).toBe(versions);
  });
});

describe("faults", () => {
  /** The first snapshot announces the changes, and none starts without it. */
  function refuseUploadsAfterFirst(fault: ReturnType<typeof refusal>): void {
    let uploads = 0;
    server.headers["X-Terraform-Snapshot-Interval"] = "1";
    server.intercept = (request, handle) => (/^PUT.*state$/.test(request) && uploads++ > 0 ? fault : handle());
  }

  it("recovers a journal only into the backend that it was written for", async () => {
    const planIn = async (name: string) => {
      remote(`name = "${name}"`);
      await succeeds("init -reconfigure");
      return succeeds("plan -out=saved");
    };
    await planIn("dev");
    refuseUploadsAfterFirst(refusal(403, "no"));
    await fails("apply saved");
    server.intercept = (_, handle) => handle();
    await succeeds("force-unlock -force acme/dev");
    expect(await planIn("prod")).toContain("interrupted apply used another backend configuration");
    expect(server.current("prod")).toBeUndefined();
    await planIn("dev");
    expect(await succeeds("state list")).toBe("terraform_data.a");
  });

  it("retries a busy server, a held lock and an early unlock", async () => {
    const workspace = await initialized();
    const faults = new Map([
      ["entitlement-set", refusal(429, "slow down")],
      ["lock", refusal(409, "conflict")],
      ["state", refusal(503, "unavailable")],
      ["json", refusal(400, "bad request")],
      ["unlock", refusal(400, "bad request", "The latest state version is still pending")],
    ]);
    server.intercept = (request, handle) => {
      const name = request.split("/").at(-1) ?? "";
      const reply = faults.get(name) ?? handle();
      faults.delete(name);
      return reply;
    };
    expect(await succeeds(`${apply} -lock-timeout=1m`)).toContain("Warning: Failed to upload the JSON state");
    expect([faults.size, workspace.isLocked, storedOutputs()]).toEqual([0, false, { app: "in app" }]);
  });

  it.each([refusal(500, "down"), refusal(403, `bad token ${token}`), refusal(302, "log in")])(
    "keeps the state and the lock, and shows no secret, when an upload gets $status",
    async (fault) => {
      await initialized();
      env = { ...env, TF_LOG: "trace", TF_LOG_PATH: "log", LANDFORM_BACKEND_TIMEOUT: fault.status === 500 ? "5" : "" };
      Object.assign(server.headers, { "Retry-After": "0", Location: "/api/v2/ping" });
      refuseUploadsAfterFirst(fault);
      const output = await fails(apply);
      expect(output).toContain('Run "force-unlock acme/app"');
      expect(output + here.read("log")).not.toMatch(new RegExp(`${token}|${signature}`));
      server.intercept = (_, handle) => handle();
      expect(await fails("plan")).toContain('workspace already locked (lock ID: "acme/app")');
      await fails("force-unlock -force acme/other");
      await succeeds("force-unlock -force acme/app");
      await succeeds("state push errored.tfstate");
      await succeeds("plan -detailed-exitcode");
    },
  );

  it("releases the lock after an edit that cannot be uploaded", async () => {
    await initialized();
    await succeeds(apply);
    const [address] = (await succeeds("state list")).split("\n");
    server.intercept = (request, handle) => (/^PUT.*state$/.test(request) ? refusal(403, "no") : handle());
    expect(await fails(`state rm ${address}`)).not.toMatch(/force-unlock|errored\.tfstate/);
    server.intercept = (_, handle) => handle();
    await succeeds(`state rm ${address}`);
  });

  it("keeps the lock when an upload gets no answer", async () => {
    await initialized();
    env = { ...env, LANDFORM_BACKEND_TIMEOUT: "3" };
    server.intercept = (request, handle) => (/^PUT.*state$/.test(request) ? noAnswer : handle());
    expect(await fails(apply)).toContain('Run "force-unlock acme/app"');
  });

  it.each([
    { path: "current-state-version", reply: refusal(404, "not found"), want: "the token may not read it" },
    { path: "current-state-version", reply: { status: 200, body: "<html>" }, want: "malformed" },
    { path: "state", reply: refusal(404, "not found"), want: "error downloading state" },
  ])("does not take an unreadable state for an empty one: $want", async ({ path, reply, want }) => {
    await initialized();
    await succeeds(apply);
    server.intercept = (request, handle) => (request.endsWith(path) ? reply : handle());
    expect(await fails("plan")).toContain(want);
  });
});

describe("migration", () => {
  async function applyInTwoWorkspaces() {
    for (const command of [apply, "workspace new x", apply]) await succeeds(command);
  }

  it("moves a local state in, and out again", async () => {
    configure("");
    await succeeds(apply);
    cloud();
    expect(await fails("init -force-copy")).toContain("Invalid command-line option");
    await fails("init -input=false");
    await succeeds("init", "yes");
    expect([storedOutputs(), here.read("terraform.tfstate")]).toEqual([{ app: "in default" }, ""]);
    configure("");
    await fails("init");
    await succeeds("init -migrate-state", "yes");
    expect(await succeeds("output")).toBe('o = "in default"');
  });

  it("renames several workspaces", async () => {
    configure("");
    await applyInTwoWorkspaces();
    cloud('tags = ["t"]');
    expect(await fails("init", "x")).toContain("the same name");
    await succeeds("init", "main", "1", "app-*");
    expect(storedOutputs()).toEqual({ "app-main": "in default", "app-x": "in x" });
    expect(await succeeds("workspace show")).toBe("app-x");
  });

  it("keeps local states that have no destination, and asks before it overwrites", async () => {
    await initialized();
    await succeeds(apply);
    here.write({ ".terraform/terraform.tfstate": "", ".terraform/environment": "" });
    configure("");
    await applyInTwoWorkspaces();
    cloud();
    await fails("init", "yes");
    expect(storedOutputs()).toEqual({ app: "in app" });
    await succeeds("init", "yes", "yes");
    expect(storedOutputs()).toEqual({ app: "in x" });
    expect(here.read("terraform.tfstate")).toContain("in default");
  });

  it("to the remote backend neither merges workspaces nor empties those that it leaves behind", async () => {
    configure("");
    await applyInTwoWorkspaces();
    remote('prefix = "p-"');
    expect(await fails("init", "p-x")).toContain("the same name");
    remote('name = "app"');
    await succeeds("init -force-copy");
    expect(storedOutputs()).toEqual({ app: "in x" });
    expect(here.read("terraform.tfstate")).toContain("in default");
  });

  it("turns a prefix into tags, and copies nothing when the cloud block changes", async () => {
    server.add("p-a");
    remote('prefix = "p-"');
    await succeeds("init");
    await applyInTwoWorkspaces();
    cloud('tags = ["t"]');
    await succeeds("init", "yes");
    expect(await succeeds("workspace list")).toBe("p-a * p-x");
    cloud();
    await succeeds("init");
    expect(storedOutputs()).toStrictEqual({ "p-a": "in a", "p-x": "in x", app: undefined });
  });
});
