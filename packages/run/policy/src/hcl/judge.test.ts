import { describe, expect, it } from "vitest";
import type { Subject } from "./subjects.js";
import { created, policyWith, valueFrom, verdictsOf } from "./testing.js";

const outcomes = (text: string, ...subjects: Subject[]) => verdictsOf(text, subjects).map(({ outcome }) => outcome);

describe("a verdict", () => {
  it.each([
    ['attrs.name == "a"', "pass"],
    ['attrs.name == "b"', "fail"],
    ['attrs.id == "b"', "unknown"],
    ['attrs.id == "b" && attrs.name == "b"', "fail"],
    ['core::try(attrs.id, "") == ""', "unknown"],
    ['core::valuetostring(attrs.id) == "(unknown)"', "unknown"],
    ["attrs.missing", "error"],
    ["attrs.none", "error"],
    ["attrs.name", "error"],
    ["core::try(true ? core::misspelled(1) : true, true)", "error"],
    ['core::regex_match(attrs.name, "^a$") && core::contains_substring("abc", "b")', "pass"],
    ['core::semvercmp("1.2.0", "1.10.0") == -1 && core::semverconstraint("1.2.0", "~> 1.1")', "pass"],
    ['core::semverconstraint("new", "> 1")', "error"],
    ['core::type(attrs.name) == "string" && core::timecmp(core::timestamp(), "2020-01-01T00:00:00Z") == 1', "pass"],
    ['meta.type == "box" && meta.operation == "create"', "pass"],
  ])("of %s is %s", (condition, outcome) => {
    expect(outcomes(policyWith(condition), created("box", '{ name = "a", id = late, none = null }'))).toEqual([
      outcome,
    ]);
  });

  it("waits for an unknown filter only if a condition is not met", () => {
    const boxes = ["kind = late, ok = true", "kind = late, ok = false", 'kind = "y", ok = false', "ok = true"];
    const text = policyWith("attrs.ok", 'filter = attrs.kind == "x"');
    expect(outcomes(text, ...boxes.map((attrs) => created("box", `{ ${attrs} }`)))).toEqual([
      "pass",
      "unknown",
      "error",
    ]);
  });

  it("keeps its message when parts are secret, unknown or faulty", () => {
    const message = ["name", "key", "id", "missing"].map((name) => `\${attrs.${name}}`).join(", ");
    const box = created("box", '{ name = "a", key = [secret], id = late }');
    expect(verdictsOf(policyWith("false", "", `"${message}"`), [box])).toMatchObject([
      { outcome: "fail", messages: [{ text: "a, (sensitive value), (known after apply), (not available)" }] },
    ]);
  });

  it.each(["core::parseint(attrs.key, 10) > 0", "{ a = true }[attrs.key]", 'core::regex("x", attrs.key) == ""'])(
    "quotes no secret in the error of %s",
    (condition) => {
      const [verdict] = verdictsOf(policyWith(condition), [created("box", "{ key = secret }")]);
      expect(verdict?.outcome).toBe("error");
      expect(JSON.stringify(verdict?.diagnostics)).not.toContain("hunter2");
    },
  );

  it("takes its level from an input", () => {
    const text = `input "level" {\ntype = string\ndefault = "advisory"\n}\n${policyWith("false", "enforcement_level = input.level")}`;
    expect(verdictsOf(text, [created("box", "{}")])).toMatchObject([{ level: "advisory" }]);
    expect(verdictsOf(text, [created("box", "{}")], { level: "mandatory" })).toMatchObject([{ level: "mandatory" }]);
  });
});

describe("what a policy judges", () => {
  const box = created("box", "{ size = 1 }");
  const all: Subject[] = [
    box,
    { ...box, operation: "update", priorAttrs: box.attrs },
    { ...box, operation: "delete", attrs: undefined, priorAttrs: box.attrs },
    { ...box, operation: "no-op" },
  ];

  it.each([
    ["true", "", ["create", "update", "no-op"]],
    ["true", "operations = []", ["create", "update", "delete", "no-op"]],
    ["core::try(prior_attrs.size, 1) == 1", "", ["create", "update"]],
    ["attrs.size == null && prior_attrs.size == 1", 'operations = ["delete"]', ["delete"]],
  ])("follows from %s and %s", (condition, rest, operations) => {
    const expected = operations.map((operation) => ({ outcome: "pass", subject: { operation } }));
    expect(verdictsOf(policyWith(condition, rest), all)).toMatchObject(expected);
  });

  it("includes modules by their source, with or without the default registry", () => {
    const text = 'module_policy "acme/*/aws" "pinned" {\nenforce { condition = meta.version != null }\n}';
    const module = (source: string, meta = {}): Subject => ({ kind: "module", address: "module.a", source, meta });
    const pinned = module("registry.terraform.io/acme/vpc/aws", { version: valueFrom('"1.0.0"') });
    expect(outcomes(text, pinned, module("acme/vpc/aws"), module("acme/aws"))).toEqual(["pass", "fail"]);
  });

  it("includes providers whose configuration is not known yet", () => {
    const text = 'provider_policy "*" "region" {\nenforce { condition = meta.type == "aws" && attrs.region == "x" }\n}';
    const provider = (type: string): Subject => ({ kind: "provider", address: type, type, attrs: undefined, meta: {} });
    expect(outcomes(text, provider("aws"), provider("google"))).toEqual(["unknown", "fail"]);
  });
});
