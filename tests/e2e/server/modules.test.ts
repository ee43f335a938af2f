// @module-tag long
import { execFileSync, spawnSync } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { readFileSync } from "node:fs";
import { jwtVerify } from "jose";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { serve } from "../../support/forges/stand-in.js";
import { archiveOf, resource, until, useRunServer } from "../../support/run-server.js";
import { haveTerraform, haveTofu, landform, sandbox } from "../../support/sandbox.js";
import { type Gitea, type GiteaRepository, haveGitea, startGitea } from "../../support/servers/gitea.mjs";
import { havePostgres } from "../../support/servers/postgres.mjs";
import { sshd, startSshServer } from "../../support/servers/ssh.mjs";

const release = (number: string) => ({
  "README.md": `# Network ${number}\n\n<script>alert(1)</script>`,
  "main.tf": `variable "size" {\n  description = "How <many>."\n  default = 1\n}\noutput "release" { value = "${number}" }`,
  "modules/dns/main.tf": `output "release" { value = "dns ${number}" }`,
});

const call = (name: string, source: string, version?: string) => `module "${name}" {
  source = "${source}"
  ${version === undefined ? "" : `version = "${version}"`}
}
output "${name}" { value = module.${name}.release }
`;

const git = (directory: string, ...argv: string[]) =>
  execFileSync("git", ["-c", "user.name=Test", "-c", "user.email=test@example.test", ...argv], {
    cwd: directory,
    stdio: "pipe",
  });

const haveNssWrapper = spawnSync("sh", ["-c", "ls /usr/lib/*/libnss_wrapper.so"]).status === 0;

