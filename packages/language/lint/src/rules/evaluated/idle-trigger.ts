import { argumentOf, blocksOf, contentOf, environmentValues, type ModuleValues, nestedType } from "@landform/analysis";
import type { ResourceConfig } from "@landform/config";
import { asString, type Type } from "@landform/cty";
import { quoted } from "@landform/diagnostics";
import { type Body, didYouMean, type Expression, type TraversalStep } from "@landform/hcl";
import { runWithoutValues } from "../../context/runs.js";
import type { Rule } from "../../rule.js";

export const idleTrigger: Rule = {
  id: "landform_idle_trigger",
  summary: "Trigger never fires",
  description:
    'Unlike other expressions, `replace_triggered_by` needs `["key"]` for a map and `.name` for an object. With the other form, or a name that the value lacks, it silently never fires. Nor does a data source. Lint reads no schemas, so it checks the values of `terraform_data`, arguments that are given a map, and the usual maps such as `keepers`, `triggers`, `tags` and `labels`.',
  isDefault: true,
  example: `resource "random_pet" "build" {\n  keepers = { release = "1.4" }\n}\n\nresource "terraform_data" "server" {\n  lifecycle {\n    replace_triggered_by = [random_pet.build.keepers.release]\n  }\n}\n`,
  *check(module) {
    const resources = [...module.root.module.managedResources.values()];
    const triggers = resources.flatMap(({ lifecycle }) => lifecycle.replaceTriggeredBy);
    if (triggers.length === 0) return;
    // A finding must hold for any values of the variables.
    const values = environmentValues(module, { ...runWithoutValues(module).environment, maySetAnyVariable: true });
    for (const trigger of triggers) {
      const reason = whyIdle(stepsOf(trigger), values);
      if (reason !== undefined) yield { range: trigger.range, detail: `This trigger never fires. ${reason}` };
    }
  },
};

/** Providers declare these arguments as maps, so an object that is written for one becomes a map. */
const usualMaps = new Set([
  "keepers",
  "triggers",
  "tags",
  "tags_all",
  "labels",
  "annotations",
  "variables",
  "app_settings",
]);

/** These maps have no keys but the configured ones. */
const configuredMaps = new Set(["keepers", "triggers"]);

const dataAttributes = ["id", "input", "output", "triggers_replace", "store"];

/** `.name`, `["name"]`, or any other index. The `name` of `[each.key]` is not known. */
type Step =
  | { readonly kind: "attribute"; readonly name: string }
  | { readonly kind: "key"; readonly name?: string }
  | { readonly kind: "index" };

/** The steps of a reference, with its first name as an attribute. There are none for another kind of expression. */
function stepsOf(expression: Expression): readonly Step[] {
  if (expression.kind === "traversal") {
    const { root, steps } = expression.traversal;
    return [{ kind: "attribute", name: root }, ...steps.map(stepOf)];
  }
  if (expression.kind === "relativeTraversal") return [...stepsOf(expression.source), ...expression.steps.map(stepOf)];
  if (expression.kind !== "index") return [];
  const { collection, key } = expression;
  const isEachKey = key.kind === "traversal" && key.traversal.root === "each";
  return [...stepsOf(collection), { kind: isEachKey ? "key" : "index" }];
}

function stepOf(step: TraversalStep): Step {
  if (step.kind === "attribute") return step;
  const isKey = step.kind === "index" && step.key.kind === "known" && step.key.type.kind === "string";
  return isKey ? { kind: "key", name: asString(step.key) } : { kind: "index" };
}

function whyIdle([type, name, ...rest]: readonly Step[], values: ModuleValues): string | undefined {
  if (type?.kind !== "attribute" || name?.kind !== "attribute") return undefined;
  if (type.name === "data" || type.name === "ephemeral")
    return "Only managed resources have changes. Put the value in the input of a terraform_data resource, and list that.";
  const resource = values.node.module.managedResources.get(`${type.name}.${name.name}`);
  if (resource === undefined) return undefined;
  const steps = rest[0]?.kind === "attribute" ? rest : rest.slice(1);
  return resource.type === "terraform_data" ? inData(steps, resource, values) : inBody(steps, resource.body, values);
}

/** A `terraform_data` keeps the type of each value that it is given. */
function inData([step, ...rest]: readonly Step[], { body }: ResourceConfig, values: ModuleValues): string | undefined {
  if (step?.kind !== "attribute") return undefined;
  if (!dataAttributes.includes(step.name)) return lacks("terraform_data", step.name, dataAttributes);
  const value = values.argument(body, step.name === "output" ? "input" : step.name);
  return value && inType(rest, value.type, step.name);
}

function inBody([step, ...rest]: readonly Step[], body: Body, values: ModuleValues): string | undefined {
  const [next] = rest;
  if (step?.kind !== "attribute" || next === undefined) return undefined;
  const { name } = step;
  const block = contentOf(body).blocks.find((each) => nestedType(each) === name);
  if (block !== undefined) {
    const content = block.type === "dynamic" ? blocksOf(block.body, "content")[0] : block;
    return content && inBody(next.kind === "attribute" ? rest : rest.slice(1), content.body, values);
  }
  const argument = argumentOf(body, name);
  const type = argument && values.evaluate(argument).type;
  if (next.kind === "attribute" && (usualMaps.has(name) || type?.kind === "map")) return needsKey(name, next.name);
  if (next.kind !== "key" || next.name === undefined || !configuredMaps.has(name)) return undefined;
  if (type?.kind !== "object" || type.attributes.has(next.name)) return undefined;
  return lacks(name, next.name, [...type.attributes.keys()]);
}

/** `place` names the value that has `type`. */
function inType([step, ...rest]: readonly Step[], type: Type, place: string): string | undefined {
  if (step === undefined) return undefined;
  const inElement = `an element of ${place}`;
  switch (type.kind) {
    case "map":
      return step.kind === "attribute" ? needsKey(place, step.name) : inType(rest, type.element, inElement);
    case "list":
      return step.kind === "index" ? inType(rest, type.element, inElement) : undefined;
    case "object": {
      if (step.kind === "index") return undefined;
      if (step.name === undefined)
        return `A key selects nothing from ${place}, which is an object. Convert it with tomap(...).`;
      const attribute = type.attributes.get(step.name);
      if (attribute === undefined) return lacks(place, step.name, [...type.attributes.keys()]);
      if (step.kind === "attribute") return inType(rest, attribute, `${place}.${step.name}`);
      return `A key selects nothing from ${place}, which is an object. Write .${step.name}, or convert it with tomap(...).`;
    }
    default:
      return undefined;
  }
}

function needsKey(place: string, name: string): string {
  return `An attribute selects nothing from ${place}, which is a map. Write [${quoted(name)}] in place of .${name}.`;
}

function lacks(place: string, name: string, names: readonly string[]): string {
  return `There is no ${quoted(name)} in ${place}.${didYouMean(name, names) || " Correct the name, or remove the trigger."}`;
}
