import type { Names } from "@landform/analysis";
import { type Value, withoutMarksDeep } from "@landform/cty";
import type { SourceRange } from "@landform/diagnostics";
import type { Expression, FunctionCallExpression } from "@landform/hcl";
import type { Edit, Slot, Syntax } from "../text/edit.js";
import type { Wish } from "../values/wish.js";
import type { OwnCode } from "./own-code.js";

/** Edits that might grant a wish, or the place where a trace ended without any. */
export type Way = Edits | Stop;

export interface Edits {
  readonly kind: "edits";
  readonly edits: readonly Edit[];
  /** The wishes for an element that is still to be added. Its `owner` turns them into edits. */
  readonly pending?: readonly { readonly owner: object; readonly wish: Wish }[];
}

export interface Stop {
  readonly kind: "stop";
  readonly reason: "secret" | "downloaded" | "program" | "generated" | "given" | "reference" | "computed";
  readonly range: SourceRange;
  /** The variable that is given, or the object that is referred to. */
  readonly name?: string;
}

/** Best first. */
export type Ways = readonly Way[];

/** Gives names their meaning: a module instance, or a file of settings. */
export interface Frame {
  /** Undefined after an error. */
  evaluate(expression: Expression, names: Names): Value | undefined;
  /** Follow a reference that starts with `root`. The wish's path has its other steps. */
  reference(root: string, wish: Wish, from: Site, range: SourceRange): Ways;
  /** Follow a function that only this kind of frame has. */
  call?(call: FunctionCallExpression, wish: Wish, from: Site): Ways | undefined;
  /** Where the paths of `file` start. */
  readonly directory: string;
}

/** All that is needed to follow a wish into an expression. */
export interface Site {
  readonly frame: Frame;
  /** The values of `each`, `count` and iterators. */
  readonly names: Names;
  /** How to follow a wish into what those names stand for. */
  readonly bound: ReadonlyMap<string, (wish: Wish) => Ways>;
  /** By default that of the file's name. */
  readonly syntax?: Syntax | undefined;
  readonly code: OwnCode;
  /** The steps that one value's trace may still take, since guesses multiply. */
  readonly budget: { steps: number };
  /** The entry to the recursion, for the files that handle one kind of expression. */
  readonly follow: (expression: Expression, wish: Wish, site: Site) => Ways;
}

export function siteIn(frame: Frame, from: Site, names: Names = new Map()): Site {
  return { ...from, frame, names, bound: new Map(), syntax: undefined };
}

export function binding(site: Site, name: string, value: Value, follow: (wish: Wish) => Ways): Site {
  return { ...site, names: new Map(site.names).set(name, value), bound: new Map(site.bound).set(name, follow) };
}

/** Without marks. Undefined after an error. */
export function evaluated(expression: Expression, { frame, names }: Site): Value | undefined {
  const value = frame.evaluate(expression, names);
  return value && withoutMarksDeep(value).value;
}

export const nothingToDo: Ways = [{ kind: "edits", edits: [] }];

export function stop(reason: Stop["reason"], range: SourceRange, name?: string): Ways {
  return [{ kind: "stop", reason, range, ...(name !== undefined && { name }) }];
}

/** The edit of a slot in the file of `range`, if that is the user's. */
export function editAt(range: SourceRange, slot: Slot, wish: Wish, site: Site, base?: Value): Ways {
  const ownership = site.code.ownership(range.filename);
  if ("reason" in ownership) return stop(ownership.reason, range);
  const syntax = site.syntax ?? syntaxOfFile(range.filename);
  return [{ kind: "edits", edits: [{ file: ownership.file, line: range.start.line, syntax, slot, base, wish }] }];
}

export function syntaxOfFile(filename: string): Syntax {
  if (!filename.endsWith(".json")) return "hcl";
  return /\.(?:tf|tofu|hcl)\.json$/.test(filename) ? "jsonTemplate" : "json";
}

export function editsIn(ways: Ways): readonly Edits[] {
  return ways.filter((way) => way.kind === "edits");
}

/** The ways to grant several wishes together: the best of each, then the second best of each, and so on. */
export function together(parts: readonly Ways[]): Ways {
  const blocked = parts.find((ways) => editsIn(ways).length === 0);
  if (blocked) return blocked;
  const choices = parts.map(editsIn);
  return Array.from({ length: Math.max(1, ...choices.map(({ length }) => length)) }, (_, rank): Edits => {
    const chosen = choices.flatMap((ways) => ways[rank] ?? ways.slice(-1));
    const pending = chosen.flatMap((way) => way.pending ?? []);
    return { kind: "edits", edits: chosen.flatMap(({ edits }) => edits), pending };
  });
}
