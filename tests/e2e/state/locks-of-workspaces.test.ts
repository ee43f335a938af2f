// @module-tag long
// Which workspaces `state locks -all`, a freeze and a thaw cover.

import { openAll } from "landform";
import { describe, expect, it, onTestFinished } from "vitest";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";
import { remoteWorkspace } from "../../support/remote-workspace.js";
import { sandbox } from "../../support/sandbox.js";
import { startOci } from "../../support/servers/oci.mjs";

const item = 'resource "terraform_data" "item" {}\n';

function commandsIn(box, shared) {
  const run = async (line, code = 0, env = {}) => {
    const options = { dialect: "terraform-1.15", env: { ...shared, NO_COLOR: "1", ...env } };
    const { stdout, stderr, ...result } = await box.run(line.split(" "), options);
    expect(result.code, `${line}\n${stdout}${stderr}`).toBe(code);
    return line.includes("-json") ? JSON.parse(stdout) : stdout + stderr;
  };
  const locks = async (flags, code = 0, env = {}) =>
    (await run(`state locks -all ${flags} -json`, code, env)).locks.map(
      ({ root, workspace, status }) => `${root} ${workspace} ${status}`,
    );
  return { run, locks };
}

/** The root `app`. The bucket has a state, which cannot be parsed, for each of `states`. */
async function inBucket(rootsFile, states, others = {}) {
  const server = await startOci();
  onTestFinished(() => server.close());
  const files = Object.entries({ app: "app", ...others }).map(([name, key]) => [
    `${name}/main.tf`,
    server.block(key) + item,
  ]);
  const box = inProcessSandbox({ ...Object.fromEntries(files), ...(rootsFile && { "landform.roots.hcl": rootsFile }) });
  const commands = commandsIn(box, server.env);
  await commands.run("init -all");
  for (const state of states) server.objects.set(`tf-state-env/${state}.tfstate`, { body: Buffer.from("damaged") });
  return { server, box, ...commands };
}

const environments =
  'root "app" {\n  for_each = ["dev", "prod"]\n  workspace = each.key\n  on_demand = { "pr-*" = "dev" }\n}\n';

