// LANDFORM_POLICY_LIBRARY names a clone of hashicorp/prewritten-terraform-policy-library.

import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { loadPolicySet } from "./load-policy-set.js";
import { runPolicyTests } from "./run-tests.js";
import { policyWith } from "./testing.js";

function run(policy: string, text: string) {
  const policies = [
    { filename: "rules/a.policy.hcl", text: policy },
    { filename: "other/b.policy.hcl", text: policyWith("false") },
  ];
  const [file] = runPolicyTests(policies, [{ filename: "tests/a.policytest.hcl", text }]);
  return { errors: file?.diagnostics.map(({ summary }) => summary), passed: file?.cases.map(({ passed }) => passed) };
}

const target = 'policytest { targets = ["../rules/"] }\n';
const mock = (attrs: string, rest = "", labels = '"box" "a"') => `resource ${labels} {\nattrs = ${attrs}\n${rest}\n}\n`;
const fails = "expect_failure = true";

describe("policy tests", () => {
  it("pass if the verdict is the expected one, and never on an error", () => {
    const mocks = [
      mock("{ ok = true }"),
      mock("{ ok = false }", fails),
      mock("{ ok = true }", fails),
      mock("{}", fails),
    ];
    expect(run(policyWith("attrs.ok"), target + mocks.join("")).passed).toEqual([true, true, false, false]);
  });

  it("have references, skipped mocks, and inputs of the file and of a case", () => {
    const policy = `input "least" { type = number }\n${policyWith('core::length(core::getresources("lid", { box = attrs.id })) >= input.least')}`;
    const text = [
      `${target}inputs { least = 1 }\nlocals { id = "b1" }\n`,
      mock("{ box = box.a.id }", "skip = true", '"lid" "a"'),
      mock("{ id = local.id }"),
      mock('{ id = "b1" }', `${fails}\ninputs { least = 2 }`, '"box" "b"'),
    ];
    expect(run(policy, text.join(""))).toEqual({ errors: [], passed: [true, true] });
  });

  it("give a nested block the attributes that other mocks set, but not a map", () => {
    const policy = policyWith("attrs.side[0].lock == null && core::length(attrs.tags) == 1");
    const mocks =
      mock("{ side = [{}], tags = { a = 1 } }") + mock("{ side = [{ lock = 1 }], tags = { b = 1 } }", fails);
    expect(run(policy, target + mocks).passed).toEqual([true, true]);
  });

  it("use all policies without targets", () => {
    expect(run(policyWith("true"), mock("{}", fails)).passed).toEqual([true]);
  });

  it.each([
    ['policytest { targets = ["missing"] }', "Test target not found"],
    ["policytest {\nplugins {}\n}", "Policy plugins are not supported"],
    [mock("{ id = box.a.id }"), "Cycle in policy test"],
    [mock("{}", 'meta = { operation = "read" }'), "Invalid mock"],
    ['resource "box" "a" {}', "Invalid mock"],
  ])("refuse %j", (text, summary) => {
    expect(run(policyWith("true"), text)).toEqual({ errors: [summary], passed: [] });
  });
});

const library = process.env.LANDFORM_POLICY_LIBRARY;

describe.skipIf(library === undefined)("HashiCorp's library (needs LANDFORM_POLICY_LIBRARY)", () => {
  const read = (pattern: string) =>
    globSync(join(library ?? "", "policies", pattern)).map((filename) => ({
      filename,
      text: readFileSync(filename, "utf8"),
    }));

  it("loads as one set", () => {
    expect(loadPolicySet(read("**/*.policy.hcl")).diagnostics).toEqual([]);
  }, 60_000);

  it("agrees in every case", () => {
    const files = runPolicyTests(read("**/*.policy.hcl"), read("**/*.policytest.hcl"));
    expect(files.flatMap(({ diagnostics }) => diagnostics)).toEqual([]);
    const cases = files.flatMap(({ filename, cases }) =>
      cases.map(({ address, passed }) => ({ filename, address, passed })),
    );
    expect(cases.length).toBeGreaterThan(5000);
    expect(cases.filter(({ passed }) => !passed)).toEqual([]);
  }, 120_000);
});
