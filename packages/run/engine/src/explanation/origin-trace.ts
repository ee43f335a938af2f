import { formatModuleInstance, formatReferenceable, type Referenceable } from "@landform/addrs";
import type { ModuleValues } from "@landform/analysis";
import { memoize } from "@landform/diagnostics";
import { type Expression, traversalsIn } from "@landform/hcl";
import type { Origin, Plan } from "@landform/plan";
import { formatSelector, type Selector } from "../evaluate/selector.js";
import type { SchemaSource } from "../providers/schemas.js";
import type { ExpressionContext, ReferenceSources } from "../walk/relevance/reference-sources.js";
import type { DataInput, DataTrace } from "./data-files/data-origins.js";
import { type Evaluation, nestedEvaluation } from "./evaluation.js";
import type { PlannedChanges } from "./planned-changes.js";
import type { TraceBudget } from "./trace-budget.js";
import type { Precedence } from "./use.js";
import type { UseContext } from "./use-context.js";

export interface OriginInput extends DataInput {
  readonly sources: ReferenceSources;
  readonly changes: PlannedChanges;
  /** Of the root module. */
  readonly values: ModuleValues;
  readonly schemas: SchemaSource;
  readonly plan: Plan;
  readonly budget: TraceBudget;
  /** The same for each call, so that the instances of a block share what was evaluated in their module. */
  readonly evaluationOf: (module: ModuleValues) => Evaluation;
}

export function contextAt(place: ExpressionContext, { values, evaluationOf }: OriginInput): UseContext {
  const module = values.at(place.module);
  const names = module.namesAt(place.call ?? place.block, place.key);
  const scope = names.size === 0 ? evaluationOf(module) : instanceEvaluation(evaluationOf(module))(names);
  return { evaluations: [scope], bindings: new Map() };
}

const instanceEvaluation = memoize((module: Evaluation) =>
  memoize((names: Evaluation["variables"]) => nestedEvaluation(module, names)),
);

export interface Trace extends OriginInput, Precedence {
  readonly seen: Set<string>;
  readonly depth: number;
  /** Without it, data files are left out. */
  readonly data: DataTrace | undefined;
  /** The trace has come here through a use that only chooses among values. */
  readonly isChoice?: boolean | undefined;
  /** The trace could not be narrowed on its way here. */
  readonly isUncertain?: boolean;
  /** The expression being followed is nothing but a reference. */
  readonly isReference?: boolean;
}

/** It has every member from the start, because V8 is slow to copy an object and add one. */
export function newTrace(input: OriginInput, data: DataTrace | undefined, seen = new Set<string>()): Trace {
  return {
    seen,
    depth: 0,
    data,
    isChoice: undefined,
    isFallback: undefined,
    isOverride: undefined,
    isUncertain: false,
    isReference: false,
    ...input,
  };
}

/** Whether the trace meets `id` for the first time. Records it, so that no origin is listed twice. */
export function isFirst(id: string, { seen, isUncertain }: Trace): boolean {
  const own = isUncertain ? `uncertain ${id}` : id;
  if (seen.has(id) || seen.has(own)) return false;
  seen.add(own);
  return true;
}

/** The full name of a part of `subject`, such as `module.a.local.sizes.small`. */
export function originName({ module }: ExpressionContext, subject: Referenceable, selector: Selector = []): string {
  const name = `${formatReferenceable(subject)}${formatSelector(selector)}`;
  return module.length === 0 ? name : `${formatModuleInstance(module)}.${name}`;
}

export function asUncertain(origin: Origin): Origin {
  return origin.isUncertain ? origin : { ...origin, isUncertain: true, from: origin.from.map(asUncertain) };
}

export const isConstant = memoize((expression: Expression): boolean => traversalsIn(expression).length === 0);
