import { describe, expect, it } from "vitest";
import { inputsFromEnvironment } from "./inputs.js";
import { loadPolicySet } from "./load-policy-set.js";
import { created, policyWith, verdictsOf } from "./testing.js";

const load = (texts: string[], inputs = {}) =>
  loadPolicySet(
    texts.map((text, index) => ({ filename: `${index}.policy.hcl`, text })),
    inputs,
  );

describe("loading policies", () => {
  it.each([
    ['resource_policy "box" "rule" {}', "needs an enforce block"],
    ['resource_policy "box" "rule" {\nenforce {}\n}', '"condition"'],
    [policyWith("true") + policyWith("false"), "already declared"],
    [policyWith("true", 'enforcement_level = "soft"'), '"advisory"'],
    [policyWith("true", 'operations = ["read"]'), "An operation is"],
    [policyWith("true", 'operations = ["create", "delete"]'), "cannot judge both"],
    [policyWith("local.a", 'operations = ["create"]\nlocals { a = prior_attrs.a }'), "reads prior_attrs"],
    [policyWith("core::try(local.a, true)"), "local.a is not declared"],
    [policyWith("input.a"), "input.a is not declared"],
    [
      policyWith("false", 'filter = core::try(meta.tfe_workspace.tags.env, "") == "prod"'),
      "meta.tfe_workspace is known only",
    ],
    [policyWith('meta["tfe_stack"].deployment_name != "prod"'), "meta.tfe_stack is known only"],
    [policyWith("var.a"), 'no "var"'],
    [policyWith('meta.colour == ""'), 'no "colour"'],
    [policyWith("local.a", "locals {\na = local.b\nb = local.a\n}"), "depends on itself"],
    ["locals { a = attrs.a }", "Outside a policy"],
    [policyWith("length([]) == 0"), "Write core::length"],
    [policyWith('core::file("x") == ""'), 'no function "core::file"'],
    [policyWith("core::length() == 0"), "takes 1"],
    [policyWith('true ? true : core::gethttprequest("x")'), "does not have core::gethttprequest"],
    [policyWith('core::getdatasource("x", {})'), "does not have core::getdatasource"],
    [policyWith("plugin::own::check()"), "does not have plugin::own::check"],
    ["policy {\nplugins {}\n}", "does not run policy plugins"],
    ['policy {\nrequired_providers { aws = { source = "hashicorp/aws", version = "*" } }\n}', "constraint"],
    ['policy {\nrequired_providers { aws = { version = "1.0.0" } }\n}', '"source"'],
    ['input "a" { default = 1 }', '"type"'],
    ['input "a" { type = string }', "Set TFPOLICY_INPUT_a"],
    ['input "a" {\ntype = number\ndefault = "x"\n}', "default does not fit"],
  ])("refuses %j", (text, detail) => {
    const { set, diagnostics } = load([text]);
    expect(set).toBeUndefined();
    expect(diagnostics.map((each) => each.detail)).toEqual([expect.stringContaining(detail)]);
  });

  it("finds a local in the file, and then in the only other file that has it", () => {
    const local = "locals { a = true }\n";
    expect(load([local, policyWith("local.a")]).diagnostics).toEqual([]);
    expect(load([local, local + policyWith("local.a")]).diagnostics).toEqual([]);
    expect(load([local, local, policyWith("local.a")]).diagnostics).toMatchObject([
      { detail: expect.stringContaining("declared both") },
    ]);
  });

  it("reads inputs by their types, and shows no sensitive one", () => {
    const input = 'input "sizes" {\ntype = list(number)\nsensitive = true\n}\n';
    const inputs = inputsFromEnvironment({ TFPOLICY_INPUT_sizes: "[1, 2]", sizes: "[3]" });
    const text = input + policyWith("core::contains(input.sizes, 3)", "", "input.sizes");
    expect(verdictsOf(text, [created("box", "{}")], inputs)).toMatchObject([
      { messages: [{ text: "(sensitive value)" }] },
    ]);
    const { diagnostics } = load([input], { sizes: "hunter2" });
    expect(diagnostics).toMatchObject([{ summary: "Invalid value for policy input" }]);
    expect(JSON.stringify(diagnostics)).not.toContain("hunter2");
  });
});