describe.skipIf(!havePostgres || !haveGitea)("private modules (needs PostgreSQL and Gitea)", () => {
  const server = useRunServer("-confine=auto");
  const modules = "/organizations/default/registry-modules";
  const network = `${modules}/private/default/network/aws`;
  let gitea: Gitea;
  let repository: GiteaRepository;
  let account: object;
  let host = "";

  const versions = async (route = network) =>
    (await server.api("GET", route)).attributes["version-statuses"].map(
      ({ version, status }) => `${version} ${status}`,
    );
  const refusal = (method: string, route: string, attributes: object) =>
    server.api(method, route, resource(attributes)).catch(String);

  beforeAll(async () => {
    host = server.env.TF_CLOUD_HOSTNAME;
    vi.stubEnv("SSL_CERT_FILE", server.env.SSL_CERT_FILE);
    gitea = await startGitea().finally(() => vi.unstubAllEnvs());
    repository = await gitea.createRepository(gitea.admin, "terraform-aws-network");
    for (const number of ["1.0.0", "1.1.0"])
      await repository.tag(`v${number}`, await repository.commit("main", release(number)));
    const settings = { "service-provider": "gitea", "http-url": gitea.url, "oauth-token-string": gitea.admin.token };
    const listed = { "readable-repositories": ["*/terraform-*"] };
    const connection = await server.api(
      "POST",
      "/organizations/default/oauth-clients",
      resource({ ...settings, ...listed }),
    );
    account = { "oauth-token-id": connection.relationships["oauth-tokens"].data[0].id };
    await server.api(
      "POST",
      "/registry-modules",
      resource({ "vcs-repo": { ...account, identifier: repository.fullName } }),
    );
    await until(async () => (await versions()).length === 2);
  });
  afterAll(() => gitea?.close());

  it("publishes a new tag, and keeps a deleted version away", async () => {
    await until(async () => (await gitea.admin.api("GET", `${repository.route}/hooks`)).length === 1);
    await server.api("DELETE", `${network}/1.0.0`);
    await repository.tag("v2.0.0", await repository.commit("main", release("2.0.0")));
    await until(async () => (await versions()).includes("2.0.0 ok"));
    expect(await versions()).toEqual(["2.0.0 ok", "1.1.0 ok"]);
  });

  for (const [name, program, isInstalled] of [
    ["terraform", "terraform", haveTerraform],
    ["tofu", "tofu", haveTofu],
    ["landform", landform, true],
  ] as const)
    it.skipIf(!isInstalled)(`is the registry of ${name} (needs ${name})`, async () => {
      const source = `${host}/default/network/aws`;
      const box = sandbox({ "main.tf": call("a", source, "~> 1.0") + call("b", `${source}//modules/dns`, "2.0.0") });
      const { code, stdout, stderr } = await box.run(["get", "-no-color"], { program, env: server.env });
      expect([code, stderr]).toEqual([0, ""]);
      expect(stdout).toContain(`Downloading ${source} 1.1.0 for a`);
      expect(box.read(".terraform/modules/b/modules/dns/main.tf")).toContain("dns 2.0.0");
    });

  it("publishes a directory under a prefix of tags, and takes uploads", async () => {
    await repository.tag("dns/v0.1.0", "main");
    const source = {
      ...account,
      identifier: repository.fullName,
      "tag-prefix": "dns/",
      "source-directory": "modules/dns",
    };
    await server.api("POST", `${modules}/vcs`, resource({ name: "dns", provider: "aws", "vcs-repo": source }));
    expect(await versions(`${modules}/private/default/dns/aws`)).toEqual(["0.1.0 ok"]);
    await server.api("POST", modules, resource({ name: "sent", provider: "aws" }));
    await server.uploadModule("default/sent/aws", "v3.0.0", release("3.0.0"));
    await server.api("POST", modules, resource({ name: "later", provider: "aws", "no-code": true }));
    const connected = await server.api(
      "PATCH",
      `${modules}/private/default/later/aws`,
      resource({ "vcs-repo": source }),
    );
    expect(connected.attributes).toMatchObject({ "no-code": true, "version-statuses": [{ version: "0.1.0" }] });
    const add = (version: string) => refusal("POST", "/registry-modules/default/sent/aws/versions", { version });
    expect(await add("3.0.0")).toContain("already has the version 3.0.0");
    expect(await add("3.0")).toContain("Use a semantic version");
    expect(await refusal("POST", modules, { name: "SENT", provider: "aws" })).toMatch(
      /already has the module \W+sent\/aws/,
    );
    expect(
      await refusal("POST", modules, { "vcs-repo": { ...account, identifier: "root/terraform-aws-none" } }),
    ).toContain("status 404");
  });

  it("shows a version's README, inputs and outputs as text", async () => {
    const headers = { Cookie: await server.signIn(server.token) };
    const { text } = await server.send("GET", "/app/default/@modules/network/aws?version=1.1.0", { headers });
    for (const part of ["<h1>Network 1.1.0</h1>", "&lt;script&gt;alert", "How &lt;many&gt;.", "<code>release</code>"])
      expect(text).toContain(part);
  });

  it("gives the run of a tag its submodules, and the modules of the registry and the forge", async () => {
    const main = [
      call("registry", `${host}/default/dns/aws`),
      call("forge", `git::${gitea.url}/${repository.fullName}.git?ref=v1.1.0`),
      call("submodule", "./vendor/network"),
      'resource "terraform_data" "a" {\n provisioner "local-exec" { command = "env; cat ~/.gitconfig; ssh -V" }\n}',
    ].join("");
    const live = await gitea.createRepository(gitea.admin, "live");
    const link = { ...account, identifier: live.fullName, "ingress-submodules": true, "tags-regex": "^release-" };
    const workspace = await server.workspace({ "auto-apply": true, "vcs-repo": link });
    await until(async () => (await gitea.admin.api("GET", `${live.route}/hooks`)).length === 1);

    const box = sandbox({
      "main.tf": main,
      ".gitmodules": '[submodule "a"]\npath = vendor/network\nurl = ../terraform-aws-network.git\n',
    });
    git(box.directory, "init");
    git(box.directory, "add", ".");
    git(
      box.directory,
      "update-index",
      "--add",
      "--cacheinfo",
      `160000,${await repository.head("main")},vendor/network`,
    );
    git(box.directory, "commit", "-m", "Release");
    git(box.directory, "push", live.cloneUrl(), "HEAD:refs/tags/release-1", "HEAD:refs/tags/other");

    const [{ id }] = await until(async () => {
      const runs = await server.api("GET", `/workspaces/${workspace.id}/runs`);
      return runs.length > 0 && runs;
    });
    expect(await server.settled(id), await server.log(id, "plan")).toMatchObject({
      status: "applied",
      message: "release-1: Release",
    });
    expect((await server.state(workspace)).outputs).toMatchObject({
      registry: { value: "dns 2.0.0" },
      forge: { value: "1.1.0" },
      submodule: { value: "2.0.0" },
    });
    const log = await server.log(id, "apply");
    expect(log).toContain("TFC_CONFIGURATION_VERSION_GIT_TAG=release-1");
    expect(log).not.toMatch(new RegExp(`${gitea.admin.token}|insteadOf`));
  });

  it.skipIf(!sshd)("fetches over SSH only from a host whose key is listed (needs sshd)", async () => {
    const ssh = await startSshServer();
    onTestFinished(ssh.stop);
    const box = sandbox(release("4.0.0"));
    for (const argv of [["init"], ["add", "."], ["commit", "-m", "Release"]]) git(box.directory, ...argv);
    const source = `git::ssh://${ssh.user}@127.0.0.1:${ssh.port}${box.directory}`;
    const create = async (type: string, attributes: object) =>
      (await server.api("POST", `/organizations/default/${type}`, resource(attributes))).id;
    const list = (key: string) => create("known-hosts", { value: `[127.0.0.1]:${ssh.port} ${key}` });
    const privateKey = readFileSync(ssh.key("known"), "utf8");
    const [workspace, keyless] = [await server.workspace(), await server.workspace()];
    const id = await create("ssh-keys", { name: "strict", value: privateKey });
    await server.api("PATCH", `/workspaces/${workspace.id}/relationships/ssh-key`, resource({ id }));
    const refusal = async () => {
      const run = await server.startRun(workspace, call("a", source));
      expect(await server.settled(run)).toMatchObject({ status: "errored" });
      return server.log(run, "plan");
    };

    expect(await refusal()).toContain(`ssh-keyscan -p ${ssh.port} 127.0.0.1\n`);
    await expect(create("known-hosts", { value: privateKey })).rejects.toThrow("Line 1 is not a host key");
    const other = await list(readFileSync(ssh.key("stranger.pub"), "utf8"));
    expect(await refusal()).toContain("host key is not the listed one");
    await server.api("DELETE", `/known-hosts/${other}`);

    await list(ssh.hostKey);
    await server.apply(keyless, call("a", `${source}?sshkey=${encodeURIComponent(btoa(privateKey))}`));
    expect((await server.state(keyless)).outputs.a.value).toBe("4.0.0");
  });

  it.skipIf(!sshd)("fetches a module over SSH on a worker of a pool (needs sshd)", async () => {
    const ssh = await startSshServer();
    onTestFinished(ssh.stop);
    const box = sandbox(release("4.0.0"));
    for (const argv of [["init"], ["add", "."], ["commit", "-m", "Release"]]) git(box.directory, ...argv);
    const main = call("a", `git::ssh://${ssh.user}@127.0.0.1:${ssh.port}${box.directory}`);
    const create = async (type: string, attributes: object) =>
      (await server.api("POST", `/organizations/default/${type}`, resource(attributes))).id;
    const key = await create("ssh-keys", { name: "modules", value: readFileSync(ssh.key("known"), "utf8").trim() });
    await create("known-hosts", { value: `[127.0.0.1]:${ssh.port} ${ssh.hostKey}` });
    const pool = await create("agent-pools", { name: "office", "organization-scoped": false });
    const workspace = await server.workspace({ "execution-mode": "agent", "agent-pool-id": pool });
    await server.api("PATCH", `/workspaces/${workspace.id}/relationships/ssh-key`, resource({ id: key }));
    await expect(server.apply(workspace, main)).rejects.toThrow(`office does not allow ${workspace.name}`);

    const relationships = { "allowed-workspaces": { data: [{ id: workspace.id }] } };
    await server.api("PATCH", `/agent-pools/${pool}`, { data: { relationships } });
    const untilWaiting = (id: string) => until(async () => (await server.log(id, "plan")).includes("None is running"));
    const canceled = await server.startRun(workspace, main);
    await untilWaiting(canceled);
    await server.api("POST", `/runs/${canceled}/actions/cancel`);
    const id = await server.startRun(workspace, main, { "auto-apply": true });
    await untilWaiting(id);

    // As root, this is a user ID without an account, and without confinement.
    const worker = await server.startWorker(
      "-pool=default/office",
      ...(process.getuid?.() === 0 && haveNssWrapper ? ["-run-as=50000-59999"] : []),
    );
    onTestFinished(() => void worker.kill());
    expect((await server.settled(id)).status, await server.log(id, "plan")).toBe("applied");
    expect((await server.state(workspace)).outputs.a.value).toBe("4.0.0");
    await expect(server.api("DELETE", `/agent-pools/${pool}`)).rejects.toThrow(`${workspace.name} still uses office`);
  });

  it("passes the pool of an organization or a project on to its workspaces", async () => {
    await server.api("POST", "/organizations", resource({ name: "pooled" }));
    const newPool = async (name: string) =>
      (await server.api("POST", "/organizations/pooled/agent-pools", resource({ name }))).id;
    const [first, second, { id }] = [await newPool("a"), await newPool("b"), await server.workspace({}, "pooled")];
    const read = () => server.api("GET", `/workspaces/${id}`);
    const poolOf = async () => (await read()).relationships["agent-pool"].data?.id;
    const project = `/projects/${(await read()).relationships.project.data.id}`;
    await server.api(
      "PATCH",
      "/organizations/pooled",
      resource({ "default-execution-mode": "agent" }, { "default-agent-pool": first }),
    );
    expect(await poolOf()).toBe(first);
    await server.api(
      "PATCH",
      project,
      resource({ "default-execution-mode": "agent", "default-agent-pool-id": second }),
    );
    expect(await poolOf()).toBe(second);
    await server.api("PATCH", `/workspaces/${id}`, resource({ "execution-mode": "remote", "agent-pool-id": "" }));
    expect(await poolOf()).toBeUndefined();
    expect(await refusal("POST", "/organizations/default/workspaces", { name: "a", "agent-pool-id": first })).toContain(
      "has no pool",
    );
    await server.api("DELETE", `/workspaces/${id}`);
    await server.api("DELETE", "/organizations/pooled");
  });

  it("connects as a GitHub App, with a token for the one repository", async () => {
    const { privateKey, publicKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
    const issued = [];
    const github = await serve(async ({ url, headers, json }) => {
      if (!url.pathname.includes("/installation"))
        return headers.authorization === "Bearer issued" ? [200, []] : [401, {}];
      await jwtVerify(headers.authorization.slice("bearer ".length), publicKey, { issuer: "42" });
      if (url.pathname.endsWith("/installations")) return [200, [{ id: 7, account: { login: "team" } }]];
      if (url.pathname.endsWith("/installation"))
        return url.pathname.includes("/team/infra/") ? [200, { id: 7 }] : [404, {}];
      issued.push([url.pathname, json]);
      return [201, { token: "issued", expires_at: new Date(Date.now() + 3600_000).toISOString() }];
    });
    onTestFinished(github.close);
    const app = { "service-provider": "github_enterprise", "http-url": github.origin, key: "42" };
    const connect = (key: string) =>
      refusal("POST", "/organizations/default/oauth-clients", { ...app, "private-key": key });
    expect(await connect("text")).toContain("the App's .pem file");
    await connect(privateKey.export({ type: "pkcs1", format: "pem" }).toString());
    const [{ id }] = await server.api("GET", "/github-app/installations");
    expect((await server.api("GET", `/github-app/installation/${id}`)).attributes).toEqual({
      name: "team",
      "installation-id": 7,
    });
    const link = (identifier: string) =>
      refusal("POST", `${modules}/vcs`, {
        name: "app",
        provider: "aws",
        "vcs-repo": { identifier, "github-app-installation-id": id },
      });
    expect(await link("team/other")).toContain("not installed on this repository");
    const created = await link("team/infra");
    expect(created).toMatchObject({ attributes: { "vcs-repo": { "github-app-installation-id": id } } });
    expect(issued[0]).toEqual(["/api/v3/app/installations/7/access_tokens", { repositories: ["infra"] }]);
  });

  describe("what a run reads on its forge", () => {
    let infra: GiteaRepository;
    let payroll: GiteaRepository;
    let open: GiteaRepository;

    async function connect(listed?: string[]) {
      const settings = { "service-provider": "gitea", "http-url": gitea.url, "oauth-token-string": gitea.admin.token };
      const body = resource({ ...settings, "readable-repositories": listed });
      return (await server.api("POST", "/organizations/default/oauth-clients", body)).id;
    }
    const list = (connection: string, listed: string[]) =>
      server.api("PATCH", `/oauth-clients/${connection}`, resource({ "readable-repositories": listed }));
    const linked = (connection: string, settings = {}) =>
      server.workspace({
        "vcs-repo": { "oauth-token-id": connection.replace("oc-", "ot-"), identifier: infra.fullName, ...settings },
      });
    const callOf = ({ fullName }: GiteaRepository, name: string) => call(name, `git::${gitea.url}/${fullName}.git`);

    async function startPlan(workspace, main: string): Promise<string> {
      const route = `/workspaces/${workspace.id}/configuration-versions`;
      const { id, attributes } = await server.api(
        "POST",
        route,
        resource({ speculative: true, "auto-queue-runs": false }),
      );
      await server.send("PUT", attributes["upload-url"], { body: await archiveOf({ "main.tf": main }) });
      return (await server.api("POST", "/runs", resource({}, { workspace: workspace.id, "configuration-version": id })))
        .id;
    }

    async function outcomeOf(id: string) {
      await server.settled(id);
      const events = await server.api("GET", "/organizations/default/audit-events?page[size]=100");
      const fetches = events.filter(({ attributes }) => attributes.actor === id);
      return {
        log: (await server.log(id, "plan")).replaceAll(/\s+/g, " "),
        fetches: fetches.map(({ attributes }) => `${attributes.request} ${attributes.status}`).sort(),
      };
    }

    beforeAll(async () => {
      const create = (name: string) =>
        gitea.createRepository(gitea.admin, name, { "main.tf": `output "release" { value = "text of ${name}" }` });
      [infra, payroll, open] = [await create("infra"), await create("payroll"), await create("open")];
      await gitea.admin.api("PATCH", open.route, { private: false });
    });

    it("reads its own repository and public ones, and a private one only once it is listed", async () => {
      const connection = await connect();
      const workspace = await linked(connection);
      const allowed = await outcomeOf(await startPlan(workspace, callOf(infra, "own") + callOf(open, "open")));
      expect(allowed.log).toMatch(/text of open.*text of infra/);
      expect(allowed.fetches).toEqual([`fetch ${infra.fullName} 200`, `fetch ${open.fullName} 200`]);

      const refused = await outcomeOf(await startPlan(workspace, callOf(payroll, "other")));
      expect(refused.log).toContain(`This run may not read ${payroll.fullName}`);
      expect(refused.log).toContain("readable-repositories");
      expect(refused.fetches).toEqual([`fetch ${payroll.fullName} 403`]);

      await list(connection, ["*/PAY*"]);
      const listed = await outcomeOf(await startPlan(workspace, callOf(payroll, "other")));
      expect(listed.log).toContain("text of payroll");
      expect(listed.fetches).toEqual([`fetch ${payroll.fullName} 200`]);
    });

    it("gives a run's token no other spelling of a repository that is not listed", async () => {
      const owner = infra.fullName.split("/")[0];
      const workspace = await linked(await connect([`${owner}/infra*`, `${owner}/*git`]));
      const id = await startPlan(workspace, "");
      await server.settled(id);
      // A run's token ends with its job, so this one is made to last.
      const token = await server.createToken("read", "/organizations/default", id);
      server.sql(`UPDATE tokens SET role = 'state', run_id = '${id}' WHERE name = '${id}'`);
      const statuses = async (name: string) => {
        const base = `/git/${owner}/${name}`;
        const headers = { "Content-Type": "application/x-git-upload-pack-request" };
        const listing = await server.send("GET", `${base}/info/refs?service=git-upload-pack`, { token });
        const objects = await server.send("POST", `${base}/git-upload-pack`, { token, headers, body: "0000" });
        return [listing.status, objects.status];
      };
      for (const name of ["infra", "INFRA.git", "%69nfra.git"]) expect(await statuses(name), name).toEqual([200, 200]);
      for (const name of [
        "payroll",
        "PAYROLL.git",
        "payroll.git.git",
        "%70ayroll",
        "infra%2F..%2Fpayroll",
        "infra%252F..%252Fpayroll",
        "infra%5C..%5Cpayroll",
        "payroll%3Fgit",
        "payroll.git%2Finfo%2Frefs%23git",
      ])
        expect(await statuses(name), name).toEqual([404, 404]);
    });

    it("fetches a submodule only for the workspace whose connection lists it", async () => {
      const settings = { "ingress-submodules": true, "tags-regex": "^release-" };
      const [wide, narrow] = [await linked(await connect(["*"]), settings), await linked(await connect(), settings)];
      const box = sandbox({
        "main.tf": call("m", "./vendor"),
        ".gitmodules": '[submodule "a"]\npath = vendor\nurl = ../infra/../Payroll.git\n',
      });
      git(box.directory, "init");
      git(box.directory, "add", ".");
      git(box.directory, "update-index", "--add", "--cacheinfo", `160000,${await payroll.head("main")},vendor`);
      git(box.directory, "commit", "-m", "Release");
      git(box.directory, "push", infra.cloneUrl(), "HEAD:refs/tags/release-1");
      const firstRun = ({ id }) => until(async () => (await server.api("GET", `/workspaces/${id}/runs`))[0]?.id);

      const fetched = await outcomeOf(await firstRun(wide));
      expect(fetched.log).toContain("text of payroll");
      expect(fetched.fetches).toEqual([`fetch ${payroll.fullName} 200`]);
      const refused = await outcomeOf(await firstRun(narrow));
      expect(refused.log).toMatch(/submodule "vendor" is the repository "\w+\/Payroll".*readable-repositories/);
      expect(refused.fetches).toEqual([]);
    });

    it("refuses an address in place of a name", async () => {
      await expect(connect(["https://github.com/acme/network"])).rejects.toThrow(/422.*OWNER\/NAME/);
    });
  });
});
