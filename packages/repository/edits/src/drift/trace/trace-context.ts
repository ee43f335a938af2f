import type { ModuleValues, Names } from "@landform/analysis";
import { type Value, withoutMarksDeep } from "@landform/cty";
import type { SourceRange } from "@landform/diagnostics";
import type { Expression, FunctionCallExpression } from "@landform/hcl";
import type { DeadEndReason } from "../result.js";
import type { Edit, EditLocation, Span, Syntax } from "../text/edit.js";
import type { ValuePatch } from "../values/patch.js";
import type { OwnCode } from "./own-code.js";

/** The result of a trace: edits that might apply the patch, or the place where it ended without finding any. */
export type TraceResult = EditCandidate | DeadEnd;

export interface EditCandidate {
  readonly kind: "edits";
  readonly edits: readonly Edit[];
  /**
   * Wanted changes to a loop element that does not exist yet. The call of `addIteration` in `owner` turns them into
   * edits.
   */
  readonly pending?: readonly { readonly owner: object; readonly patch: ValuePatch }[];
}

export interface DeadEnd {
  readonly kind: "deadEnd";
  readonly reason: DeadEndReason;
  readonly range: SourceRange;
  /** The variable or the object that the reason is about. */
  readonly name?: string;
}

/**
 * The possible edits and dead ends that tracing a value has found, in the order in which a reviewer would prefer them.
 */
export type TraceResults = readonly TraceResult[];

/** The scope in which references are resolved: a module instance, a Terragrunt file, the roots file or a data file. */
export interface Frame {
  /** Evaluate an expression in this frame. Returns undefined after an error. */
  evaluate(expression: Expression, names: Names): Value | undefined;
  /**
   * Find edits behind a reference whose first name is `root`, such as `var`. Its further steps are at the start of the
   * patch's path.
   */
  reference(root: string, patch: ValuePatch, from: TraceContext, range: SourceRange): TraceResults;
  /** Find edits behind a call of a function that only this kind of file has, such as one of Terragrunt's. */
  call?(call: FunctionCallExpression, patch: ValuePatch, from: TraceContext): TraceResults | undefined;
  /** The module instance's values. Absent if the frame is not a module. */
  readonly values?: ModuleValues;
  /** The edits that give a value to a variable which is about to be added to this module. `base` is its default. */
  setNewVariable?(name: string, patch: ValuePatch, base: Value, from: TraceContext): TraceResults;
  /** The directory against which `file()` resolves relative paths. */
  readonly directory: string;
}

/** The words from which the name of a new variable is built. */
export interface VariableNaming {
  /** The address of the block that uses the variable, such as `aws_sqs_queue.jobs` or `module.app`. */
  readonly address: string;
  /** The prefix for the name of a new variable, taken from the resource, such as `jobs`. */
  readonly object: string;
  /** The name of the argument, and the key within it. */
  readonly words: readonly string[];
  /** In a module call, the resource's own argument. It replaces `words` if the name would be too long. */
  readonly shortWords?: readonly string[] | undefined;
  readonly isMapEntry: boolean;
}

/** The scope of the expression that is being traced, and the state of the trace. */
export interface TraceContext {
  readonly frame: Frame;
  /** The values of `each`, `count` and iterators. */
  readonly names: Names;
  /**
   * For `each`, `count` and each iterator, the function that finds edits in the collection from which its value comes.
   */
  readonly bound: ReadonlyMap<string, (patch: ValuePatch) => TraceResults>;
  /**
   * How to name a new variable for this expression. Absent if it is only part of the value, and so must not be replaced
   * by one.
   */
  readonly naming?: VariableNaming | undefined;
  /**
   * The value of `each.key`, if the block has several instances. It is not set for `count`: an index says nothing to a
   * reader, and moves to another object when the list changes.
   */
  readonly eachKey?: string | undefined;
  /** The expression is that of a local value, and not an argument. */
  readonly isInLocal?: boolean;
  /** The expression's syntax (HCL, JSON or YAML), for when its file's name does not show it. */
  readonly syntax?: Syntax | undefined;
  readonly code: OwnCode;
  /** How many more expressions the trace of one value may visit. Alternatives multiply, so there must be a limit. */
  readonly budget: { steps: number };
  /** Finds the edits that change an expression's value. It is passed here to avoid an import cycle with follow.ts. */
  readonly follow: (expression: Expression, patch: ValuePatch, context: TraceContext) => TraceResults;
}

export function traceContextInFrame(frame: Frame, from: TraceContext, names: Names = new Map()): TraceContext {
  return { ...from, frame, names, bound: new Map(), syntax: undefined, eachKey: undefined, isInLocal: false };
}

export function disallowNewVariable(context: TraceContext): TraceContext {
  return { ...context, naming: undefined };
}

export function spanOf(first: SourceRange, last = first): Span {
  return { start: first.start.byte, end: last.end.byte };
}

export function withBinding(
  context: TraceContext,
  name: string,
  value: Value,
  follow: (patch: ValuePatch) => TraceResults,
): TraceContext {
  return {
    ...context,
    names: new Map(context.names).set(name, value),
    bound: new Map(context.bound).set(name, follow),
  };
}

/** The value of an expression, without marks. Undefined after an error. */
export function evaluateIn(expression: Expression, { frame, names }: TraceContext): Value | undefined {
  const value = frame.evaluate(expression, names);
  return value && withoutMarksDeep(value).value;
}

export const noEditNeeded: TraceResults = [{ kind: "edits", edits: [] }];

export function deadEnd(reason: DeadEnd["reason"], range: SourceRange, name?: string): TraceResults {
  // Nobody edits an installed component, so name the line that calls it.
  const own = [range, ...(range.callers ?? [])].find(({ filename }) => !filename.split("/").includes("node_modules"));
  return [{ kind: "deadEnd", reason, range: own ?? range, ...(name !== undefined && { name }) }];
}

/** An edit in the file of `range`, or a dead end if that file is not the user's to edit. */
export function editOrDeadEndAt(
  range: SourceRange,
  location: EditLocation,
  patch: ValuePatch,
  context: TraceContext,
  base?: Value,
): TraceResults {
  const ownership = context.code.ownership(range.filename);
  if ("reason" in ownership) return deadEnd(ownership.reason, range);
  const syntax = context.syntax ?? syntaxOfFile(range.filename);
  return [{ kind: "edits", edits: [{ file: ownership.file, line: range.start.line, syntax, location, base, patch }] }];
}

export function syntaxOfFile(filename: string): Syntax {
  if (!filename.endsWith(".json")) return "hcl";
  return /\.(?:tf|tofu|hcl)\.json$/.test(filename) ? "jsonTemplate" : "json";
}

export function candidatesIn(results: TraceResults): readonly EditCandidate[] {
  return results.filter((result) => result.kind === "edits");
}

/**
 * Combine the results for several patches: the best candidate of each, then the second best of each, and so on. If one
 * patch has no candidate, its dead ends are returned.
 */
export function combineResults(parts: readonly TraceResults[]): TraceResults {
  const blocked = parts.find((results) => candidatesIn(results).length === 0);
  if (blocked) return blocked;
  const choices = parts.map(candidatesIn);
  return Array.from({ length: Math.max(1, ...choices.map(({ length }) => length)) }, (_, rank): EditCandidate => {
    const chosen = choices.flatMap((results) => results[rank] ?? results.slice(-1));
    const pending = chosen.flatMap((result) => result.pending ?? []);
    return { kind: "edits", edits: chosen.flatMap(({ edits }) => edits), pending };
  });
}
