import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import path from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { chooseDialect } from "./choose-dialect.js";

/** Paths are relative to the root module, which is `repo/root` in a new directory. */
async function choose(files, options = {}) {
  const top = mkdtempSync(path.join(tmpdir(), "landform-choice-"));
  onTestFinished(() => rmSync(top, { recursive: true }));
  const directory = path.join(top, "repo", "root");
  for (const [name, text] of Object.entries<string | Buffer>({ "../.git": "", "empty.tf": "", ...files })) {
    mkdirSync(path.dirname(path.join(directory, name)), { recursive: true });
    writeFileSync(path.join(directory, name), text);
  }
  const {
    dialect,
    diagnostics: [problem],
  } = await chooseDialect({ directory, env: {}, ...options });
  if (problem !== undefined) return `${problem.summary}${problem.subject ? `:${problem.subject.start.line}` : ""}`;
  return `${dialect.name} ${dialect.version}${dialect.isLowerBound ? "+" : ""}${dialect.isInferred ? "?" : ""}`;
}

const requiring = (text) => `terraform {\n  required_version = "${text}"\n}\n`;
const lock = (host) => ({ ".terraform.lock.hcl": `provider "registry.${host}/a/b" {}` });
const state = (version, host = "", indent = 2) =>
  JSON.stringify(
    { terraform_version: version, resources: host ? [{ provider: `provider["registry.${host}/a/b"]` }] : [] },
    null,
    indent,
  );
const stored = (version, host = "", indent = 2) => ({ "terraform.tfstate": state(version, host, indent) });
const record = (config = {}) => ({
  ".terraform/terraform.tfstate": JSON.stringify(
    { version: 3, terraform_version: "1.15.5", backend: { type: "local", config } },
    null,
    2,
  ),
});

describe("version files", () => {
  it.each([
    ["1.14.0\n", "1.14.0"],
    ["\ufeff# pinned\r\n v1.9.8 # why\r\n", "1.9.8"],
    [Buffer.from("\ufeff1.9.8\r\n", "utf16le"), "1.9.8"],
    ["1.15.0-rc1", "1.15.0"],
    ["1.2.3", "1.2.3"],
    ["1.6", "1.6.6"],
    ["latest", "1.9.8"],
    ["0.15.5", "1.0.11"],
    ["latest:^1.5", "1.5.7"],
    ["latest:^1\\.8\\.[0-9]\\+$", "1.8.5"],
    ["min-required", "1.6.2"],
    ["latest-allowed", "1.9.8"],
    ["~> 1.7.0", "1.7.5"],
  ])(".terraform-version with %j is Terraform %s", async (text, want) => {
    expect(await choose({ ".terraform-version": text, "a.tf": requiring(">= 1.6.2, < 1.10") })).toBe(
      `terraform ${want}`,
    );
  });

  it.each(["0.13.7", "2.0.0", "newest", "latest:(", "latest:^0.12"])("refuses %j", async (text) => {
    expect(await choose({ ".terraform-version": text })).toBe("Unsupported release");
  });

  it.each([
    ["nodejs 20\nterraform 1.13.5 1.5.7 # both\r\n", "terraform 1.13.5"],
    ["opentofu\t1.9", "tofu 1.9.4"],
    ["aqua:hashicorp/terraform latest:1.10", "terraform 1.10.5"],
    ["terraform 1.0.11", "terraform 1.0.11"],
    ["terraform latest", "terraform 1.15.5"],
    ["terraform system", "terraform 1.15.5"],
    ["terraform-docs 0.19.0\n# terraform 1.5.7", "tofu 1.12.6?"],
    ["terraform 1.5.7\nopentofu 1.9.1", "tofu 1.9.1?"],
  ])(".tool-versions with %j is %s", async (text, want) => {
    expect(await choose({ ".tool-versions": text })).toBe(want);
  });
});

it.each([
  ['[tools]\nnode = "20"\nterraform = "1.9.8" # why', "terraform 1.9.8"],
  ["[tools]\n'aqua:opentofu/opentofu' = ['1.9', '1.8']", "tofu 1.9.4"],
  ['[tools]\nterraform = { postinstall = "true", version = "1.6" }', "terraform 1.6.6"],
  ['[tools.terraform]\nos = ["linux"]\nversion = "1.7.1"', "terraform 1.7.1"],
  ['tools.opentofu = "{{ env.V }}"', "tofu 1.12.6"],
  ['[tools]\nterraform-docs = "0.19"\n[tasks]\nterraform = "1.5.7"', "tofu 1.12.6?"],
])("mise.toml with %j is %s", async (text, want) => {
  expect(await choose({ "mise.toml": text })).toBe(want);
});

