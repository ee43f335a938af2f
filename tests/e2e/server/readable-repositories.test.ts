// @module-tag long
import { execFileSync } from "node:child_process";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { type Gitea, type GiteaRepository, haveGitea, startGitea } from "../../kit/servers/gitea.mjs";
import { havePostgres } from "../../kit/servers/postgres.mjs";
import { archiveOf, resource, until, useRunServer } from "../../support/run-server.js";
import { sandbox } from "../../support/sandbox.js";

describe.skipIf(!havePostgres || !haveGitea)("what a run reads on its forge (needs PostgreSQL and Gitea)", () => {
  const server = useRunServer();
  let gitea: Gitea;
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
  const call = ({ fullName }: GiteaRepository, name: string) => `
    module "${name}" { source = "git::${gitea.url}/${fullName}.git" }
    output "${name}" { value = module.${name}.word }
  `;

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
    vi.stubEnv("SSL_CERT_FILE", server.env.SSL_CERT_FILE);
    gitea = await startGitea().finally(() => vi.unstubAllEnvs());
    const create = (name: string) =>
      gitea.createRepository(gitea.admin, name, { "main.tf": `output "word" { value = "text of ${name}" }` });
    [infra, payroll, open] = [await create("infra"), await create("payroll"), await create("open")];
    await gitea.admin.api("PATCH", open.route, { private: false });
  });
  afterAll(() => gitea?.close());

  it("reads its own repository and public ones, and a private one only once it is listed", async () => {
    const connection = await connect();
    const workspace = await linked(connection);
    const allowed = await outcomeOf(await startPlan(workspace, call(infra, "own") + call(open, "open")));
    expect(allowed.log).toMatch(/text of open.*text of infra/);
    expect(allowed.fetches).toEqual([`fetch ${infra.fullName} 200`, `fetch ${open.fullName} 200`]);

    const refused = await outcomeOf(await startPlan(workspace, call(payroll, "other")));
    expect(refused.log).toContain(`This run may not read ${payroll.fullName}`);
    expect(refused.log).toContain("readable-repositories");
    expect(refused.fetches).toEqual([`fetch ${payroll.fullName} 403`]);

    await list(connection, ["*/PAY*"]);
    const listed = await outcomeOf(await startPlan(workspace, call(payroll, "other")));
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
      "main.tf": 'module "m" { source = "./vendor" }\noutput "word" { value = module.m.word }',
      ".gitmodules": '[submodule "a"]\npath = vendor\nurl = ../infra/../Payroll.git\n',
    });
    const git = (line: string) =>
      execFileSync("git", `-c user.name=Test -c user.email=test@example.test ${line}`.split(" "), {
        cwd: box.directory,
        stdio: "pipe",
      });
    for (const line of ["init", "add .", `update-index --add --cacheinfo 160000,${await payroll.head("main")},vendor`])
      git(line);
    git("commit -m Release");
    git(`push ${infra.cloneUrl()} HEAD:refs/tags/release-1`);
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
