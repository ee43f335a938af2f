import path from "node:path";
import { describe, expect, it } from "vitest";
import { findSourceUses, isSource } from "./source-uses.js";
import { repositoryOf } from "./testdata/repository.js";

it.each([
  ...["hashicorp/aws", "./m", "m\\n", ".", ".."].map((text) => [text, true]),
  ...["t.a", 't.a["x/y"]', "..."].map((text) => [text, false]),
])("%s is a source: %s", (text, want) => {
  expect(isSource(text)).toBe(want);
});

/** Asks all questions of one repository. Each use is given as its `fields`, and an error as its summary. */
async function expectAnswers(files, fields, answers) {
  const { directory, picture } = await repositoryOf(files);
  const found = {};
  for (const text of Object.keys(answers)) {
    const { uses, summary } = await findSourceUses(picture, text.replace("TOP", directory), directory);
    found[text] = summary ?? uses.map((use) => fields.map((field) => use[field] ?? "-").join(" ")).join("; ");
  }
  expect(found).toEqual(answers);
}

describe("a provider", () => {
  const requiring = (name, body) => `terraform {\nrequired_providers {\n${name} = { ${body} }\n}\n}\n`;
  const lock = (source) => `provider "${source}" {\nversion = "3.6.2"\n}\n`;

  it("is found once in each root, with all its constraints", () =>
    expectAnswers(
      {
        "main.tf": `${requiring("a", 'version = "~> 3.0"')}provider "a" { version = "> 1.0" }\nmodule "m" { source = "./m" }
provider "configured" {}\nresource "used_thing" "x" {}\nimport {\nto = imported_thing.x\nid = "i"\n}`,
        "m/main.tf": `${requiring("a", 'version = "~> 3.0"')}module "n" { source = "./n" }`,
        "m/n/main.tf": requiring("own", 'source = "example.test/acme/a"'),
      },
      ["address", "line", "constraint"],
      {
        "hashicorp/a": "provider.a 3 ~> 3.0, > 1.0",
        "hashicorp/configured": "provider.configured 8 -",
        "hashicorp/used": "provider.used 9 -",
        "hashicorp/imported": "provider.imported 10 -",
        "acme/a": "provider.a 3 -",
        "example.test/acme/a": "provider.a 3 -",
        "other.test/acme/a": "",
      },
    ));

  it.each([
    {
      required: "hashicorp/a",
      locked: "registry.terraform.io/hashicorp/a",
      want: "registry.terraform.io/hashicorp/a 3.6.2",
    },
    {
      required: "hashicorp/a",
      locked: "registry.opentofu.org/hashicorp/a",
      want: "registry.opentofu.org/hashicorp/a 3.6.2",
    },
    {
      required: "example.test/hashicorp/a",
      locked: "example.test/hashicorp/a",
      want: "example.test/hashicorp/a 3.6.2",
    },
    {
      required: "example.test/hashicorp/a",
      locked: "registry.terraform.io/hashicorp/a",
      want: "example.test/hashicorp/a -",
    },
  ])("$required has the version that is locked for $locked: $want", ({ required, locked, want }) =>
    expectAnswers(
      {
        "main.tf": requiring("a", `source = "${required}"`),
        ".terraform-version": "1.11.4",
        ".terraform.lock.hcl": lock(locked),
      },
      ["source", "version"],
      { "hashicorp/a": want },
    ),
  );
});

