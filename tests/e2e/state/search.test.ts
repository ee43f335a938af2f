// @module-tag long
import { existsSync } from "node:fs";
import { open, openAll } from "landform";
import { describe, expect, it } from "vitest";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";

const readOnly = { LANDFORM_READ_ONLY: "1" };
const typed = (value) => ({ value, type: ["map", "string"] });

/** As Terraform 1.5.7 writes it, which does not store what a schema calls sensitive. */
function stateWith(objects) {
  const resources = Object.entries(objects).map(([address, { extra, ...attributes }]) => {
    const [name, type, mode = "managed"] = address.split(".").reverse();
    const source = type.startsWith("terraform_")
      ? "terraform.io/builtin/terraform"
      : `registry.terraform.io/hashicorp/${type.split("_")[0]}`;
    return {
      mode,
      type,
      name,
      provider: `provider["${source}"]`,
      instances: [{ schema_version: 0, attributes, ...extra }],
    };
  });
  return JSON.stringify({ version: 4, terraform_version: "1.5.7", serial: 1, lineage: "a", outputs: {}, resources });
}

function repository(password = "hunter2-hunter2", more = {}) {
  const code = 'terraform {\n  backend "local" {}\n}\n';
  const sensitive_attributes = [
    [
      { type: "get_attr", value: "input" },
      { type: "index", value: { value: "token", type: "string" } },
    ],
  ];
  const box = inProcessSandbox({
    "network/main.tf": code,
    "network/terraform.tfstate": stateWith({
      "terraform_data.gateway": { id: "gw", input: typed({ ip: "10.0.3.1", "a b": "x\ty\n\u001b" }) },
      "data.terraform_remote_state.peer": { backend: "10.0.3.1" },
    }),
    "shop/main.tf": code,
    "shop/terraform.tfstate": stateWith({
      "random_password.db": { id: "none", length: 15, result: password },
      "terraform_data.app": {
        id: "app",
        input: typed({ ip: "10.0.9.9", token: `t-${password}` }),
        output: typed({ ip: "10.0.9.9", token: `t-${password}` }),
        extra: { sensitive_attributes },
      },
    }),
    "shop/terraform.tfstate.d/prod/terraform.tfstate": stateWith({
      "terraform_data.web": { id: "web", input: typed({ ip: "10.0.3.17" }) },
    }),
    ...more,
  });
  const list = (words, env = {}) => box.run(["state", "list", "-all", ...words], { env });
  return { box, list };
}

const withVault = {
  "vault/main.tf": "",
  "vault/terraform.tfstate": stateWith({
    "acme_secret.a": { id: "a", data: { "secret-key": "needle" } },
    "terraform_data.user": { id: "user", extra: { dependencies: ["acme_secret.a"] } },
    "terraform_data.alone": { id: "alone" },
  }),
};

