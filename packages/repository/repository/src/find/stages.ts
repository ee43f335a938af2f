// A stage is an environment that `on_demand` allows. It exists only for a command that names it.
import { stringValue, type Value } from "@landform/cty";
import type { Diagnostic, DiagnosticSink, SourceRange } from "@landform/diagnostics";
import type { Attribute, Scope } from "@landform/hcl";
import { type RootSettings, rootError } from "../root.js";
import { isMapOrObject, markedMembers, markedValue, textsOf } from "./literal-values.js";

/** One element of `on_demand`, such as `pr-*`. */
export interface StagePattern {
  /** The text before the `*`. */
  readonly prefix: string;
  /** `each.value` of the stages. Undefined if `on_demand` is a list. */
  readonly value: Value | undefined;
  readonly range: SourceRange;
}

/** Stands for the `*` when a pattern's settings are evaluated. Digits survive functions such as `upper` and `tonumber`. */
export const sampleSuffix = "918273";

/** Evaluate `on_demand`. No pattern may match a `declared` name, because it would match misspellings of that name too. */
export function decodeStagePatterns(
  attribute: Attribute,
  declared: readonly string[],
  scope: Scope,
  diags: DiagnosticSink,
): readonly StagePattern[] {
  const given = markedValue(attribute, scope, diags);
  if (given === undefined || given.kind === "null") return [];
  const { range } = attribute.expression;
  const values = isMapOrObject(given) ? markedMembers(given) : undefined;
  const patterns = values ? [...values.keys()] : (textsOf(attribute, scope, diags) ?? []);
  return patterns.flatMap((pattern) => {
    const problem = problemOfPattern(pattern, declared);
    if (problem === undefined) return { prefix: pattern.slice(0, -1), value: values?.get(pattern), range };
    diags.add(rootError("Invalid on_demand argument", problem, range));
    return [];
  });
}

/** `each.value` of the stage `name`, from the longest pattern that matches. Undefined if none does. */
export function valueOfStage(name: string, patterns: readonly StagePattern[]): Value | undefined {
  const [pattern] = patterns
    .filter(({ prefix }) => name.startsWith(prefix) && name !== prefix)
    .sort((a, b) => b.prefix.length - a.prefix.length);
  return pattern && (pattern.value ?? stringValue(name));
}

/** The environments that these values of `-root` name in full. An exclusion or a wildcard asks for no stage. */
export function environmentsNamedBy(selectors: readonly string[]): readonly string[] {
  return selectors.flatMap((each) => (each.startsWith("!") ? [] : (/@(\w[\w.-]*)$/.exec(each)?.[1] ?? [])));
}

type Roots = readonly { readonly settings: RootSettings }[];

export function stagePrefixesOf(roots: Roots): readonly string[] {
  return [...new Set(roots.flatMap(({ settings }) => settings.stages ?? []).map(({ prefix }) => prefix))];
}

/**
 * What the wildcard in a value of `-root` is for. If `roots` allow `pr-*`, then `@pr-*` and `@pr-1*` are for stages.
 * `@pr*` is "mixed": it looks like those, but selects declared environments such as `prod`.
 */
export function reachOfPattern(selector: string, roots: Roots): "stages" | "mixed" | "other" {
  const start = /@([^@/*]+)\*[^@/]*$/.exec(selector)?.[1];
  if (start === undefined) return "other";
  const prefixes = stagePrefixesOf(roots);
  if (prefixes.some((prefix) => start.startsWith(prefix))) return "stages";
  return prefixes.some((prefix) => prefix.startsWith(start)) ? "mixed" : "other";
}

export function mixedPatternError(selector: string, roots: Roots): Diagnostic {
  const patterns = stagePrefixesOf(roots).map((prefix) => `@${prefix}*`);
  const detail = `"${selector}" could mean stages or declared environments. To destroy stages, write ${patterns.join(" or ")}. Name a declared environment in full.`;
  return rootError("Ambiguous root", detail);
}

/** A sentence, with a space before it, about the stages that `roots` allow. Empty if they allow none. */
export function stageAdvice(roots: Roots): string {
  const names = stagePrefixesOf(roots).map((prefix) => `@${prefix}NAME`);
  return names.length === 0 ? "" : ` For a stage, write ${names.join(" or ")}.`;
}

export function hasSameStateSettings(a: RootSettings, b: RootSettings): boolean {
  const keyOf = ({ workspace, backendFiles, backendArguments }: RootSettings): string =>
    JSON.stringify([workspace, backendFiles, backendArguments]);
  return keyOf(a) === keyOf(b);
}

function problemOfPattern(pattern: string, declared: readonly string[]): string | undefined {
  if (!/^\w[\w.-]*\*$/.test(pattern))
    return `${JSON.stringify(pattern)} must be a prefix followed by *, such as "dev-*". The prefix keeps a misspelt name from creating a stage.`;
  const taken = declared.find((name) => name.startsWith(pattern.slice(0, -1)));
  if (taken === undefined) return undefined;
  return `"${pattern}" also matches "${taken}" of for_each, so a misspelling of that name would create a stage. Choose another prefix.`;
}
