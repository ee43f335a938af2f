// Expressions that have a new value for one object in one environment, and the old value everywhere else.

import { emptyObjectValue, type Value } from "@landform/cty";
import { quoteText } from "@landform/hcl";
import { type Edit, patchedValue } from "../text/edit.js";
import { inlineLiteral } from "../text/literal.js";
import { applyPatch, prependPath, type ValuePatch } from "../values/patch.js";
import { environmentNameExpression } from "./environment-name.js";
import { overrideInEnvironmentTable } from "./environment-table.js";
import { editsDeclaringVariable, type NewVariable, typeText, variableName } from "./new-variable.js";
import { candidatesIn, type TraceContext } from "./trace-context.js";

/** A change that should apply to only one object in one environment. */
export interface Override {
  readonly old: Value;
  /** The code of the old expression, if that is not a constant. `old` is then null. */
  readonly oldCode?: string;
  readonly patch: ValuePatch;
  /** The last words of a new variable's name, which come after the resource's name. */
  readonly words: readonly string[];
  /** The file in which the expression will stand. */
  readonly filename: string;
}

export interface NarrowValue {
  /** The expression as HCL. It may contain the placeholder `patchedValue`. */
  readonly code: string;
  /**
   * The other edits that the expression needs, such as declaring and setting a variable. The first one writes the new
   * value.
   */
  readonly edits: readonly Edit[];
  readonly onlyIn?: Edit["onlyIn"];
  readonly variable?: string;
  /** What replaces `code` if several instances of a `for_each` need it. Its placeholder stands for their values by key. */
  readonly lookup?: string;
}

/**
 * The expressions that could override a value for one object and environment, most readable first. The first that the
 * plans accept is used.
 */
export function overrideExpressions(override: Override, context: TraceContext): readonly NarrowValue[] {
  const { naming, eachKey, frame } = context;
  const module = frame.values?.node.module;
  if (naming === undefined || module === undefined) return [];
  const old = override.oldCode ?? inlineLiteral(override.old, "hcl");
  const name = variableName(naming, override.words, module);
  const variable: NewVariable = {
    name,
    description: descriptionOf(override, naming.address),
    type: typeText(applyPatch(override.old, override.patch)),
    default: override.old,
  };
  const keyTests = eachKey === undefined ? [] : [`each.key == "${quoteText(eachKey)}"`];
  const byTests = (environmentTest?: string, onlyIn?: string): NarrowValue => {
    const tests = environmentTest === undefined ? keyTests : [environmentTest, ...keyTests];
    const byKey = `lookup(${patchedValue}, each.key, ${old})`;
    const lookup = environmentTest === undefined ? byKey : `${environmentTest} ? ${byKey} : ${old}`;
    return { code: `${tests.join(" && ")} ? ${patchedValue} : ${old}`, edits: [], onlyIn, lookup };
  };
  // Test instance keys only in the root module, because a called module should not know the keys of one caller.
  const mayTestKey = keyTests.length > 0 && frame.values?.node.call === undefined;
  const environment = environmentNameExpression(context);
  return [
    ...(mayTestKey ? [byTests()] : []),
    ...overrideByInstanceKey(variable, override, context),
    ...(override.oldCode ? [] : overrideInEnvironmentTable(name, override, context)),
    ...overrideWithVariable(
      override.oldCode ? `coalesce(var.${name}, ${old})` : `var.${name}`,
      variable,
      override,
      context,
    ),
    ...(environment ? [byTests(`${environment.code} == "${quoteText(environment.name)}"`, environment.name)] : []),
  ];
}

function descriptionOf({ words, old }: Override, address: string): string {
  const argument = words.filter((word) => word !== "extra").join(".");
  if (words.includes("extra")) return `Added to ${argument} of ${address}`;
  return `Sets ${argument} of ${address}${old.kind === "null" ? ", unless it is null" : ""}`;
}

/** A lookup of `each.key` in a new variable, which maps the keys of instances to their values. */
function overrideByInstanceKey(single: NewVariable, override: Override, context: TraceContext): readonly NarrowValue[] {
  const key = context.eachKey;
  if (key === undefined) return [];
  const variable = {
    name: single.name,
    description: `${single.description}, by the key of the instance`,
    type: single.type === "any" ? "any" : `map(${single.type})`,
    default: emptyObjectValue,
  };
  const lookup = `lookup(var.${single.name}, each.key, ${override.oldCode ?? inlineLiteral(override.old, "hcl")})`;
  const isWhole = override.patch.kind === "set" && override.patch.path.length === 0;
  const own: ValuePatch = { kind: "set", path: [], value: applyPatch(override.old, override.patch) };
  return overrideWithVariable(
    lookup,
    variable,
    { ...override, patch: prependPath([key], isWhole ? override.patch : own) },
    context,
  );
}

function overrideWithVariable(
  code: string,
  variable: NewVariable,
  override: Override,
  context: TraceContext,
): readonly NarrowValue[] {
  const { frame } = context;
  const module = frame.values?.node.module;
  const declared = module ? editsDeclaringVariable(variable, module, override.filename, context.code) : [];
  const file = declared[0]?.file;
  if (file === undefined) return [];
  const settings = frame.setNewVariable?.(variable.name, override.patch, variable.default, context) ?? [];
  return candidatesIn(settings).map(({ edits }) => ({
    code,
    edits: [...edits.map(withEmptyLineBefore), ...declared],
    onlyIn: edits[0]?.onlyIn,
    variable: `${file} ${variable.name}`,
  }));
}

/**
 * Put an empty line before a new setting in a variable file, so that a long name does not realign the lines above it.
 */
function withEmptyLineBefore(edit: Edit): Edit {
  const { location } = edit;
  const isInFile =
    location.kind === "member" && location.container.kind === "file" && location.container.items.length > 0;
  return isInFile ? { ...edit, location: { ...location, followsEmptyLine: true } } : edit;
}