describe("where the key selects the workspaces", () => {
  it("freezes and thaws undeclared ones, and reads no state", async () => {
    const { run, locks, server } = await inBucket("", ["prod/app", "prod/other"]);
    server.requests.length = 0;
    expect(await run("state locks -all -freeze=INC-1")).toContain(
      "app (default): frozen\napp (prod): frozen\nWorkspaces: 2 frozen.\n",
    );
    expect(await locks("-thaw", 0, { TF_WORKSPACE: "prod" })).toEqual(["app prod unlocked"]);
    expect(await locks("-root=app")).toEqual(["app default frozen", "app prod unlocked"]);
    await run("state locks -all -freeze=INC-1");
    expect(await locks("-thaw")).toEqual(["app default unlocked", "app prod unlocked"]);
    expect(server.requests.filter(({ name }) => name?.endsWith(".tfstate"))).toEqual([]);
  });

  it("thaws those that have no state", async () => {
    const earlier = 'root "app" {\n  for_each = ["dev", "prod", "new", "pr-7"]\n  workspace = each.key\n}\n';
    const { locks, box, server } = await inBucket(earlier, []);
    await locks("-freeze=INC-1");
    for (const name of [...server.objects.keys()]) if (name.endsWith(".tfstate")) server.objects.delete(name);
    box.write({ "landform.roots.hcl": environments });
    expect(await locks("-root=app")).toEqual(expect.arrayContaining(["app new frozen", "app@pr-7 pr-7 frozen"]));
    expect(await locks("-thaw")).toEqual(expect.arrayContaining(["app new unlocked", "app@pr-7 pr-7 unlocked"]));
    expect(await locks("-root=app")).toEqual([
      "app@dev dev unlocked",
      "app@prod prod unlocked",
      "app default unlocked",
    ]);
  });

  it("covers stages, unless -root names an environment or leaves one out", async () => {
    const { locks, run } = await inBucket(environments, ["pr-7/app", "pr-8/app", "old/app"]);
    const [dev, prod, seven, eight] = ["dev", "prod", "pr-7", "pr-8"].map((name) => `app@${name} ${name} unlocked`);
    const rest = ["app default unlocked", "app old unlocked"];
    for (const [flags, want] of [
      ["-root=app", [dev, prod, seven, eight, ...rest]],
      ["-root=app@*", [dev, prod, seven, eight, ...rest]],
      ["-root=@prod", [prod]],
      ["-root=!@prod", [dev, seven, eight, ...rest]],
      ["-root=!@pr-7", [dev, prod, eight, ...rest]],
      ["-root=!@pr-*", [dev, prod, ...rest]],
    ])
      expect(await locks(flags), flags).toEqual(want);
    expect(await run("state locks -all -freeze=INC-1")).toContain("app@pr-7: frozen\n");
    expect(await locks("-root=app", 0, { LANDFORM_READ_ONLY: "1" })).toContain("app@pr-7 pr-7 frozen");
  });

  it("finds stages in a backend of their own, and names those that cannot be listed", async () => {
    const withKey = (key) => `${environments}root "app@pr-*" {\n  backend_config = { key = "${key}.tfstate" }\n}\n`;
    const { locks, box, run } = await inBucket(withKey("previews"), ["pr-7/previews"]);
    expect(await locks("-freeze=INC-1")).toContain("app@pr-7 pr-7 frozen");
    box.write({ "landform.roots.hcl": withKey(`\${each.key}`) });
    expect(await locks("-thaw", 1)).toContain("app@pr-* null failed");
    expect(await run("state locks -all")).toContain("Warning: Stages cannot be listed");
    await run("state locks -all -thaw -root=!app@pr-*");
  });

  it("leaves the workspace of another root with the same key to that root", async () => {
    const rootsFile = 'root "app" { workspace = "dev" }\nroot "twin" { workspace = "prod" }\n';
    const { locks } = await inBucket(rootsFile, [], { twin: "app" });
    expect(await locks("-root=app -freeze=INC-1")).toEqual(["app dev frozen", "app default frozen"]);
    expect(await locks("-root=**")).toEqual(["app dev frozen", "twin prod unlocked", "app default frozen"]);
  });

  it("fails if the listing does, and still freezes what it knows", async () => {
    const { run, locks, server } = await inBucket("", ["prod/app"]);
    server.faults.before = ({ line }) => (line.startsWith("LIST tf-state-env") ? "deny" : undefined);
    expect(await run("state locks -all -freeze=INC-1", 1)).toMatch(/app: frozen\n.*Not frozen: app \(unlisted/s);
    expect(await locks("-thaw", 1)).toEqual(["app default unlocked", "app null failed"]);
    expect(await locks("-freeze=INC-1", 0, { TF_WORKSPACE: "prod" })).toEqual(["app prod frozen"]);
  });

  it("covers the same in the library", async () => {
    const { box, server } = await inBucket(environments, ["pr-7/app"]);
    const roots = await openAll({ directory: box.directory, env: server.env, dialect: "terraform-1.15" });
    const names = ["app@dev", "app@prod", "app@pr-7", "app (default)"];
    expect(Object.keys(await roots.freeze("INC-1"))).toEqual(names);
    expect(await roots.thaw()).toEqual(Object.fromEntries(names.map((name) => [name, { kind: "unlocked" }])));
  });
});

/** The stand-in keeps no lock's reason, like `lockWorkspace` in OTF's internal/workspace/api/tfe.go. */
async function onServer(block, workspaces, names, rootsFile) {
  const { server, env } = await remoteWorkspace("cloud", onTestFinished);
  for (const name of names) server.add(name, { tags: { web: "" } });
  const settings = `hostname = "${server.host}"\norganization = "acme"\nworkspaces { ${workspaces} }`;
  const box = sandbox({
    "app/main.tf": `terraform {\n${block} {\n${settings}\n}\n}\n`,
    "landform.roots.hcl": rootsFile,
  });
  const commands = commandsIn(box, env);
  await commands.run("init -all");
  const locked = () => [...server.workspaces.values()].filter(({ isLocked }) => isLocked).map(({ name }) => name);
  return { locked, ...commands };
}

describe("on a server", () => {
  it.each([
    ["cloud", 'tags = ["web"]', ""],
    ['backend "remote"', 'prefix = "web-"', "web-"],
  ])("freezes only the declared workspaces of %s with %s, and names the rest", async (block, workspaces, prefix) => {
    const named = (...names) => names.map((name) => prefix + name);
    const { run, locked } = await onServer(block, workspaces, named("dev", "prod", "pr-7", "theirs"), environments);
    expect(await run("state locks -all")).toMatch(/Warning: Workspaces are not declared.*theirs/s);
    const text = await run("state locks -all -freeze=INC-1", 1);
    expect(text).toContain("Not frozen: app (theirs)\n");
    expect(text).toContain(`-root=app@pr-7 force-unlock acme/${prefix}pr-7`);
    expect(locked()).toEqual(named("dev", "prod", "pr-7"));
  });

  it("says how to end a freeze whose reason is not kept, and fails the thaw", async () => {
    const { run, locked } = await onServer("cloud", 'name = "web"', ["web"], 'root "app" {}\n');
    const advice = /\S+ (\S+ force-unlock) acme\/web/;
    expect(await run("state locks -all -freeze=INC-1")).toMatch(advice);
    const [, command] = advice.exec(await run("state locks -all -thaw", 1));
    await run(`${command} -force acme/web`);
    expect(locked()).toEqual([]);
  });
});
