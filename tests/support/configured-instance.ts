// Resource instances and conditions for tests that call one step of the engine, without a walk.
import type { CheckRule } from "@landform/config";
import { dynamicUnknown } from "@landform/cty";
import { type Diagnostic, formatRange } from "@landform/diagnostics";
import { traversalsIn } from "@landform/hcl";
import { blockOf } from "../../packages/language/schema/src/testing.js";
import { errorAt } from "../../packages/run/engine/src/diagnostics.js";
import type { ModuleScope } from "../../packages/run/engine/src/evaluate/module-scope.js";
import type { ConfiguredInstance } from "../../packages/run/engine/src/resource/resource-block.js";
import { tofu } from "../../packages/run/engine/src/testing/engine-fixture.js";
import { loadResource, resourceInstance } from "./resource-instance.js";
import { expressionOf, notationScope } from "./value-notation.js";

const providerAddress = { module: [], provider: { hostname: "example.com", namespace: "acme", type: "test" } };

/** The instance `name` of the only block in `source`. Other options become members of its `block`. */
export async function configuredInstance(
  name: string,
  source: string,
  { dialect = tofu, schema = blockOf({}), provider = {}, ...members } = {},
): Promise<ConfiguredInstance> {
  const { config } = await loadResource(source, dialect);
  const block = { provider: { address: providerAddress, provider }, dialect, ...members };
  const declared = { name, config, scope: notationScope(dialect) };
  return resourceInstance(declared, { version: 0, block: schema }, block).instance;
}

/** Its parts are in files of their own, named `condition`, `message` and `rule`. */
export function ruleOf(kind: CheckRule["kind"], condition: string, message = '"No."'): CheckRule {
  const parsed = expressionOf(condition, "condition");
  const range = expressionOf("rule", "rule").range;
  return { kind, condition: parsed, errorMessage: expressionOf(message, "message"), range };
}

/** `parent` as a validation has it: references are checked first. The name `undeclared` fails that check. */
export function validatingScope(parent: ModuleScope): ModuleScope {
  const expressions = (all, diags) => {
    for (const { root, range } of all.flatMap((expression) => traversalsIn(expression)))
      if (root === "undeclared") diags.add(errorAt(range, "Undeclared name", ""));
    return { variables: new Map([["undeclared", dynamicUnknown]]), parent };
  };
  return { parent, checks: { expressions } };
}

/** As in `error at main.tf:1,1-5: Summary`. */
export function headline({ severity, subject, summary }: Diagnostic): string {
  return `${severity}${subject === undefined ? "" : ` at ${formatRange(subject)}`}: ${summary}`;
}