describe("state list -all without init", () => {
  it.each([
    {
      words: ["-contains=10.0.3.1"],
      want: ["network:terraform_data.gateway\tinput.ip", "shop (workspace prod):terraform_data.web\tinput.ip"],
    },
    { words: ["-contains=10.0.3.1", "data.*"], want: ["network:data.terraform_remote_state.peer\tbackend"] },
    {
      words: ["-contains=y\n", '-show=self.input["a b"]'],
      want: ['network:terraform_data.gateway\tinput["a b"]\tx\\ty\\n\\x1b'],
    },
    {
      words: ["-where", 'cidrcontains("10.0.9.0/24", self.input.ip)', "*terraform_data.*"],
      want: ["shop:terraform_data.app"],
    },
    { words: ["-show=self.id", "-id=web", "shop:*"], want: ["shop (workspace prod):terraform_data.web\tweb"] },
    { words: ["-contains=nowhere"], want: [] },
    {
      words: [
        '-show=[self.output.ip, self.output.token, self.input.ip, self.input["token"], keys(self.input)]',
        "*.app",
      ],
      want: ['shop:terraform_data.app\t["10.0.9.9","(sensitive value)","10.0.9.9","(sensitive value)",["ip","token"]]'],
    },
    {
      words: ["-contains=hunter2"],
      want: ["shop:random_password.db\tresult", "shop:terraform_data.app\tinput.token, output.token"],
    },
    {
      words: ["-show=nonsensitive(self.result)", "-show=self.length", "random_password.db"],
      want: ["shop:random_password.db\t(sensitive value)\t15"],
    },
    {
      words: ["-show=self.output", "terraform_data.app"],
      want: ['shop:terraform_data.app\t{"ip":"10.0.9.9","token":"(sensitive value)"}'],
    },
    {
      words: ["-show=self.result", "-show-sensitive", "random_password.db"],
      want: ["shop:random_password.db\thunter2-hunter2"],
    },
  ])("answers $words", async ({ words, want }) => {
    const { box, list } = repository();
    expect(await list(words)).toMatchObject({ code: 0, stdout: want.map((line) => `${line}\n`).join("") });
    expect(existsSync(`${box.directory}/shop/.terraform`)).toBe(false);
  });

  it.each([
    {
      words: ["-where=self.length > 1"],
      error: /Unsupported attribute.*self\.length for 3 objects.*try\(self\.length > 1, false\)/s,
    },
    { words: ["-where=self.id"], error: /Invalid condition/ },
    {
      words: ["-where=tonumber(self.result) > 1", "random_password.db"],
      error: /Invalid function argument.*self\.result/s,
    },
    { words: ["-where=id == 1"], error: /Write self\.id/ },
    { words: ["-where=self.id =="], error: /In -where=self\.id ==/ },
    { words: ['-show=try(file("main.tf"), 1)'], error: /Function not allowed/ },
    { words: ["-show=try(lenght(self), 1)"], error: /no function named "lenght"/ },
    { words: ["-contains="], error: /-contains is empty/ },
    { words: ["-where=true", "-where=false"], error: /only once/ },
    { words: ["-where=true", "*.nothing"], error: /Pattern matches nothing/ },
  ])("fails for $words", async ({ words, error }) => {
    const { code, stdout, stderr } = await repository().list(words);
    expect(stderr).toMatch(error);
    expect([code, (stdout + stderr).includes("hunter2")]).toEqual([1, false]);
  });

  it("names the workspaces that a plain list leaves out", async () => {
    const { code, stdout, stderr } = await repository().list([]);
    expect([code, stdout.split("\n").length - 1]).toEqual([0, 4]);
    expect(stderr).toContain("Left out: shop (workspace prod).");
  });

  it("says in JSON where each state was read, and which was not", async () => {
    const { code, stdout, stderr } = await repository(undefined, { "network/terraform.tfstate": "{" }).list([
      "-json",
      "-contains=10.0.3",
    ]);
    expect([code, stderr]).toEqual([1, expect.stringMatching(/network.*Error/s)]);
    expect(JSON.parse(stdout)).toMatchObject({
      format_version: "1.0",
      complete: false,
      objects: [{ root: "shop", workspace: "prod", address: "terraform_data.web", paths: ["input.ip"] }],
      states: [
        { root: "network", status: "not_read" },
        { root: "shop", workspace: "default", status: "read", backend: "local" },
        { root: "shop", workspace: "prod", location: expect.stringContaining("prod") },
      ],
    });
  });

  it.each([
    ["-contains=hunter"],
    ['-where=startswith(self.result, "h")', "random_password.db"],
    ['-where=try(nonsensitive(self.output.token) == "t-hunter2-hunter2", false)'],
    ['-where=can(regex("hunter", jsonencode(self)))'],
    ["-show=try(length(self.result), 0)", "-show=self"],
  ])("gives the same answer for any secret in read-only mode: %s", async (...words) => {
    const [first, second] = [
      await repository().list(words, readOnly),
      await repository("another-password-entirely").list(words, readOnly),
    ];
    expect(first).toEqual(second);
    expect(first.stdout).not.toContain("hunter");
  });

  it("shows neither values nor keys without a schema", async () => {
    const { list } = repository(undefined, withVault);
    expect(await list(["-contains=needle"])).toMatchObject({ code: 0, stdout: "vault:acme_secret.a\tdata[...]\n" });
    const shown = await list(["-show=self.id", "vault:*"]);
    expect(shown).toMatchObject({
      code: 1,
      stdout: "vault:acme_secret.a\t(failed)\nvault:terraform_data.alone\talone\nvault:terraform_data.user\t(failed)\n",
    });
    expect(shown.stderr).toMatch(/hashicorp\/acme is missing.*-root=vault\s+init/s);
    const guessed = await list(["-contains=needle"], readOnly);
    expect(guessed).toMatchObject({ code: 1, stdout: "" });
    expect(guessed).toEqual(await list(["-contains=wrong"], readOnly));
  });

  it("refuses a value that a missing module may have copied from a secret", async () => {
    const attributes = { input: typed({ token: "hunter2-hunter2" }), output: typed({ token: "hunter2-hunter2" }) };
    const { list } = repository(undefined, {
      "app/main.tf": 'module "relay" { source = "acme/relay/any" }\n',
      "app/terraform.tfstate": stateWith({
        "terraform_data.first": {
          ...attributes,
          extra: { sensitive_attributes: [[{ type: "get_attr", value: "input" }]] },
        },
        "terraform_data.second": { ...attributes, extra: { dependencies: ["terraform_data.first"] } },
      }),
    });
    const { code, stdout } = await list(["-show=self.output.token", "app:*"]);
    expect([code, stdout]).toEqual([
      1,
      "app:terraform_data.first\t(sensitive value)\napp:terraform_data.second\t(failed)\n",
    ]);
  });
});

