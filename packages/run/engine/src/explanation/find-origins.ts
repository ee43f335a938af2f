import { memoize } from "@landform/diagnostics";
import { type Expression, functionCallsIn } from "@landform/hcl";
import type { Origin, Written } from "@landform/plan";
import type { Part } from "../evaluate/part-at.js";
import type { ExpressionContext, PlacedReference } from "../walk/relevance/reference-sources.js";
import { createDataTrace, withDataPlaces } from "./data-files/data-origins.js";
import { usesIn } from "./find-uses.js";
import { replacesValue } from "./origin-roles.js";
import { asUncertain, contextAt, newTrace, type OriginInput, type Trace } from "./origin-trace.js";
import { withProgramOrigins } from "./program-origins.js";
import { subjectOrigins } from "./reference-origins.js";
import { type FileUse, type Use, useOf } from "./use.js";

/** Trace a part of an expression back to planned changes, drift, data sources, variables and constants, each listed once. */
export function traceExpression(
  part: Part,
  place: ExpressionContext,
  input: OriginInput,
  context = contextAt(place, input),
): Written {
  const data = createDataTrace();
  const trace = newTrace(input, data);
  const written = input.budget.attempt(() => follow(part, place, trace, context));
  if (written === undefined) return { ...writtenAs(part, [], trace), isUntraced: true };
  return data.uses.size === 0 ? written : { ...written, origins: withDataPlaces(written.origins, data, input) };
}

/** Call this inside an `attempt` of the budget. */
export function traceUses(uses: readonly Use[], place: ExpressionContext, input: OriginInput): readonly Origin[] {
  const data = createDataTrace();
  return withDataPlaces(originsOfAll(uses, place, newTrace(input, data)), data, input);
}

/** As `traceUses`, for whole references. Calls that share `seen` do not repeat each other's origins. */
export function findOrigins(
  references: readonly PlacedReference[],
  input: OriginInput,
  seen: Set<string> = new Set(),
): readonly Origin[] {
  return followAll(references, newTrace(input, undefined, seen));
}

/** Whether `expression` calls `sensitive`, `nonsensitive` or `issensitive`. */
export const handlesSecret = memoize((expression: Expression): boolean =>
  functionCallsIn(expression).some(({ name }) => name.endsWith("sensitive")),
);

function followAll(references: readonly PlacedReference[], trace: Trace): readonly Origin[] {
  return references.flatMap(({ place, reference }) => originsOf(useOf(reference), place, trace));
}

export function follow(part: Part, place: ExpressionContext, trace: Trace, context = contextAt(place, trace)): Written {
  const uses = usesIn(part.expression, part.selector, context);
  const referenced = originsOfAll(uses, place, { ...trace, isReference: part.expression.kind === "traversal" });
  const origins = withProgramOrigins(part.expression.range, referenced, trace.compared, (known) =>
    originsOfAll(known, place, trace),
  );
  return writtenAs(part, origins, trace);
}

function writtenAs(part: Part, origins: readonly Origin[], trace: Trace): Written {
  const mayBeSecret = handlesSecret(part.expression);
  const hideStrings = trace.depth > 0 || part.selector.length > 0;
  return {
    range: part.expression.range,
    origins,
    ...(mayBeSecret && { mayBeSecret }),
    ...(hideStrings && { hideStrings }),
  };
}

/** Certain uses come first, so that an origin is listed as uncertain only if nothing here settles it. */
export function originsOfAll(uses: readonly Use[], place: ExpressionContext, trace: Trace): readonly Origin[] {
  const rank = ({ doubt }: Use): number => [undefined, "part", "subject"].indexOf(doubt);
  return uses.toSorted((a, b) => rank(a) - rank(b)).flatMap((use) => originsOf(use, place, trace));
}

function originsOf(use: Use, place: ExpressionContext, trace: Trace): readonly Origin[] {
  trace.budget.step();
  const isUncertain = trace.isUncertain === true || use.doubt !== undefined;
  const isChoice = trace.isChoice !== false && (use.isChoice ?? trace.isChoice);
  const isFallback = (trace.isFallback || use.isFallback) && replacesValue(trace.compared);
  const isOverride = trace.isOverride || use.isOverride;
  if ("written" in use) return [];
  if ("read" in use)
    return fileOrigins({ ...use, isChoice, isFallback, isOverride, ...(isUncertain && { doubt: "subject" }) }, trace);
  const found = subjectOrigins(use, place, { ...trace, isChoice, isFallback, isOverride, isUncertain });
  const origins = isFallback ? found.map((origin) => ({ isFallback, ...origin })) : found;
  if (isOverride) for (const { name } of origins) trace.data?.overrides.add(name);
  if (isChoice) for (const { name } of origins) trace.data?.choices.add(name);
  return trace.isUncertain === true || use.doubt === "subject" ? origins.map(asUncertain) : origins;
}

/** A stand-in, until the whole trace shows which places of the file matter. */
function fileOrigins(use: FileUse, trace: Trace): readonly Origin[] {
  const data = { filename: use.read.path };
  trace.data?.uses.set(data, use);
  return trace.data ? [{ name: data.filename, role: "input", data, changes: [], from: [] }] : [];
}