it.each([
  [{ ".terraform-version": "1.30.2" }, "terraform 1.30.2"],
  [{ ".terraform-version": "1.30" }, "terraform 1.30.0"],
  [{ ".terraform-version": "latest:^1\\.30" }, "terraform 1.30.0"],
  [{ ".terraform-version": "min-required", "a.tf": requiring(">= 1.30.1") }, "terraform 1.30.1"],
  [{ ".tool-versions": "opentofu 1.30.1" }, "tofu 1.30.1"],
  [{ "landform.hcl": 'dialect = "tofu-1.30"' }, "tofu 1.30.0"],
  [{ "a.tf": requiring("~> 1.30") }, "terraform 1.30.0?"],
  [{ "a.tf": requiring("> 1.30.0, < 1.40") }, "terraform 1.30.1?"],
  [{ "a.tf": requiring("= v1.30.4") }, "terraform 1.30.4?"],
  [{ "a.tofu": requiring(">= 1.30") }, "tofu 1.30.0?"],
  [{ "a.tf": requiring(">= 1.14, < 1.30") }, "terraform 1.15.5?"],
  [{ "a.tf": requiring(">= 1.30"), ...lock("opentofu.org") }, "tofu 1.12.6?"],
  [{ "a.tf": requiring("< 1.30"), ".terraform-version": "latest" }, "terraform 1.15.5"],
])("with a release that is later than all known ones, %j is %s", async (files, want) => {
  expect(await choose(files)).toBe(want);
});

describe("landform.hcl", () => {
  it.each([
    ['version = 1\ndialect = "terraform-1.14.0"', "terraform 1.14.0"],
    ['\ufeffdialect = "tofu-1.8"\r\n', "tofu 1.8.11?"],
    ["", "terraform 1.5.7"],
    ['\ndialect = "pulumi"', "Unknown dialect:2"],
    ["dialect = var.a", "Invalid dialect:1"],
    ['dialekt = "tofu"', "Unsupported argument:1"],
    ["\n\nother {}", "Unsupported block type:3"],
    ["version = 2", "Unsupported version of landform.hcl:1"],
  ])("%j gives %s", async (text, want) => {
    expect(await choose({ "../landform.hcl": text, ".terraform-version": "1.5.7" })).toBe(want);
  });
});

