import { type AnalyzedModule, addressIn, argumentOf } from "@landform/analysis";
import type { Module, VariableConfig } from "@landform/config";
import { mapOf, objectOf, type Type } from "@landform/cty";
import { formatRange } from "@landform/diagnostics";
import { didYouMean, type Expression, type Traversal } from "@landform/hcl";
import { type DroppedAttribute, droppedAttributes } from "../../dropped-attributes.js";
import type { Finding, Rule } from "../../rule.js";
import { topBlocks } from "../../syntax.js";

export const droppedAttribute: Rule = {
  id: "landform_dropped_attribute",
  summary: "Attribute is dropped",
  description:
    "An object in a module's argument or a variable's default has an attribute that the variable's type lacks, so its value never arrives. A local value or `each.value` may have other uses, so its attribute is reported only if it is close to an optional one that is not set. A module from a registry is checked once it is installed.",
  isDefault: true,
  example: {
    "main.tf": `module "db" {\n  source   = "./db"\n  settings = { size = 20, protcted = true }\n}\n`,
    "db/main.tf": `variable "settings" {\n  type = object({ size = number, protected = optional(bool, false) })\n}\n`,
  },
  check(module) {
    const findings = new Map<string, Finding>();
    for (const given of givenValues(module))
      for (const { name, nameRange, unset } of droppedFrom(given, module.root.module)) {
        const advice = didYouMean(name, unset) || " Correct its name, or remove it.";
        const detail = `The type of ${given.address} has no such attribute, so its value is dropped.${advice}`;
        // A local value that several calls use has one mistake.
        findings.set(formatRange(nameRange), { range: nameRange, detail });
      }
    return findings.values();
  },
};

interface GivenValue {
  readonly expression: Expression;
  readonly variable: VariableConfig;
  readonly address: string;
  /** The `for_each` of the call. */
  readonly forEach?: Expression | undefined;
}

/** The defaults of the module's variables, and the arguments of its calls. */
function* givenValues(module: AnalyzedModule): Generator<GivenValue> {
  for (const { labels, body } of topBlocks(module, "variable", 1)) {
    const variable = module.root.module.variables.get(labels[0] ?? "");
    const expression = argumentOf(body, "default");
    if (variable && expression) yield { expression, variable, address: `var.${variable.name}` };
  }
  for (const [name, child] of module.root.children)
    for (const variable of child.module.variables.values()) {
      const expression = argumentOf(child.call?.body, variable.name);
      const forEach = child.call?.forEach;
      if (expression) yield { expression, variable, forEach, address: `var.${variable.name} of module.${name}` };
    }
}

function droppedFrom({ expression, variable, forEach }: GivenValue, { locals }: Module): readonly DroppedAttribute[] {
  // This also ends the search in local values that refer to each other.
  const searched = new Map<Expression, Set<Type>>();
  const typosInLocal = (reference: Traversal, type: Type): readonly DroppedAttribute[] => {
    const target = reference.root === "local" ? addressIn(reference) : undefined;
    const local = target?.rest.length === 0 ? locals.get(target.address.slice("local.".length)) : undefined;
    if (local === undefined) return [];
    const types = searched.get(local.expression) ?? new Set();
    if (types.has(type)) return [];
    searched.set(local.expression, types.add(type));
    return droppedAttributes(local.expression, type, typosInLocal).filter(isTypo);
  };
  return droppedAttributes(expression, variable.constraint, (reference, type) => {
    if (reference.root !== "each") return typosInLocal(reference, type);
    const collection = collectionType(reference, type);
    return forEach && collection ? droppedAttributes(forEach, collection, typosInLocal).filter(isTypo) : [];
  });
}

function isTypo({ name, unset }: DroppedAttribute): boolean {
  return didYouMean(name, unset) !== "";
}

/** The type that `for_each` needs to give `type` to a reference such as `each.value` or `each.value.settings`. */
function collectionType({ steps }: Traversal, type: Type): Type | undefined {
  const names = steps.flatMap((step) => (step.kind === "attribute" ? [step.name] : []));
  if (names[0] !== "value" || names.length < steps.length) return undefined;
  return mapOf(names.slice(1).reduceRight((inner, name) => objectOf({ [name]: inner }), type));
}
