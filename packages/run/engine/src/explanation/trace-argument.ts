import { moduleAt } from "@landform/config";
import { attributeStep, type Path } from "@landform/cty";
import type { Body, Expression } from "@landform/hcl";
import { type IgnoredPath, ruleMatches, type Written } from "@landform/plan";
import { writtenAt } from "../evaluate/written-argument.js";
import type { ExpressionContext } from "../walk/relevance/reference-sources.js";
import { changedLeavesAt, stepsOf } from "./changed-leaves.js";
import { outcomeOf } from "./evaluations.js";
import type { Explaining } from "./explaining.js";
import { traceExpression, traceUses } from "./find-origins.js";
import { firstNewBlock } from "./new-block.js";
import { contextAt } from "./origin-trace.js";
import { withProgramOrigins } from "./program-origins.js";
import type { Use } from "./use.js";
import { type Names, type NestedArgument, namesInSchema, usesInBlocks } from "./uses-in-blocks.js";

export interface TracedArgument {
  readonly written: Written;
  /** It is written, but evaluates to null. */
  readonly isNull: boolean;
}

/** What the resource block says about the attribute at `path`. */
export function traceArgument(path: Path, explaining: Explaining): TracedArgument | undefined {
  const { place, change } = explaining;
  const names = (): Names => {
    const paths = withoutIgnored(changedLeavesAt(change.change, path).map(stepsOf), explaining);
    const [first] = path;
    return namesIn(paths.length > 0 || first?.kind !== "attribute" ? paths : [[first.name]]);
  };
  return place && traceInBody(place.block.body, path, names, place, explaining);
}

/** A new element of a collection has values that a rule ignores, but they are not why the object is updated. */
function withoutIgnored(paths: readonly (readonly string[])[], { change, rules }: Explaining): typeof paths {
  if (change.change.action !== "update") return paths;
  const ignored = rules.flatMap((rule) =>
    rule.ignoreChanges !== "all" && ruleMatches(rule, change.address) ? rule.ignoreChanges : [],
  );
  const others = paths.filter((steps) => !ignored.some((start) => startsWith(steps, start)));
  return others.length > 0 ? others : paths;
}

function startsWith(steps: readonly string[], start: IgnoredPath): boolean {
  return start.every(
    (step, at) => step.kind === "splat" || steps[at] === (step.kind === "attribute" ? step.name : String(step.key)),
  );
}

/**
 * The argument of the provider block that fills in the attribute at `path`: one of the same name, such as `project`, or a
 * default for a word of its name, such as `default_tags` for `tags_all`.
 */
export function traceProviderSetting([first, ...rest]: Path, explaining: Explaining): Written | undefined {
  const { config, schemas, change } = explaining;
  const { module, provider, alias } = change.provider;
  const node = moduleAt(config, module);
  const schema = schemas.get(provider)?.provider.block;
  if (first?.kind !== "attribute" || node === undefined || schema === undefined) return undefined;
  const block = [...node.module.providerConfigs.values()].find(
    (each) => each.alias === alias && node.module.configuredProviders.get(each.name)?.type === provider.type,
  );
  const all = namesInSchema(schema);
  const words = first.name.split("_");
  const name = [first.name, ...words.map((word) => `default_${word}`)].find((each) => all.has(each));
  const inner = all.get(name ?? "");
  if (block === undefined || name === undefined || inner === undefined) return undefined;
  const path = [name, ...words.filter((word) => inner.has(word))].map((step) => attributeStep(step));
  const place = { node, module: change.address.module.slice(0, module.length) };
  const traced = traceInBody(block.body, [...path, ...rest], () => new Map([[name, inner]]), place, explaining);
  const mayBeSecret = schema.attributes.get(name)?.sensitive === true || name === first.name;
  return traced && { ...traced.written, hideStrings: true, ...(mayBeSecret && { mayBeSecret }) };
}

function traceInBody(
  body: Body,
  path: Path,
  names: () => Names,
  place: ExpressionContext,
  explaining: Explaining,
): TracedArgument | undefined {
  const found = writtenAt(body, path);
  if (found === undefined) return undefined;
  const context = contextAt(place, explaining);
  if (found.part !== undefined)
    return {
      written: traceExpression(found.part, place, explaining, context),
      isNull: isNull({ context, ...found.part }),
    };
  const before = explaining.compared?.before;
  const range = (found.blocks && before && firstNewBlock(found.blocks, before, context)?.headerRange) ?? found.range;
  const traced = explaining.budget.attempt((): TracedArgument => {
    const nested = usesInBlocks(body, names(), context, "some");
    const trace = (uses: readonly Use[]) => traceUses(uses, place, explaining);
    const origins = withProgramOrigins(range, trace(nested.uses), explaining.compared, trace);
    return { written: { range, origins }, isNull: nested.arguments.every(isNull) };
  });
  return traced ?? { written: { range, origins: [], isUntraced: true }, isNull: false };
}

const neverNull: ReadonlySet<Expression["kind"]> = new Set(["template", "object", "tuple"]);

function isNull({ expression, context }: NestedArgument): boolean {
  if (neverNull.has(expression.kind) && context.evaluations.length > 0) return false;
  return context.evaluations.every((scope) => {
    const outcome = outcomeOf(expression, scope);
    return typeof outcome !== "string" && outcome.kind === "null";
  });
}

/** The tree of the paths' names, without their indexes. */
function namesIn(paths: readonly (readonly string[])[]): Names {
  const named = paths.map((steps) => steps.filter((step) => !/^\d*$/.test(step)));
  const heads = new Set(named.flatMap((steps) => steps.slice(0, 1)));
  return new Map(
    Array.from(heads, (head) => [
      head,
      namesIn(named.filter(([first]) => first === head).map((steps) => steps.slice(1))),
    ]),
  );
}
