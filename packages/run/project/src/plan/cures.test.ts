import { attr, block, defineDataSource, defineProvider, defineResource } from "@landform/provider-sdk";
import { memoryBackend, open } from "landform";
import { describe, expect, it } from "vitest";

const text = attr.string({ optional: true });
const same = ({ planned }) => planned;

/** A firewall has rules, which its own blocks or separate resources set. */
function demoProvider(cloud) {
  const store = ({ planned }) => {
    cloud.rules[planned.name] = planned.rule;
    return planned;
  };
  const firewall = defineResource({
    type: "demo_firewall",
    schema: { name: text, owner: text, rule: block.set({ port: text, from: text }) },
    create: store,
    update: store,
    read({ prior, error }) {
      if (cloud.failure) error(cloud.failure(prior.name), "");
      return { ...prior, rule: cloud.rules[prior.name] };
    },
    delete() {},
  });
  const rule = defineResource({
    type: "demo_rule",
    schema: { firewall: text, port: text, from: text },
    create({ planned }) {
      cloud.rules[planned.firewall] = [...cloud.rules[planned.firewall], { port: planned.port, from: planned.from }];
      return planned;
    },
    update: same,
    read: ({ prior }) => prior,
    delete() {},
  });
  const policy = defineDataSource({
    type: "demo_policy",
    schema: { on: text, json: attr.string({ computed: true }) },
    read: ({ config }) => ({ ...config, json: JSON.stringify([config.on]) }),
  });
  return defineProvider({
    name: "demo",
    version: "1.0.0",
    schema: { host: text },
    configure({ config }) {
      if (config.host === "dead") throw new Error("dial tcp: connection refused");
    },
    resources: [firewall, rule],
    dataSources: [policy],
  });
}

const required = 'terraform {\nrequired_providers {\ndemo = { source = "example.com/a/demo" }\n}\n}';

/** Apply `main`. `plan` then plans another configuration on that state. */
async function applied(main: string, modules = {}) {
  const cloud = { rules: {}, failure: undefined };
  const options = { backend: memoryBackend(), providers: { "example.com/a/demo": demoProvider(cloud) } };
  const project = (source) => open({ files: { "versions.tf": required, "main.tf": source, ...modules }, ...options });
  await (await project(main)).apply();
  return { cloud, plan: async (source = main, request = {}) => (await project(source)).plan(request) };
}

const firewall = (name, more = "") => `resource "demo_firewall" "${name}" {\nname = "${name}"\n${more}\n}\n`;
const oneLine = async (plan) => (await plan.summaryText()).replace(/\s+/g, " ");

describe("deleting through a default provider", () => {
  const provider = 'provider "demo" { host = "a" }\n';
  it.each([
    ["whose block has gone too", provider + firewall("a"), "", ["Deleting without a provider block"]],
    ["whose block stays", provider + firewall("a"), provider, []],
    ["with the empty block that the warning offers", firewall("a"), 'provider "demo" {}', []],
    ["that other resources use without a block", firewall("a") + firewall("b"), firewall("b"), []],
    ["whose resource has no instances left", firewall("a", "count = 1"), firewall("a", "count = 0"), []],
    ["that has no server to choose", 'resource "terraform_data" "a" {}', "", []],
  ])("%s", async (_, before, after, want) => {
    const { warnings } = await (await applied(before)).plan(after);
    expect(warnings.map(({ summary }) => summary)).toEqual(want);
  });
});

describe("objects that cannot be read", () => {
  const rule = 'resource "demo_rule" "r" { firewall = demo_firewall.b.name }\n';
  const main = `${firewall("a", "count = 2") + firewall("b") + rule}resource "terraform_data" "other" {}`;

  it.each([
    ["a server that does not answer", (name) => `Get "https://db/${name}": dial tcp: connection refused`],
    ["equal errors", () => "Unauthorized"],
  ])("are one error with a cure: %s", async (_, failure) => {
    const { cloud, plan } = await applied(main);
    cloud.failure = failure;
    const { diagnostics } = await plan().catch((error) => error);
    expect(diagnostics).toMatchObject([
      { summary: failure("a"), detail: "The same problem affects demo_firewall.a[1], demo_firewall.b." },
    ]);
    expect(diagnostics[0].note).toContain(" state rm demo_firewall.a demo_firewall.b demo_rule.r");
    const excludes = Array.from(diagnostics[0].note.matchAll(/-exclude=(\S+)/g), ([, address]) => address);
    expect(await oneLine(await plan(main, { excludes }))).toContain("No changes");
  });

  it("keep errors that differ", async () => {
    const { cloud, plan } = await applied(firewall("a") + firewall("b"));
    cloud.failure = (name) => `${name} is broken`;
    const { diagnostics } = await plan().catch((error) => error);
    expect(diagnostics.map(({ summary, note }) => [summary, note]).sort()).toEqual([
      ["a is broken", undefined],
      ["b is broken", undefined],
    ]);
  });
});

