import {
  addressIn,
  argumentOf,
  automaticFiles,
  childrenOf,
  contentOf,
  expressionsInBody,
  expressionsOf,
  fileInputs,
  ModuleValues,
  nestedType,
} from "@landform/analysis";
import type { Module, ResourceConfig } from "@landform/config";
import { isWhollyKnown } from "@landform/cty";
import { type Expression, type FunctionCallExpression, functionCallsIn, traversalsIn } from "@landform/hcl";
import type { Finding, Rule } from "../../rule.js";
import { addressOf } from "./first-plan.js";

export const changingValue: Rule = {
  id: "landform_changing_value",
  summary: "Value changes in every plan",
  description:
    "`timestamp()`, `uuid()` and `bcrypt()` give a new result in every run, so an argument that uses them never stops changing. Provisioners, triggers, deployments and arguments in `ignore_changes` are not reported.",
  isDefault: true,
  example: `resource "aws_s3_bucket" "logs" {\n  tags = {\n    Created = timestamp()\n  }\n}\n`,
  *check(module) {
    const calls = expressionsOf(module.root.module).flatMap(({ expression }) => functionCallsIn(expression));
    const unreported = new Set(calls.filter(({ name }) => replacements.has(name)));
    if (unreported.size === 0) return;
    const values = new ModuleValues(module.root, module.surroundings, fileInputs(automaticFiles(module)));
    yield* findingsIn({ values, seen: new Set() }, unreported);
  },
};

const replacements = new Map([
  ["timestamp", "a time_static resource"],
  ["uuid", "a random_uuid resource"],
  ["bcrypt", "the bcrypt_hash of a random_password"],
]);

/** Arguments and keys that exist in order to cause a change, and write-only arguments, which cause none. */
const exempt = /trigger|keepers|redeploy|force|_wo$/i;

interface Scope {
  readonly values: ModuleValues;
  readonly caller?: Scope;
  /** The expressions that were searched already. */
  readonly seen: Set<Expression>;
}

function* findingsIn(scope: Scope, unreported: Set<FunctionCallExpression>): Generator<Finding> {
  const { module, path, children } = scope.values.node;
  for (const block of module.managedResources.values()) {
    const { ignoreChanges } = block.lifecycle;
    if (ignoreChanges === "all" || isTrigger(block, module)) continue;
    const { attributes, blocks } = contentOf(block.body);
    const members = [
      ...attributes.map(({ name, expression }) => [name, [expression]] as const),
      ...blocks.map((nested) => [nestedType(nested), expressionsInBody(nested.body)] as const),
    ];
    for (const [name, expressions] of members) {
      if (exempt.test(name) || ignoreChanges.some(({ root }) => root === name)) continue;
      for (const call of expressions.flatMap((expression) => callsBehind(expression, scope))) {
        if (!unreported.delete(call)) continue;
        const ignore = path.length === 0 ? `, or add ${name} to ignore_changes` : "";
        const detail = `${call.name}() makes ${name} of ${addressOf(path, block)} change in every plan. Use ${replacements.get(call.name)}${ignore}.`;
        yield { range: call.range, detail };
      }
    }
  }
  for (const node of children.values())
    for (const { values } of scope.values.childrenAt(node).slice(0, 1))
      yield* findingsIn({ values, caller: scope, seen: new Set() }, unreported);
}

/** Whether the block is likely to change on purpose, in order to run, replace or deploy something. */
function isTrigger({ type, name, provisioners, lifecycle }: ResourceConfig, module: Module): boolean {
  if (type !== "terraform_data") return type.endsWith("_deployment");
  const watched = [...module.managedResources.values()]
    .flatMap((each) => each.lifecycle.replaceTriggeredBy.flatMap((expression) => traversalsIn(expression)))
    .some((traversal) => addressIn(traversal)?.address === `${type}.${name}`);
  return watched || provisioners.length > 0 || (lifecycle.actionTriggers ?? []).length > 0;
}

/** The calls whose results certainly reach the value of `expression`, also through local values and variables. */
function callsBehind(expression: Expression, scope: Scope): readonly FunctionCallExpression[] {
  const { values, seen, caller } = scope;
  if (seen.has(expression)) return [];
  seen.add(expression);
  if (isWhollyKnown(values.evaluate(expression))) return [];
  const behind = (parts: readonly Expression[]) => parts.flatMap((part) => callsBehind(part, scope));
  switch (expression.kind) {
    case "call":
      if (replacements.has(expression.name)) return [expression];
      // A fallback may never be used, and the other functions return only a part of their argument.
      if (/^(?:try|coalesce)$/.test(expression.name)) return behind(expression.args.slice(0, 1));
      return /^(?:lookup|element|keys|length)$/.test(expression.name) ? [] : behind(expression.args);
    case "conditional": {
      const condition = values.evaluate(expression.condition);
      if (condition.kind !== "known") return [];
      return behind([condition.raw === true ? expression.whenTrue : expression.whenFalse]);
    }
    case "object":
      return behind(expression.items.flatMap(({ key, value }) => (exempt.test(key.literalName ?? "") ? [] : value)));
    case "index":
    case "relativeTraversal":
    case "splat":
      return [];
    case "for":
      return behind([expression.value]);
    case "traversal": {
      const { address = "", rest = [] } = addressIn(expression.traversal) ?? {};
      const [kind, name = ""] = rest.length === 0 ? address.split(".") : [];
      const { module, call } = values.node;
      const source = kind === "local" ? module.locals.get(name)?.expression : undefined;
      const argument = kind === "var" ? argumentOf(call?.body, name) : undefined;
      return argument && caller ? callsBehind(argument, caller) : behind(source ? [source] : []);
    }
    default:
      return behind(childrenOf(expression));
  }
}
