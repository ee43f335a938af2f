// Expressions may read and hash a string that is not UTF-8. These checks refuse it where it would reach an object.
import { expressionsInBody } from "@landform/analysis";
import type { ModuleNode, ResourceConfig } from "@landform/config";
import { applyPath, damagedPaths, hasDamagedString, type Path, type Value } from "@landform/cty";
import { DiagnosticList, type DiagnosticSink, type SourceRange } from "@landform/diagnostics";
import {
  type Body,
  damagedStringError,
  type Expression,
  evaluate,
  refuseDamaged,
  type Scope,
  walkExpressions,
} from "@landform/hcl";
import { modulesIn } from "../config-tree.js";
import { resourceSchema, type SchemaSource } from "../providers/schemas.js";
import { rangeAtPath } from "./range-at-path.js";

/** Report the damaged strings in `value`, which has the arguments of `body`. */
export function checkArgumentsForDamage(value: Value, body: Body, diags: DiagnosticSink): void {
  if (!hasDamagedString(value)) return;
  for (const path of damagedPaths(value)) diags.add(damagedStringError(rangeAtPath(body, path)));
}

/**
 * Report a root output that selects a damaged string, and return whether it does: its readers would pass replaced bytes on.
 * A whole resource or data source passes, because its other attributes are intact.
 */
export function refuseDamagedOutput(
  value: Value,
  range: SourceRange,
  root: ModuleNode,
  schemas: SchemaSource,
  diags: DiagnosticSink,
): boolean {
  if (!hasDamagedString(value)) return false;
  const shapes = [...modulesIn(root)]
    .flatMap(({ module }) => [...module.managedResources.values(), ...module.dataResources.values()])
    .flatMap((block) => resourceSchema(schemas, block.provider, block) ?? [])
    .map(({ block }) => [...block.attributes.keys(), ...block.blockTypes.keys()]);
  if (damagedPaths(value).every((path) => shapes.some((names) => leadsThrough(names, value, path)))) return false;
  diags.add(damagedStringError(range));
  return true;
}

/** Whether `path` selects one of `names` from an object that has them all. */
function leadsThrough(names: readonly string[], value: Value, path: Path): boolean {
  return path.some((step, index) => {
    if (step.kind !== "attribute" || !names.includes(step.name)) return false;
    const owner = applyPath(value, path.slice(0, index));
    return "type" in owner && names.every((name) => owner.type.kind === "object" && owner.type.attributes.has(name));
  });
}

/**
 * Report the first damaged string that the creation provisioners of a block would get. The apply checks that too, but by then
 * the object exists.
 */
export function checkProvisionersForDamage(
  { provisioners, connection }: Pick<ResourceConfig, "provisioners" | "connection">,
  scope: Scope,
  diags: DiagnosticSink,
): void {
  const creating = provisioners.filter(({ when }) => when === "create");
  if (creating.length === 0) return;
  const blocks = [connection, ...creating.flatMap((provisioner) => [provisioner, provisioner.connection])];
  const parts = blocks.flatMap((block) => (block ? [...expressionsInBody(block.body)] : [])).flatMap(templateParts);
  const found = new DiagnosticList();
  for (const part of parts)
    if (!callsLateFunction(part)) refuseDamaged(evaluate(part, scope, found), part.range, found);
  const problem = found.items.find(({ extra }) => extra?.kind === "refusedCall" && extra.isDamagedString);
  if (problem !== undefined) diags.add(problem);
}

/** A template that has `self` in it has no value yet, but its other parts have. */
function templateParts(expression: Expression): readonly Expression[] {
  if (expression.kind === "template") return expression.parts.flatMap(templateParts);
  return expression.kind === "tuple" ? expression.elements.flatMap(templateParts) : [expression];
}

/** These read files that the apply may write first, or run the code of providers and programs. */
const lateFunction = /^(?:core::)?(?:file|template)|^(?!core::).*::/;

function callsLateFunction(expression: Expression): boolean {
  let isFound = false;
  walkExpressions(expression, (part) => {
    isFound ||= part.kind === "call" && lateFunction.test(part.name);
  });
  return isFound;
}
