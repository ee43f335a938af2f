// Which parts of which expressions an error is about.
import {
  asMap,
  attributeStep,
  convert,
  isConversionError,
  type Path,
  rawEquals,
  type Type,
  type Value,
} from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { type Block, type Body, type Expression, evaluate, partialContentOf } from "@landform/hcl";
import { failureOf } from "../../evaluate/failure.js";
import { type Selector, selectorOf, stepOf } from "../../evaluate/selector.js";
import { decodesFile } from "../data-files/file-reads.js";
import { listElements, sizeOf, truthOf } from "../evaluations.js";
import type { UseContext } from "../use-context.js";
import { dynamicOf, typeOf } from "../uses-in-blocks.js";
import type { Named } from "./follower.js";
import { iterationsOf, valueIn } from "./iterations.js";

export interface Suspect extends Named {
  readonly selector: Selector;
  readonly context: UseContext;
  /** The error may be about another one. */
  readonly isDoubtful?: boolean;
}

/** The parts of `expression` that made it fail, or made it false. */
export function suspectsIn(expression: Expression, context: UseContext): readonly Suspect[] {
  const whole = { expression, selector: [], context };
  if (expression.kind === "index") return [whole, { ...whole, expression: expression.key }];
  if (expression.kind !== "call") return [whole];
  if (expression.name === "try" && valueIn(expression, context) === undefined)
    return expression.args.flatMap((argument) => failingPartOf(argument, context));
  // A file that cannot be decoded has no parts, and the function's message says where it is wrong.
  if (decodesFile(expression) && valueIn(expression, context) === undefined) return [doubted(whole)];
  const [loop] = expression.args;
  if (expression.name !== "alltrue" || loop?.kind !== "for") return [whole];
  const verdictOf = (each: Expression | undefined, inner: UseContext) =>
    each === undefined || truthOf(valueIn(each, inner) ?? "unknown");
  const kept = iterationsOf(loop, context).filter((inner) => verdictOf(loop.condition, inner) !== false);
  const failed = kept.filter((inner) => verdictOf(loop.condition, inner) && verdictOf(loop.value, inner) === false);
  if (failed.length > 0) return failed.flatMap((inner) => suspectsIn(loop.value, inner));
  return [{ ...whole, isDoubtful: true }];
}

function failingPartOf(argument: Expression, context: UseContext): readonly Suspect[] {
  const diags = new DiagnosticList();
  const [scope] = context.evaluations;
  evaluate(argument, scope, diags);
  const failed = diags.items.map(failureOf).find(Boolean);
  if (failed !== undefined && "expression" in failed && failed.scope === scope)
    return suspectsIn(failed.expression, context);
  return [{ expression: argument, selector: [], context, isDoubtful: true }];
}

/** The first part of `value` that does not fit `type`. */
export function unfitPart(value: Value | undefined, type: Type): Selector {
  if (value === undefined || value.marks.size > 0 || sizeOf(value) === undefined || value.type.kind === "set")
    return [];
  const isKeyed = ({ kind }: Type) => kind === "map" || kind === "object";
  if (isKeyed(type) !== isKeyed(value.type)) return [];
  if (type.kind === "object") {
    const missing = type.attributes.keys().find((name) => !type.optional.has(name) && !asMap(value).has(name));
    if (missing !== undefined) return [missing];
  }
  for (const [key, part] of listElements(value)) {
    const inner = type.kind === "object" ? type.attributes.get(String(stepOf(key))) : elementTypeOf(type);
    if (inner && isConversionError(convert(part, inner))) return [stepOf(key), ...unfitPart(part, inner)];
  }
  return [];
}

function elementTypeOf(type: Type): Type | undefined {
  return "element" in type ? type.element : undefined;
}

/** The arguments at a provider's `path`, in the blocks that `body` has expanded to. `type` is that of its value. */
export function argumentsAt(body: Body, type: Type, path: Path, context: UseContext): readonly Suspect[] {
  if (type.kind !== "object") return [];
  const [first, ...rest] = path;
  if (first === undefined) {
    const all = [...type.attributes.keys()].flatMap((name) => argumentsAt(body, type, [attributeStep(name)], context));
    return all.map(doubted);
  }
  const inner = first.kind === "attribute" ? type.attributes.get(first.name) : undefined;
  if (first.kind !== "attribute" || inner === undefined) return [];
  const { name } = first;
  const blockRules = [
    { type: name, labels: [] },
    { type: "dynamic", labels: ["type"] },
  ];
  const schema = { attributes: [{ name }], blocks: blockRules };
  const { attributes, blocks } = partialContentOf(body, schema, new DiagnosticList()).content;
  const expression = attributes.get(name)?.expression;
  if (expression !== undefined) return [{ expression, name, selector: selectorOf(upToSet(rest, inner)), context }];
  const expanded = blocks
    .filter((block) => typeOf(block) === name)
    .flatMap((block) => {
      const dynamic = dynamicOf(block);
      if (dynamic === undefined) return [{ body: block.body, context }];
      return iterationsOf(dynamic, context).map((each) => ({ body: dynamic.content, context: each }));
    });
  const key = rest[0]?.kind === "index" ? rest[0].key : undefined;
  const further = key === undefined ? rest : rest.slice(1);
  const index = key && inner.kind === "list" ? stepOf(key) : undefined;
  const isCounted = blocks.every((block) => typeOf(block) !== name || hasKnownLength(block, context));
  const chosen = typeof index === "number" && isCounted ? expanded.slice(index, index + 1) : expanded;
  const found = chosen.flatMap((each) => argumentsAt(each.body, elementTypeOf(inner) ?? inner, further, each.context));
  if (chosen.length === 1) return found;
  // An element of a set is named by its value.
  const wanted = key?.kind === "known" && key.type.kind === "object" && further.length === 1 ? asMap(key) : undefined;
  const equal = found.filter((each) => {
    const [given, value] = [wanted?.get(each.name ?? ""), valueIn(each.expression, each.context)];
    return given && value && rawEquals(given, value);
  });
  return equal.length === 1 ? equal : found.map(doubted);
}

function hasKnownLength(block: Block, context: UseContext): boolean {
  const dynamic = dynamicOf(block);
  return dynamic === undefined || sizeOf(valueIn(dynamic.collection, context) ?? "unknown") !== undefined;
}

function doubted(suspect: Suspect): Suspect {
  return { ...suspect, isDoubtful: true };
}

/** The steps of `path` before the first set, whose elements have no position. */
function upToSet([step, ...rest]: Path, type: Type | undefined): Path {
  if (step === undefined || type === undefined || type.kind === "set") return [];
  const inner = type.kind === "object" && step.kind === "attribute" ? type.attributes.get(step.name) : undefined;
  return [step, ...upToSet(rest, inner ?? elementTypeOf(type))];
}
