// The places at which the trace of an error ends, and how a part of a written value is found.
import { DiagnosticList, type InputPlace, memoize, type SourceRange } from "@landform/diagnostics";
import { didYouMean, type Expression, evaluate, staticList, staticMap, traversalsIn } from "@landform/hcl";
import { keyName } from "../../evaluate/range-at-path.js";
import { anyKey, keyOf, type Selector } from "../../evaluate/selector.js";
import { byIndex, type DataTree, scalar, treeOfValue } from "../data-files/data-tree.js";
import { itsKey } from "../use.js";

export interface Line {
  readonly filename: string;
  readonly line: number;
}

/** What the trace has learnt on its way to a source. */
export interface Way {
  /** The user's own lines that the value has certainly passed, from the error outwards. */
  readonly trail: readonly Line[];
  /** The source may have no part in the value. */
  readonly isDoubtful?: boolean;
  /** The value is part of a secret, so nothing inside the source may be looked at or named. */
  readonly isSecret?: boolean;
}

export interface Source extends Way {
  readonly kind: Exclude<InputPlace["kind"], "through">;
  /** None for a source that cannot be named, such as a resource. It may be the cause all the same. */
  readonly place?: Line | { readonly source: string };
  /** The keys that lead to it, if they are known. */
  readonly path?: Selector | undefined;
  readonly name?: string | number;
  /** What is written there. Parts whose line is 0 are at `place`. */
  readonly tree?: DataTree;
  /** It is the default of a variable of the user's module. */
  readonly isDefault?: boolean;
}

export function lineOf({ filename, start }: SourceRange): Line {
  return { filename, line: start.line };
}

export function nameless(way: Way): readonly Source[] {
  return [{ ...way, kind: "written", isDoubtful: true }];
}

export function sourceAt(tree: DataTree, outer: Omit<Source, "kind">, key?: string | number): Source {
  const { place, path } = outer;
  return {
    ...outer,
    kind: "written",
    tree,
    path: key === undefined ? path : path && [...path, key],
    ...(place && "line" in place && tree.line > 0 && { place: { filename: place.filename, line: tree.line } }),
  };
}

/** The elements of a written list or map. */
export function partsOf(source: Source): readonly Source[] {
  return Array.from(source.tree?.parts.keys() ?? []).flatMap((key) => partOf(source, key) ?? []);
}

export function partOf(source: Source, key: string): Source | undefined {
  const part = source.tree?.parts.get(key);
  return part && sourceAt(part, source, source.tree?.kind === "map" ? key : Number(key));
}

/** The key under which `part` stands, as a source of its own. The index of a list is written nowhere. */
export function keySource(part: Source): readonly Source[] {
  const key = part.path?.at(-1);
  if (typeof key === "number") return [];
  return [{ ...part, tree: scalar(typeof key === "string" ? key : undefined, 0) }];
}

/** The parts of `source` that `selector` means, or the collection that lacks one. */
export function select(source: Source, [step, ...rest]: Selector): readonly Source[] {
  const { tree } = source;
  if (step === undefined || tree === undefined) return [source];
  if (step === itsKey) return keySource(source);
  if (step === anyKey && tree.parts.size > 0) return partsOf(source).flatMap((part) => select(part, rest));
  const name = typeof step === "object" ? step.position % tree.parts.size || 0 : keyOf(step);
  if (name === undefined) return [source];
  // A position counts the keys of a map in their order, which is not the written one.
  const key = typeof step === "object" && tree.kind === "map" ? [...tree.parts.keys()].sort()[Number(name)] : name;
  const part = partOf(source, String(key));
  if (part !== undefined) return select(part, rest);
  const near = tree.kind === "map" ? misspellingOf(String(name), tree) : undefined;
  if (tree.headerLine !== undefined && source.place !== undefined) {
    const header = { ...source, place: { ...source.place, line: tree.headerLine }, name };
    return [near ? { ...header, kind: "misspelt", path: [near] } : { ...header, kind: "missing", path: undefined }];
  }
  const misspelt = near === undefined ? undefined : partOf(source, near);
  return [misspelt?.path ? { ...misspelt, kind: "misspelt", name } : { ...source, kind: "missing", name }];
}

/** Keys such as `zone_a` and `zone_b`, or `db1` and `db2`, are siblings. */
function misspellingOf(name: string, { parts }: DataTree): string | undefined {
  const near = /"(.*)"/.exec(didYouMean(name, parts))?.[1];
  const stemOf = (key: string) => key.replace(/\d+|(?<=[-_]).$/g, "#");
  return near !== undefined && stemOf(near) !== stemOf(name) ? near : undefined;
}

/** What is written out in `expression`. A computed part is a scalar without a text. */
export const treeOfExpression = memoize((expression: Expression): DataTree => {
  const { line } = expression.range.start;
  const items = staticMap(expression)?.map(({ key, value }) => {
    const part = { ...treeOfExpression(value), line: key.range.start.line };
    return [keyName(key) ?? "", part] as const;
  });
  if (items !== undefined) return { kind: "map", line, parts: new Map(items) };
  const elements = staticList(expression);
  if (elements !== undefined) return { kind: "list", line, parts: byIndex(elements.map(treeOfExpression)) };
  if (traversalsIn(expression).length > 0) return scalar(undefined, line);
  return scalar(treeOfValue(evaluate(expression, undefined, new DiagnosticList())).text, line);
});

export function holds(outer: SourceRange, inner: SourceRange): boolean {
  return outer.filename === inner.filename && outer.start.byte <= inner.start.byte && inner.end.byte <= outer.end.byte;
}

/** The keys from `whole` to `part`, if only lists and objects lie between them. */
export function pathTo(whole: Expression, part: Expression): Selector | undefined {
  if (whole.range === part.range) return [];
  const entries = [
    ...(staticMap(whole) ?? []).map(({ key, value }) => [keyName(key), value] as const),
    ...(staticList(whole) ?? []).entries(),
  ];
  const [key, inner] = entries.find(([, each]) => holds(each.range, part.range)) ?? [];
  const rest = inner && pathTo(inner, part);
  return key === undefined || rest === undefined ? undefined : [key, ...rest];
}
