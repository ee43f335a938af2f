import type { InputValue, VariableConfig } from "@landform/config";
import { type Expression, staticList, staticMap } from "@landform/hcl";
import type { VariablePlace, VariableSource } from "@landform/plan";
import { keyName } from "./range-at-path.js";
import { keyOf, type Selector } from "./selector.js";

/** Where the root variables were set. A value that a caller or a prompt has given has no entry. */
export function variableSources(
  given: ReadonlyMap<string, InputValue>,
  declared: ReadonlyMap<string, VariableConfig>,
  environmentPlaces?: ReadonlyMap<string, VariablePlace>,
): ReadonlyMap<string, VariableSource> {
  const sources = new Map<string, VariableSource>();
  for (const [name, { source, expression, isFallback }] of given) {
    const place = environmentPlaces?.get(name);
    if (source === "environment") sources.set(name, { kind: source, ...(place && { place }) });
    if (source === "command-line") sources.set(name, { kind: source });
    // The library passes its caller's values as a file that does not exist, with a name in angle brackets.
    if (expression === undefined || expression.range.filename.startsWith("<")) continue;
    const { filename, start } = expression.range;
    // The keys of a secret are secret too.
    const isSecret = declared.get(name)?.sensitive || declared.get(name)?.ephemeral;
    const parts = isSecret ? [] : partLines(expression, []);
    sources.set(name, {
      kind: "file",
      filename,
      line: start.line,
      ...(isFallback && { isFallback }),
      ...(parts.length > 0 && { parts: Object.fromEntries(parts) }),
    });
  }
  return sources;
}

/** The source of the selected part of a variable: in a file, the line of the innermost part that is written out. */
export function sourceOfPart(source: VariableSource, selector: Selector): VariableSource {
  if (source.kind !== "file") return source;
  const keys = selector.map((step) => String(keyOf(step)));
  const lines = keys.map((_, at) => source.parts?.[JSON.stringify(keys.slice(0, at + 1))]);
  return { kind: "file", filename: source.filename, line: lines.findLast(Boolean) ?? source.line };
}

/** Deeper parts are not recorded, which bounds what a large file adds to a saved plan. */
const maxDepth = 3;

function partLines(expression: Expression, path: readonly string[]): readonly (readonly [string, number])[] {
  const { start, end } = expression.range;
  if (start.line === end.line || path.length === maxDepth) return [];
  const parts = [
    ...(staticMap(expression) ?? []).map(({ key, value }) => [keyName(key), value] as const),
    ...(staticList(expression) ?? []).entries(),
  ];
  return parts.flatMap(([key, value]) => {
    const inner = [...path, String(key)];
    return [[JSON.stringify(inner), value.range.start.line] as const, ...partLines(value, inner)];
  });
}
