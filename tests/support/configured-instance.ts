// Resource instances and conditions for tests that call one step of the engine, without a walk.
import { parseAbsResourceInstance } from "@landform/addrs";
import { allResources, type CheckRule } from "@landform/config";
import { dynamicUnknown } from "@landform/cty";
import { type Diagnostic, formatRange } from "@landform/diagnostics";
import { traversalsIn } from "@landform/hcl";
import { impliedType } from "@landform/schema";
import { blockOf } from "../../packages/language/schema/src/testing.js";
import { errorAt } from "../../packages/run/engine/src/diagnostics.js";
import type { ModuleScope } from "../../packages/run/engine/src/evaluate/module-scope.js";
import type { ConfiguredInstance } from "../../packages/run/engine/src/resource/resource-block.js";
import { loadFiles, tofu } from "../../packages/run/engine/src/testing/engine-fixture.js";
import { expressionOf, notationScope } from "./value-notation.js";

const providerAddress = { module: [], provider: { hostname: "example.com", namespace: "acme", type: "test" } };

/** The instance `name` of the only block in `source`. Other options become members of its `block`. */
export async function configuredInstance(
  name: string,
  source: string,
  { dialect = tofu, schema = blockOf({}), provider = {}, ...members } = {},
): Promise<ConfiguredInstance> {
  const { module } = await loadFiles({ "main.tf": source }, dialect);
  const [config] = allResources(module);
  const block = {
    typeName: config.type,
    schema: { version: 0, block: schema },
    type: impliedType(schema),
    provider: { address: providerAddress, provider },
    dialect,
    functions: { settle: (work) => work() },
    ...members,
  };
  const address = parseAbsResourceInstance(name);
  return { name, address, config, block, scope: notationScope(dialect) };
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