it("searches one state, and keeps OpenTofu's -json for a plain list", async () => {
  const box = inProcessSandbox({
    "main.tf": "",
    "terraform.tfstate": stateWith({
      "terraform_data.a": { id: "new" },
      "terraform_data.b": { id: "old", extra: { deposed: "00000001" } },
    }),
  });
  const list = async (dialect, ...words) => (await box.run(["state", "list", ...words], { dialect })).stdout;
  expect(await list("tofu", "-contains=old")).toBe("terraform_data.b (deposed object 00000001)\tid\n");
  expect(await list("tofu", "-json")).toContain('"type":"resource_address"');
  expect(JSON.parse(await list("tofu", "-json", "-show=self.id", "*.a")).objects).toMatchObject([
    { values: { "self.id": "new" }, hidden: [] },
  ]);
  expect(JSON.parse(await list("terraform", "-json"))).toMatchObject({
    objects: [{}, {}],
    states: [{ location: expect.stringContaining("terraform.tfstate") }],
  });
});

describe.each([[[]], [["-json"]], [["-all"]]])("a plain list with %j in read-only mode", (options) => {
  const dialect = "terraform";
  it("does not confirm a secret ID", async () => {
    const extra = { sensitive_attributes: [[{ type: "get_attr", value: "id" }]] };
    const box = inProcessSandbox({
      "main.tf": 'terraform {\n  backend "local" {}\n}\n',
      "terraform.tfstate": stateWith({ "terraform_data.a": { id: "hunter2", extra }, "terraform_data.b": { id: "b" } }),
    });
    await box.run(["init"], { dialect });
    const list = (id, env) => box.run(["state", "list", ...options, `-id=${id}`], { dialect, env });
    expect((await list("hunter2", {})).stdout).toContain("terraform_data.a");
    expect(await list("hunter2", readOnly)).toEqual(await list("wrong", readOnly));
    expect((await list("b", readOnly)).stdout).toContain("terraform_data.b");
  });

  it("does not confirm a part of a secret key", async () => {
    const box = inProcessSandbox({
      "db/main.tf": 'output "s" {\n  value = "hunter2-hunter2"\n  sensitive = true\n}\n',
      "app/main.tf": `data "terraform_remote_state" "db" {
  backend = "local"\n  config = { path = "../db/terraform.tfstate" }\n}
resource "terraform_data" "x" { for_each = toset([data.terraform_remote_state.db.outputs.s]) }`,
    });
    const applied = await box.run(["apply", "-all", "-auto-approve"], { dialect });
    expect(applied.code, applied.stderr).toBe(0);
    const command = [...(options.includes("-all") ? [] : ["-chdir=app"]), "state", "list", ...options];
    const list = async (guess, env) => {
      const { code, stdout, stderr } = await box.run([...command, `terraform_data.x["${guess}"*]`], { dialect, env });
      return [code, stdout.replaceAll(guess, ""), stderr.replaceAll(guess, "")];
    };
    expect((await list("hun", {}))[0]).toBe(0);
    expect(await list("hun", readOnly)).toEqual(await list("xyz", readOnly));
  });
});

it("has the same search in the library", async () => {
  const { directory } = repository(undefined, withVault).box;
  const roots = await openAll({ directory, init: false });
  expect((await roots.search({ contains: "10.0.3.17" })).objects).toMatchObject([
    { root: "shop", workspace: "prod", paths: ["input.ip"] },
  ]);
  await expect(roots.search({ where: "self.length > 1" })).rejects.toThrow("Unsupported attribute");
  expect(await roots.search({ where: "self.length > 1", show: ["self.result"], allowIncomplete: true })).toMatchObject({
    isComplete: false,
    objects: [{ values: { "self.result": "(sensitive value)" }, hidden: ["self.result"] }],
  });
  const project = await open({ directory: `${directory}/vault`, init: false });
  expect((await project.state.search({ addresses: ["*.alone"], show: ["self.id"] })).objects).toMatchObject([
    { values: { "self.id": "alone" } },
  ]);
  const guarded = await openAll({ directory, init: false, readOnly: true });
  await expect(guarded.search({ showSensitive: true })).rejects.toThrow(/read-only/i);
});