describe("a provider that cannot connect when it is configured", () => {
  const data = 'data "demo_policy" "p" {}\n';
  const call = 'module "m" {\nsource = "./m"\ncount = 2\n}\n';
  const main = (host, more) => `provider "demo" { host = "${host}" }\n${firewall("a", "count = 2")}${more}`;

  it.each([
    ["a data source", data, data],
    ["a new resource", "", firewall("b")],
    ["a repeated module", call, call],
  ])("is avoided by the printed options, also with %s", async (_, before, after) => {
    const { plan } = await applied(main("a", before), { "m/main.tf": `${required}\n${data}${firewall("c")}` });
    const { diagnostics } = await plan(main("dead", after)).catch((error) => error);
    const [{ note }] = diagnostics;
    expect(note).toMatch(/ state rm demo_firewall\.a(?: 'module\.m\[\d\]')*$/);
    const excludes = Array.from(note.matchAll(/-exclude='?([^\s']+)/g), ([, address]) => address);
    expect(await oneLine(await plan(main("dead", after), { excludes }))).toContain("No changes");
  });
});

describe("a removed module with its own provider", () => {
  it.each([
    ["", / state rm module\.m$/],
    [
      'resource "terraform_data" "t" {}',
      /destroys the rest of the module: .*add to the command: module\.m\.terraform_data\.t$/,
    ],
  ])("names what forgetting its objects leaves to destroy: %s", async (more, want) => {
    const module = `${required}\nprovider "demo" {}\n${firewall("a")}${more}`;
    const { plan } = await applied('module "m" { source = "./m" }', { "m/main.tf": module });
    const { diagnostics } = await plan("").catch((error) => error);
    expect(diagnostics[0].detail).toMatch(want);
  });
});

describe("a change that takes a rule away", () => {
  const main = (more = "") =>
    `${firewall("web", `rule {\nport = 443\nfrom = "all"\n}\n${more}`)}resource "demo_rule" "metrics" {\nfirewall = demo_firewall.web.name\nport = 9100\nfrom = "office"\n}`;

  it("names the block that has set it, and the cure ends the change", async () => {
    const { plan } = await applied(main());
    const summary = await oneLine(await plan());
    expect(summary).toContain("Note: demo_firewall.web: the change of rule undoes the work of demo_rule.metrics.");
    expect(summary).toContain("undoes what another resource sets: rule -");
    expect(await oneLine(await plan(main("lifecycle { ignore_changes = [rule] }")))).toContain("No changes");
  });

  it("blames no block for a rule that a person has added", async () => {
    const { cloud, plan } = await applied(main());
    cloud.rules.web = [cloud.rules.web[0], { port: "22", from: "office" }];
    const summary = await oneLine(await plan());
    expect(summary).toContain("undoes an outside change");
    expect(summary).not.toContain("demo_rule.metrics");
  });
});

describe("a policy whose data source only waits", () => {
  const main = (owner, body) =>
    `${firewall("a", `owner = "${owner}"`)}locals { name = demo_firewall.a.name }\ndata "demo_policy" "p" {\n${body}\n}\nresource "terraform_data" "role" { input = data.demo_policy.p.json }`;

  it.each([
    ["on = demo_firewall.a.name", "move its references to demo_firewall.a into local values"],
    ["on = local.name\ndepends_on = [demo_firewall.a]", "remove depends_on from data.demo_policy.p"],
  ])("%s", async (body, want) => {
    const { plan } = await applied(main("ann", body));
    expect(await oneLine(await plan(main("bob", body)))).toContain(`If it need not wait, ${want}, and`);
    expect(await oneLine(await plan(main("bob", "on = local.name")))).not.toContain("terraform_data.role");
  });
});
