import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { open } from "landform";
import { describe, expect, it, onTestFinished } from "vitest";
import { openPolicies } from "./policies.js";

const rule = (condition, more = "", message = "Broken.", header = 'resource_policy "terraform_data" "r"') =>
  `${header} {\n${more}\nenforce {\ncondition = ${condition}\nerror_message = "${message}"\n}\n}\n`;
const object = (name, body = "") => `resource "terraform_data" "${name}" {\n${body}\n}\n`;
const texts = (text, inputs = {}) => ({ files: [{ filename: "p.policy.hcl", text }], inputs });
const advisory = 'enforcement_level = "advisory"';
const summaries = (diagnostics) => diagnostics.map(({ summary }) => summary);
const denied = 'Denied by policy "resource_policy.terraform_data.r"';
const findingsOf = (work) =>
  work.then(
    ({ warnings }) => warnings,
    (error) => error.diagnostics,
  );

function directoryWith(files) {
  const directory = mkdtempSync(path.join(tmpdir(), "landform-hcl-policies-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const [name, text] of Object.entries<string>(files)) {
    mkdirSync(path.dirname(path.join(directory, name)), { recursive: true });
    writeFileSync(path.join(directory, name), text);
  }
  return directory;
}

async function planned(config, policy, files = {}) {
  const project = await open({ files: { "main.tf": config, ...files }, policies: [texts(policy)] });
  return findingsOf(project.plan());
}

/** The findings of the apply, without those of its plan, and the objects that it leaves. */
async function applied(config, policy, options = {}) {
  const project = await open({ files: { "main.tf": config }, policies: [texts(policy)] });
  const findings = (await findingsOf(project.apply(options))).filter(({ extra }) => !extra?.isInformation);
  return { findings, objects: await project.state.list() };
}

describe("a plan", () => {
  it.each([
    ["mandatory", "error"],
    ["mandatory_overridable", "error"],
    ["advisory", "warning"],
  ])("that breaks a %s rule gets an %s", async (level, severity) => {
    const found = await planned(`\n${object("a")}`, rule("attrs.input != null", `enforcement_level = "${level}"`));
    const detail = "Broken.\n\nThe rule is in p.policy.hcl, line 4.";
    expect(found).toMatchObject([{ severity, detail, address: "terraform_data.a", subject: { start: { line: 2 } } }]);
  });

  it("is denied by an error in an advisory policy", async () => {
    expect(await planned(object("a"), rule("attrs.nothing == 1", advisory))).toMatchObject([{ severity: "error" }]);
  });

  it("has one finding for many objects", async () => {
    const found = await planned(object("a", "count = 2") + object("b"), rule("attrs.input != null"));
    const list = ["a[0] (main.tf:1)", "a[1] (main.tf:1)", "b (main.tf:4)"].map((each) => `\n  terraform_data.${each}`);
    expect(found).toMatchObject([{ summary: denied, detail: expect.stringContaining(`Broken.${list.join("")}`) }]);
  });

  it("counts unknown verdicts in one line", async () => {
    const config = object("a", 'input = "x"') + object("b", "count = 3\ninput = terraform_data.a.id");
    const found = await planned(config, rule('attrs.input != "y"'));
    expect(found).toMatchObject([{ summary: expect.stringContaining("3 of 4"), detail: "" }]);
  });

  it.each(["attrs.input == 1", "core::tonumber(attrs.input) == 1", "{}[attrs.input]"])(
    "hides a secret from the finding of %s",
    async (condition) => {
      const found = await planned(object("a", 'input = sensitive("hunter-22")'), rule(condition, "", "${attrs.input}"));
      expect(found).toMatchObject([{ severity: "error" }]);
      expect(JSON.stringify(found)).not.toContain("hunter-22");
    },
  );

  it("has a module judged, at the line of its call", async () => {
    const config = '\nmodule "m" {\nsource = "./m"\ncount = 2\n}';
    const policy = rule('meta.source != "./m"', "", "No.", 'module_policy "*" "r"');
    const found = await planned(config, policy, { "m/main.tf": "" });
    expect(found).toMatchObject([{ severity: "error", address: "module.m", subject: { start: { line: 2 } } }]);
  });

  it("knows the version of an embedded provider that has no lock", async () => {
    const policy = rule('core::semverconstraint(meta.version, "< 1.0.0")', "", "No.", 'provider_policy "random" "r"');
    const found = await planned('resource "random_pet" "a" {}', policy);
    expect(summaries(found)).toEqual(['Denied by policy "provider_policy.random.r"']);
  });

  it("counts a replacement as a deletion and a creation, and leaves unchanged objects alone", async () => {
    const project = await open({ files: { "main.tf": object("a") + object("b") } });
    await project.apply();
    const only = (operation) =>
      rule("false", `operations = ["${operation}"]`, "No.", `resource_policy "*" "${operation}"`);
    const policies = [texts(["create", "update", "delete"].map(only).join(""))];
    const found = await findingsOf(project.plan({ replace: ["terraform_data.a"], policies }));
    expect(found.map(({ extra, address }) => `${extra.policy} ${address}`).sort()).toEqual([
      "resource_policy.*.create terraform_data.a",
      "resource_policy.*.delete terraform_data.a",
    ]);
  });

  it("shows a search the objects that -target leaves out", async () => {
    const project = await open({ files: { "main.tf": object("a", 'input = "x"') + object("b") } });
    await project.apply({ targets: ["terraform_data.a"] });
    const policies = [texts(rule('core::length(core::getresources("terraform_data", { input = "x" })) == 1'))];
    const found = await findingsOf(project.plan({ targets: ["terraform_data.b"], policies }));
    expect(summaries(found)).not.toContain(denied);
  });
});

describe("an apply", () => {
  const chain = object("a") + object("b", "input = terraform_data.a.id");
  const short = "attrs.input == null ? true : core::length(attrs.input) < 5";
  const both = ["terraform_data.a", "terraform_data.b"];

  it("stops before the change whose value breaks a rule", async () => {
    expect(await applied(chain, rule(short))).toMatchObject({
      findings: [{ summary: denied, detail: expect.stringContaining("stopped at terraform_data.b") }],
      objects: ["terraform_data.a"],
    });
  });

  it("goes on if the value keeps the rule", async () => {
    expect(await applied(chain, rule('attrs.input != "x"'))).toEqual({ findings: [], objects: both });
  });

  it("gives one warning for the objects that break an advisory rule", async () => {
    const { findings, objects } = await applied(
      chain + object("c", "input = terraform_data.b.id"),
      rule(short, advisory),
    );
    expect(findings).toMatchObject([{ severity: "warning", detail: expect.stringMatching(/data\.b.*\n.*data\.c/) }]);
    expect(objects).toHaveLength(3);
  });

  it("fails after the change if only that reveals the value", async () => {
    expect(await applied(chain, rule('attrs.id == "x"'))).toMatchObject({
      findings: [{ summary: denied, detail: expect.stringContaining("only after the changes") }],
      objects: both,
    });
  });

  const joined = (condition, more = "") =>
    rule(
      `core::length([for each in core::getresources("terraform_data", { input = attrs.id }) : each if ${condition}]) == 1`,
      `filter = attrs.triggers_replace == "owner"\n${more}`,
    );
  const pair =
    object("a", 'triggers_replace = "owner"') + object("b", 'input = terraform_data.a.id\ntriggers_replace = "open"');

  it("stops before a change that makes another object break a rule", async () => {
    expect(await applied(pair, joined('each.triggers_replace == "closed"'))).toMatchObject({
      findings: [{ address: "terraform_data.a", detail: expect.stringContaining("stopped at terraform_data.b") }],
      objects: ["terraform_data.a"],
    });
  });

  it.each([
    ["closed", "", [denied], 1],
    ["closed", 'operations = ["create"]', [denied], 1],
    ["open", 'operations = ["create"]', [], 2],
  ])(
    "judges an object in the round that plans its partner, which must be %s %s",
    async (wanted, more, found, count) => {
      const config = pair.replace("input =", "for_each = toset([terraform_data.a.id])\ninput =");
      const { findings, objects } = await applied(config, joined(`each.triggers_replace == "${wanted}"`, more), {
        rounds: true,
      });
      expect([summaries(findings), objects.length]).toEqual([found, count]);
    },
  );

  it("judges a provider whose rule waits for an object", async () => {
    const searching = 'core::alltrue([for each in core::getresources("terraform_data") : each.id == "x"])';
    const policy = rule(searching, "", "No.", 'provider_policy "*" "r"');
    const { findings } = await applied(`provider "terraform" {}\n${object("a")}`, policy);
    expect(summaries(findings)).toEqual(['Denied by policy "provider_policy.*.r"']);
  });

  it("hides a secret that the plan did not know", async () => {
    const config = object("a") + object("b", 'input = sensitive("hunter-${terraform_data.a.id}")');
    const { findings } = await applied(config, rule(short, "", "${attrs.input}"));
    expect(findings).toMatchObject([{ detail: expect.stringMatching(/^\(sensitive value\)\n/) }]);
  });

  it("does not deny an object whose partner has yet to be created", async () => {
    expect(await applied(pair, joined('each.triggers_replace == "open"'))).toEqual({ findings: [], objects: both });
  });
});

describe("loading", () => {
  const script = 'export default { name: "script", check() {} };';
  const opened = (files, env = {}) => openPolicies([directoryWith(files)], env);

  it("takes both kinds, and skips tests and hidden names", async () => {
    const skipped = { "a.policytest.hcl": "{", "_b.policy.hcl": "{", ".c/c.policy.hcl": "{" };
    const { value, diagnostics } = await opened({ "deep/a.policy.hcl": rule("true"), "b.ts": script, ...skipped });
    expect(diagnostics).toEqual([]);
    expect([value.programs, value.hcl.map(({ set }) => set.policies.length)]).toEqual([["script"], [1]]);
  });

  it.each([
    [{ "a.hcl": rule("true"), "b.ts": script }, "Invalid policy"],
    [{ "a.Policy.HCL": "", "b.ts": script }, "Invalid policy"],
    [{ "a.policy.hcl": "locals {}" }, "No policies found"],
    [{ "a.policy.hcl": Buffer.from([0x23, 0xe9]) }, "Failed to read policies"],
    [{ "a.policytest.hcl": "" }, "No policies found"],
  ])("refuses %j", async (files, summary) => {
    expect(summaries((await opened(files)).diagnostics)).toEqual([summary]);
  });

  it("takes inputs from the environment for files, but not for texts", async () => {
    const text = `input "level" {\ntype = string\ndefault = "mandatory"\n}\n${rule("false", "enforcement_level = input.level")}`;
    const project = await open({ files: { "main.tf": object("a") }, env: { TFPOLICY_INPUT_level: "advisory" } });
    const severityWith = async (source) => (await findingsOf(project.plan({ policies: [source] })))[0].severity;
    expect(await severityWith(directoryWith({ "a.policy.hcl": text }))).toBe("warning");
    expect(await severityWith(texts(text))).toBe("error");
  });
});