describe("a module", () => {
  const calls = (sources) =>
    Object.entries(sources)
      .map(([name, source]) => `module "${name}" { source = "${source}" }\n`)
      .join("");

  it("is found by its directory", () =>
    expectAnswers(
      {
        "main.tf": calls({ a: "./modules/a", far: "modules/b/aws" }),
        "modules/a/main.tf": calls({ b: "../b", top: "../b/aws" }),
        "modules/b/main.tf": "",
        "modules/b/aws/main.tf": "",
      },
      ["address", "source"],
      {
        "./modules/a": "module.a ./modules/a",
        "modules/b": "module.a.module.b ../b",
        "TOP/modules/b": "module.a.module.b ../b",
        ".": "",
        "./none": "Module not found",
        "../none-of-this-name": "Module not found",
        "TOP/none": "Module not found",
        "a/../b/c/d/e": "Invalid source",
      },
    ));

  it("is found by its address in a registry", () =>
    expectAnswers(
      {
        "main.tf": `module "pinned" {\nsource = "acme/vpc/aws"\nversion = "4.1.7"\n}
${calls({ inner: "acme/vpc/aws//inner", hosted: "example.test/acme/vpc/aws", other: "acme/db/aws", git: "github.com/acme/vpc" })}module "broken" {}`,
      },
      ["address", "constraint"],
      {
        "ACME/vpc/aws": "module.pinned 4.1.7; module.inner -; module.hosted -",
        "acme/vpc/aws//inner": "module.inner -",
        "example.test/acme/vpc/aws": "module.hosted -",
        "acme/vpc/google": "",
      },
    ));

  it("is found by its repository, over any protocol, and is shown without credentials", () => {
    const sources = {
      https: "git::https://me:secret@example.test/m.git//a?ref=v1&token=secret",
      ssh: "git::ssh://git@example.test/m?ref=v2",
      plain: "git::https://example.test/m/",
      other: "git::https://example.test/m.github",
      registry: "acme/m/aws",
    };
    const [https, ssh, plain] = [
      "git::https://example.test/m.git//a v1",
      "git::ssh://git@example.test/m v2",
      "git::https://example.test/m/ -",
    ];
    return expectAnswers({ "main.tf": calls(sources) }, ["source", "constraint"], {
      "git::https://example.test/m.git": `${https}; ${ssh}; ${plain}`,
      "git::https://example.test/m?ref=v2": ssh,
      "git::https://example.test/m.git//a/": https,
      "git::https://example.test/m.git//b": "",
      "git::https://other.test/m": "",
    });
  });

  it("is told apart from others in its repository, and from other repositories", () => {
    const sources = {
      top: "git::https://example.test/m.git//.",
      ab: "git::https://example.test/m.git//ab",
      a_b: "git::https://example.test/m.git//a/b",
      hidden: "git::https://example.test/m.git//.ab",
      archive: "https://example.test/m.zip",
      other: "git::https://example.test/m.git/n",
    };
    return expectAnswers({ "main.tf": calls(sources) }, ["address"], {
      "git::ssh://example.test/m//.": "module.top; module.ab; module.a_b; module.hidden",
      "git::ssh://example.test/m//ab": "module.ab",
      "s3::https://example.test/m.zip": "module.archive",
      "git::https://example.test/m/n": "",
      "git::https://example.test/m.git/n": "module.other",
    });
  });

  it("is found as the source of a unit", () => {
    const unit = (source) => `terraform { source = "${source}" }`;
    const files = {
      "modules/app/main.tf": "",
      "local/terragrunt.hcl": unit("../modules//app"),
      "whole/terragrunt.hcl": unit("../modules/app"),
      "git/terragrunt.hcl": unit("git::https://me:secret@example.test/m.git//app?ref=v1"),
      "registry/terragrunt.hcl": unit("tfr:///acme/vpc/aws?version=4.1.7"),
      "plain/terragrunt.hcl": "",
      "plain/main.tf": "",
    };
    return expectAnswers(files, ["root", "kind", "address", "source", "constraint"], {
      "./modules/app":
        "local module terraform.source ../modules//app -; whole module terraform.source ../modules/app -",
      "git::https://example.test/m//app": "git module terraform.source git::https://example.test/m.git//app v1",
      "acme/vpc/aws": expect.stringMatching(/^registry module terraform.source \S+acme\/vpc\/aws 4.1.7$/),
    });
  });
});

it("names the roots that may have further uses", async () => {
  const { directory, picture } = await repositoryOf({
    "a/main.tf": 'provider "a" {}\nmodule "far" { source = "acme/far/aws" }',
    "b/main.tf": 'provider "a" {}',
  });
  const { uses, gaps } = await findSourceUses(picture, "hashicorp/a", directory);
  expect(uses.map(({ file }) => file)).toEqual(["a", "b"].map((root) => path.join(directory, root, "main.tf")));
  expect(gaps).toEqual(new Map([["a", ["module.far is not installed"]]]));
});
