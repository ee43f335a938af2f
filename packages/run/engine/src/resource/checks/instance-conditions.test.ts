import { DiagnosticList } from "@landform/diagnostics";
import { indexStep } from "@landform/hcl";
import { expect, it } from "vitest";
import { configuredInstance, headline, ruleOf } from "../../../../../../tests/support/configured-instance.js";
import { evaluated } from "../../../../../../tests/support/value-notation.js";
import { conditionsHold } from "./instance-conditions.js";

const address = "module.m[0].test_object.a[1]";

/** Evaluate the conditions of one `kind`, in a block with the preconditions `pre` and the postconditions `post`. */
async function checked(kind: string, { pre = [], post = [], self, severity = "error" }) {
  const instance = await configuredInstance(address, 'resource "test_object" "a" {}');
  const preconditions = pre.map((condition) => ruleOf("precondition", condition));
  const postconditions = post.map((condition) => ruleOf("postcondition", condition));
  const config = { ...instance.config, preconditions, postconditions };
  const [effects, diags] = [[], new DiagnosticList()];
  const holds = await conditionsHold({ ...instance, config }, kind, self, severity, effects, diags);
  return { holds, effects, headlines: diags.items.map(headline) };
}

function recorded(status: string, more = {}) {
  const result = { address, status, failureMessages: status === "fail" ? ["No."] : [] };
  return [
    { kind: "check", check: { objectKind: "resource", configAddress: "module.m.test_object.a", result, ...more } },
  ];
}

it.each([
  { kind: "precondition", post: ["false"], effects: [] },
  { kind: "postcondition", pre: ["false"], effects: [] },
  { kind: "precondition", pre: ["true"], effects: recorded("pass") },
  { kind: "precondition", pre: ["unknown"], effects: recorded("unknown") },
  { kind: "precondition", pre: ["true"], post: ["false"], effects: recorded("pass", { awaitsObject: true }) },
  { kind: "postcondition", pre: ["false"], post: ["true"], effects: recorded("pass") },
])("each $kind holds among $pre and $post", async ({ kind, effects, ...rules }) => {
  expect(await checked(kind, rules)).toEqual({ holds: true, effects, headlines: [] });
});

it.each([
  { severity: "error", holds: false },
  { severity: "warning", holds: true },
])("a failure of severity $severity lets the instance go on: $holds", async ({ severity, holds }) => {
  const headlines = [`${severity} at condition:1,1-6: Resource precondition failed`];
  expect(await checked("precondition", { pre: ["false"], severity })).toEqual({
    holds,
    effects: recorded("fail"),
    headlines,
  });
});

it("a postcondition sees self beside the other names", async () => {
  const found = await checked("postcondition", {
    post: ["self.size == length(empty_map)"],
    self: evaluated("{ size = 0 }"),
  });
  expect(found).toEqual({ holds: true, effects: recorded("pass"), headlines: [] });
});

it.each([
  { self: undefined, want: "Unknown variable" },
  { self: indexStep(evaluated("[]"), evaluated("0"), undefined), want: "Invalid index" },
])("a missing self is reported as $want", async ({ self, want }) => {
  const headlines = [`error at condition:1,1-5: ${want}`];
  expect(await checked("postcondition", { post: ["self.ok"], self })).toEqual({
    holds: false,
    effects: recorded("error"),
    headlines,
  });
});
