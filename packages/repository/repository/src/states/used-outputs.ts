import { expressionsOf } from "@landform/analysis";
import type { Module, ModuleNode, ResourceConfig } from "@landform/config";
import { asString } from "@landform/cty";
import { type Expression, type TraversalStep, walkExpressions } from "@landform/hcl";
import { stateReaders } from "./state-readers.js";

/** The steps of a reference, such as `["local", "network", "cidr"]`. A key is undefined if it is no literal string, or is given to `lookup`. */
type Path = readonly (string | undefined)[];

/** The attributes of `terraform_remote_state` and `tfe_outputs` that hold outputs. */
const outputAttributes = ["outputs", "values", "nonsensitive_values"];

/**
 * The names of the outputs that the code reads from a remote state data source, directly or through locals. Undefined
 * if it may read any, as when it passes all outputs to a function or module.
 */
export function usedOutputs(root: ModuleNode, block: ResourceConfig): readonly string[] | undefined {
  const module = moduleContaining(root, block);
  if (module === undefined || module.program !== undefined) return undefined;
  const names = stepsIntoOutputs(module, block).map(([name]) => name);
  return names.every((name) => name !== undefined) ? [...new Set(names)] : undefined;
}

/**
 * Whether a configuration uses the outputs of another state as a whole, as `keys` and `for_each` do. Its plan then
 * depends on which outputs exist. An index or `lookup` takes a single output, whatever its key is.
 */
export function usesWholeOutputs({ module, children }: ModuleNode): boolean {
  const isUsedWhole = (block: ResourceConfig): boolean =>
    stateReaders.has(block.type) && stepsIntoOutputs(module, block).some((steps) => steps.length === 0);
  return [...module.dataResources.values()].some(isUsedWhole) || [...children.values()].some(usesWholeOutputs);
}

/** For each reference that may read the outputs of `block`, its steps from the output's name on. */
function stepsIntoOutputs(module: Module, block: ResourceConfig): readonly Path[] {
  const isRepeated = block.count !== undefined || block.forEach !== undefined;
  return referencesIn(module).flatMap(([first, type, name, ...rest]) => {
    if (first !== "data" || type !== block.type || name !== block.name) return [];
    const [attribute, ...steps] = isRepeated ? rest.slice(1) : rest;
    return attribute === undefined || outputAttributes.includes(attribute) ? [steps] : [];
  });
}

function moduleContaining(node: ModuleNode, block: ResourceConfig): Module | undefined {
  if ([...node.module.dataResources.values()].includes(block)) return node.module;
  return [...node.children.values()]
    .map((child) => moduleContaining(child, block))
    .find((found) => found !== undefined);
}

/** All references in a module. A local that is only an alias for another reference is resolved where it is used. */
function referencesIn(module: Module): readonly Path[] {
  const aliases = new Map<string, Path>();
  const seen = new Set<Expression>();
  for (const { name, expression } of module.locals.values()) {
    const path = referenceStepsOf(expression, seen);
    if (path !== undefined) aliases.set(name, path);
  }
  const resolve = (path: Path, depth: number): Path => {
    const [first, name = "", ...rest] = path;
    const alias = first === "local" && depth < aliases.size ? aliases.get(name) : undefined;
    return alias === undefined ? path : resolve([...alias, ...rest], depth + 1);
  };
  const paths: Path[] = [];
  for (const { expression } of expressionsOf(module))
    walkExpressions(expression, (inner) => {
      const path = seen.has(inner) ? undefined : referenceStepsOf(inner, seen);
      if (path !== undefined) paths.push(resolve(path, 0));
    });
  return paths;
}

/**
 * The steps of a reference, or undefined for another expression. Its parts are added to `seen`, so they do not count
 * again.
 */
function referenceStepsOf(expression: Expression, seen: Set<Expression>): Path | undefined {
  const extend = (start: Path | undefined, steps: Path): Path | undefined => {
    if (start === undefined) return undefined;
    seen.add(expression);
    return [...start, ...steps];
  };
  switch (expression.kind) {
    case "traversal":
      return extend([expression.traversal.root], expression.traversal.steps.map(nameOf));
    case "relativeTraversal":
      return extend(referenceStepsOf(expression.source, seen), expression.steps.map(nameOf));
    case "index":
      return extend(referenceStepsOf(expression.collection, seen), [undefined]);
    case "call": {
      const [collection] = expression.name === "lookup" ? expression.args : [];
      return collection && extend(referenceStepsOf(collection, seen), [undefined]);
    }
    case "parentheses":
    case "templateWrap":
      return extend(referenceStepsOf(expression.inner, seen), []);
    default:
      return undefined;
  }
}

function nameOf(step: TraversalStep): string | undefined {
  if (step.kind === "attribute") return step.name;
  const isText = step.kind === "index" && step.key.kind === "known" && step.key.type.kind === "string";
  return isText ? asString(step.key) : undefined;
}