describe("the order of the rules", () => {
  const pinned = { ".terraform-version": "1.9.8", ".opentofu-version": "1.8.3" };
  const tf = "terraform.io";
  const declaring = (name) => ({ "../landform.hcl": `dialect = "${name}"` });
  it.each([
    ["the option", pinned, { asked: "terraform", env: { LANDFORM_DIALECT: "tofu" } }, "terraform 1.11.4"],
    ["the variable", pinned, { env: { LANDFORM_DIALECT: "tofu" }, program: "terraform" }, "tofu 1.12.6"],
    ["an empty option", pinned, { asked: "", env: { LANDFORM_DIALECT: "terraform" }, program: "tofu" }, "tofu 1.8.3"],
    ["an empty variable", pinned, { env: { LANDFORM_DIALECT: "" }, program: "tofu" }, "tofu 1.8.3"],
    ["an unknown name", {}, { asked: "terraform-0.12" }, "Unknown dialect"],
    ["a command with a release", pinned, { program: "terraform-1.15" }, "terraform 1.15.5"],
    ["a command in capitals", pinned, { program: "Terraform-1.15.EXE" }, "terraform 1.15.5"],
    ["a command's own pin", pinned, { program: "tofu" }, "tofu 1.8.3"],
    ["a pin before the lock file", { ...pinned, ...lock("opentofu.org") }, {}, "terraform 1.9.8?"],
    ["a pin against the lock file", { ".terraform-version": "1.9.8", ...lock("opentofu.org") }, {}, "terraform 1.9.8"],
    [
      "a nearer pin of the other tool",
      { "../.terraform-version": "1.9.8", ".tool-versions": "opentofu 1.8.3" },
      {},
      "terraform 1.9.8?",
    ],
    [
      "a farther pin of the other tool",
      { ".terraform-version": "1.9.8", "../.opentofu-version": "1.8.3" },
      {},
      "terraform 1.9.8",
    ],
    ["landform.hcl beside other pins", { ...pinned, "landform.hcl": 'dialect = "tofu"' }, {}, "tofu 1.12.6"],
    ["landform.hcl above other pins", { ...pinned, "../landform.hcl": 'dialect = "tofu"' }, {}, "tofu 1.12.6?"],
    ["a tool's name and an older state", stored("1.5.7", tf), { program: "terraform" }, "terraform 1.5.7+"],
    ["the state of a link", stored("1.11.4", tf), {}, "terraform 1.11.4+?"],
    ["landform.hcl before the other tool's name", declaring("tofu-1.11.5"), { program: "terraform" }, "tofu 1.11.5"],
    ["landform.hcl before tofu's name", declaring("terraform-1.9"), { program: "tofu" }, "terraform 1.9.8"],
    ["landform.hcl before a release's name", declaring("tofu"), { program: "terraform-1.15" }, "tofu 1.12.6"],
    ["landform.hcl before another release", declaring("tofu-1.9.1"), { program: "tofu-1.11" }, "tofu 1.9.1"],
    ["landform.hcl before Terragrunt's binary", declaring("tofu"), { tool: "terraform" }, "tofu 1.12.6"],
    ["landform.hcl without later syntax", declaring("terraform"), { program: "terraform" }, "terraform 1.11.4"],
    [
      "the variable before landform.hcl",
      declaring("tofu"),
      { env: { LANDFORM_DIALECT: "terraform" } },
      "terraform 1.11.4",
    ],
    ["a name before a version file", { ".opentofu-version": "1.8.3" }, { program: "terraform" }, "terraform 1.11.4+"],
    ["a tool's name and a later state", stored("1.15.5", tf), { program: "terraform" }, "terraform 1.15.5+"],
    ["the option before a later state", stored("1.15.5", tf), { asked: "terraform" }, "terraform 1.11.4"],
    ["the nearest pin", { ".terraform-version": "1.9.8", "../.terraform-version": "1.5.7" }, {}, "terraform 1.9.8"],
    ["no pin outside the repository", { "../../.terraform-version": "1.5.7" }, {}, "tofu 1.12.6?"],
    ["an exact constraint", { "a.tf": requiring("1.14.0") }, {}, "terraform 1.14.0?"],
    [
      "an overridden constraint",
      { "a.tf": requiring("1.14.0"), "override.tf": requiring("1.5.7") },
      {},
      "terraform 1.5.7?",
    ],
    [
      "a constraint that OpenTofu ignores",
      { "a.tf": requiring(">= 1.14"), ...lock("opentofu.org") },
      {},
      "tofu 1.12.6?",
    ],
    [
      "a constraint on an earlier OpenTofu",
      { "a.tf": requiring("~> 1.8.0"), ...lock("opentofu.org") },
      {},
      "tofu 1.8.11?",
    ],
    ["a constraint in a .tofu file", { "a.tofu": requiring(">= 1.13") }, {}, "tofu 1.13.0?"],
    [
      "the state within a constraint",
      { "a.tf": requiring("~> 1.14.0"), ...stored("1.14.3", tf) },
      {},
      "terraform 1.14.3+?",
    ],
    [
      "a constraint before the state",
      { "a.tf": requiring("~> 1.14.5"), ...stored("1.14.3", tf) },
      {},
      "terraform 1.14.9?",
    ],
    ["the lock file before the state", { ...lock(tf), ...stored("1.12.6", "opentofu.org") }, {}, "terraform 1.15.5?"],
    ["OpenTofu with Terraform's registry", stored("1.12.6", tf), {}, "tofu 1.12.6?"],
    ["a state without providers", stored("1.5.7"), {}, "terraform 1.5.7+?"],
    ["a compact state without providers", stored("1.9.1", "", 0), {}, "tofu 1.9.1+?"],
    ["a state that is too old", stored("0.14.11", tf), {}, "terraform 1.15.5?"],
    ["a state of an old release", stored("1.2.3", tf), {}, "terraform 1.2.3+?"],
    ["a state that is too new", stored("1.30.0", tf), {}, "terraform 1.30.0+?"],
    ["the state, not the last init", { ...record({ path: "s" }), s: state("1.9.8", tf) }, {}, "terraform 1.9.8+?"],
    ["no release from the last init", { ...record(), ...lock(tf) }, {}, "terraform 1.15.5?"],
  ])("%s", async (_, files, options, want) => {
    expect(await choose(files, options)).toBe(want);
  });

  it("reads a remote state in a fresh clone, unless a file pins the release", async () => {
    const methods: unknown[] = [];
    const server = createServer((request, response) => {
      methods.push(request.method);
      response.end(state("1.13.2", tf));
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    onTestFinished(() => void server.close());
    const files = { "a.tf": 'terraform {\n  backend "http" {}\n}\n' };
    const options = { state: { backendConfig: [`address=http://127.0.0.1:${Object(server.address()).port}/s`] } };
    expect(await choose(files, options)).toBe("terraform 1.13.2+?");
    expect(await choose({ ...files, ...pinned }, options)).toBe("terraform 1.9.8?");
    expect(methods).toEqual(["GET"]);
  });
});

describe("ranges", () => {
  const tf = "terraform.io";
  const locked = (text) => ({ ...lock(tf), "a.tf": requiring(text) });
  it.each([
    ["only a lock file", lock(tf), {}, "terraform 1.15.5?"],
    ["a lower bound", locked(">= 1.5"), {}, "terraform 1.15.5?"],
    ["an upper bound", locked("< 1.14"), {}, "terraform 1.13.5?"],
    ["an old series", { "a.tf": requiring("~> 1.2.0") }, {}, "terraform 1.2.9?"],
    ["only releases that were never compared", locked(">= 1.16"), {}, "terraform 1.16.7?"],
    ["a state below the bound", { ...locked(">= 1.6"), ...stored("1.5.7", tf) }, {}, "terraform 1.15.5?"],
    ["Terragrunt's constraint", {}, { constraint: "= 1.3.9" }, "terraform 1.3.9?"],
    ["latest", { ".terraform-version": "latest" }, {}, "terraform 1.15.5"],
    ["latest OpenTofu", { ".opentofu-version": "latest" }, {}, "tofu 1.12.6"],
    ["latest and an earlier state", { ".terraform-version": "latest", ...stored("1.9.8", tf) }, {}, "terraform 1.15.5"],
    ["latest and a later state", { ".terraform-version": "latest", ...stored("1.16.2", tf) }, {}, "terraform 1.16.2+"],
    [
      "an exact pin in a later file",
      { ".terraform-version": "1.9", "../.tool-versions": "terraform 1.9.3" },
      {},
      "terraform 1.9.3",
    ],
    ["an exact required_version", { ".terraform-version": "latest", ...locked("= 1.7.2") }, {}, "terraform 1.7.2"],
    ["the command's name", locked(">= 1.5"), { program: "terraform" }, "terraform 1.11.4+"],
    ["the command's name, with an upper bound", locked("~> 1.11.0"), { program: "terraform" }, "terraform 1.11.4"],
    ["the command's name, excluded", locked(">= 1.12"), { program: "terraform" }, "terraform 1.15.5"],
    ["the name in landform.hcl", { ...lock(tf), "landform.hcl": 'dialect = "terraform"' }, {}, "terraform 1.11.4"],
  ])("%s", async (_, files, options, want) => {
    expect(await choose(files, options)).toBe(want);
  });
});

describe("a new root", () => {
  const tf = "terraform.io";
  const at = (directory, files) =>
    Object.fromEntries(Object.entries(files).map(([name, text]) => [`${directory}/${name}`, text]));
  const pinned = at("../a", { ".terraform-version": "1.9.8" });
  it.each([
    ["follows a lock file", at("../a", lock(tf)), {}, "terraform 1.15.5?"],
    ["follows a pin", { ...pinned, ...at("../b", lock(tf)) }, {}, "terraform 1.9.8?"],
    ["follows a state", at("../envs/prod/a", stored("1.5.7", tf)), {}, "terraform 1.5.7+?"],
    ["follows a constraint", at("../a", { ...lock(tf), "a.tf": requiring("1.7.2") }), {}, "terraform 1.7.2?"],
    ["follows the newest release", { ...pinned, ...at("../b", stored("1.2.3", tf)) }, {}, "terraform 1.9.8?"],
    ["keeps that release after init", { ...pinned, ...lock(tf) }, {}, "terraform 1.9.8?"],
    ["keeps its own constraint", { ...pinned, "a.tf": requiring(">= 1.10") }, {}, "terraform 1.15.5?"],
    [
      "follows OpenTofu under a constraint that fits both tools",
      { ...at("../a", { ".opentofu-version": "1.8.3" }), "a.tf": requiring("~> 1.8.0") },
      {},
      "tofu 1.8.3?",
    ],
    ["keeps its own tool", { ...pinned, ...lock("opentofu.org") }, {}, "tofu 1.12.6?"],
    ["follows its state once it has one", { ...pinned, ...stored("1.13.5", tf) }, {}, "terraform 1.13.5+?"],
    ["follows no roots that disagree", { ...pinned, ...at("../b", lock("opentofu.org")) }, {}, "tofu 1.12.6?"],
    ["follows no other repository", { ...pinned, "../a/.git": "", ...at("../../b", lock(tf)) }, {}, "tofu 1.12.6?"],
    ["follows no downloaded module", at("../a/.terraform/modules/m", lock(tf)), {}, "tofu 1.12.6?"],
    ["keeps the meaning of the command's name", pinned, { program: "terraform" }, "terraform 1.11.4+"],
  ])("%s", async (_, files, options, want) => {
    expect(await choose(files, options)).toBe(want);
  });
});
