import { type AbsResourceInstance, formatAbsResourceInstance } from "@landform/addrs";
import { DiagnosticList, invariant } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import { formatCondition, hasEffect, isReplace, type Plan, type ResourceInstanceChange } from "@landform/plan";
import { type ApplyJournal, emptyState, type State } from "@landform/state";
import { Decisions } from "../additions/conditional/decisions.js";
import { buildApplyGraph } from "../graph/build-apply-graph.js";
import type { EngineEvent, OperationContext, PlanRequest } from "../operation.js";
import { apply } from "../operations/apply.js";
import { plan } from "../operations/plan.js";
import { loadSchemas } from "../providers/load-schemas.js";
import { withProviders } from "../providers/with-providers.js";
import { DbCloud, dbProvider } from "./db-provider.js";
import { contextFor, type Files, formatDiagnostics, formatState, planRequest } from "./engine-fixture.js";

/** Part of every configuration. Each edit updates it, so its `result` is unknown in the plan. */
const site = `
  resource "test_object" "site" {
    name  = "site"
    value = { version = "$V", zone = "$ZONE" }
  }
`;
export const zone = "test_object.site.result.zone";
/** For a template: unknown in the plan, and empty after every apply. */
export const nothing = `\${test_object.site.result.version == "" ? "?" : ""}`;
export const afterSite = "depends_on = [test_object.site]";
export const createFirst = "lifecycle { create_before_destroy = true }";

export const named = (label: string, name: string, rest = ""): string =>
  `\nresource "test_object" "${label}" {\nname = "${name}"\n${rest}\n}\n`;
export const object = (name: string, fixed: string, rest = ""): string =>
  named(name, name, `fixed = ${fixed}\n${rest}`);
/** An object that the edit adds. */
export const added = (label: string, name: string): string => named(label, name, `count = $V - 1\n${afterSite}`);
export const table = (label: string, ...lines: readonly string[]): string =>
  `\nresource "db_table" "${label}" {\n${lines.join("\n")}\n}\n`;

interface EditOptions {
  readonly zone?: string;
  readonly dialect?: Dialect;
  readonly request?: Partial<PlanRequest>;
  /** The main file after the edit, if `$V` cannot express it. */
  readonly edited?: string;
  /** What happens between the first apply and the plan. It may return another state. */
  readonly beforePlan?: (cloud: DbCloud, state: State) => State | undefined;
  readonly editPlan?: (plan: Plan) => Plan;
}

/** Apply `source` with `$V` and `$ZONE` as "1", and then plan it with `$V` as "2" and `$ZONE` as `zone`. */
export async function planEdit(source: Files | string, options: EditOptions = {}) {
  const { zone = "1", dialect, request, edited, beforePlan, editPlan = (same) => same } = options;
  const cloud = new DbCloud();
  const db = dbProvider(cloud);
  const files = typeof source === "string" ? { "main.tf": source } : source;
  const contextAt = async (version: string, zone: string, main = files["main.tf"]): Promise<OperationContext> => {
    const fill = (text: string): string => text.replaceAll("$V", version).replaceAll("$ZONE", zone);
    const texts = Object.entries({ ...files, "main.tf": site + main }).map(([name, text]) => [name, fill(text)]);
    const context = await contextFor(Object.fromEntries(texts), cloud, dialect);
    return { ...context, providers: { get: (address) => context.providers.get(address) ?? db } };
  };
  const first = await contextAt("1", "1");
  const { state } = await apply(first, { plan: await planOf(first, emptyState), variables: new Map() });
  const context = await contextAt("2", zone, edited);
  const planned = editPlan(await planOf(context, beforePlan?.(cloud, state) ?? state, request));
  const conditional = planned.changes.filter((each) => each.condition !== undefined);
  cloud.log.length = 0;
  return {
    cloud,
    context,
    planned,
    conditional: conditional.map(({ address }) => address.resource.name).join(" "),
    conditions: conditional.map(formatCondition),
  };
}

async function planOf(context: OperationContext, priorState: State, request?: Partial<PlanRequest>): Promise<Plan> {
  const { value, diagnostics } = await plan(context, { ...planRequest, priorState, ...request });
  invariant(value !== undefined && diagnostics.length === 0, formatDiagnostics(diagnostics));
  return value;
}

interface ChangeOptions extends EditOptions {
  readonly failing?: readonly string[];
  /** What happens between the plan and its apply. */
  readonly between?: (cloud: DbCloud) => void;
  readonly applying?: Partial<OperationContext>;
}

/** Plan as `planEdit` does, and apply. Throws if an apply without diagnostics leaves something for the next plan. */
export async function change(source: Files | string, options: ChangeOptions = {}) {
  const { failing = [], between, applying } = options;
  const { cloud, context, planned, conditional, conditions } = await planEdit(source, options);
  for (const call of failing) cloud.failing.add(call);
  between?.(cloud);
  const decided: Extract<EngineEvent, { kind: "decided" }>[] = [];
  const onEvent = (event: EngineEvent): void => {
    if (event.kind === "decided") decided.push(event);
    applying?.onEvent?.(event);
  };
  const journal: string[] = [];
  const { state, diagnostics } = await apply(
    { ...context, ...applying, onEvent },
    { plan: planned, variables: new Map(), onStart: () => journalIn(journal) },
  );
  const log = cloud.log.join(", ");
  cloud.failing.clear();
  if (diagnostics.length === 0) await assertSettled(context, state);
  return {
    log,
    journal,
    conditional,
    conditions,
    decisions: decided.map(({ outcome, address }) => `${outcome} ${address.resource.name}`),
    decidedAgainst: decided.map((event) => event.planned),
    errors: diagnostics.map(({ summary }) => summary),
    state: formatState(state),
  };
}

function journalIn(lines: string[]): ApplyJournal {
  return {
    begin: ({ action, address }) => void lines.push(`begin ${action} ${labelOf(address)}`),
    change: () => {},
    end: ({ action, address }) => void lines.push(`end ${action} ${labelOf(address)}`),
  };
}

async function assertSettled(context: OperationContext, state: State): Promise<void> {
  const { changes, outputChanges } = await planOf(context, state);
  const left = [
    ...changes.filter(hasEffect).map(({ address }) => labelOf(address)),
    ...outputChanges.filter(({ action }) => action !== "no-op").map(({ name }) => name),
  ];
  invariant(left.length === 0, `the next plan is empty, but it changes ${left.join(", ")}`);
}

/** Marks every replacement as conditional, even those that are not safe to skip. */
export function markAll(planned: Plan): Plan {
  const changes = planned.changes.map((each) =>
    isReplace(each.change.action) ? ({ ...each, condition: "valuesChange" } as const) : each,
  );
  return { ...planned, changes };
}

/** The decisions with which the apply of an edit starts. `replaced` lists what they have found necessary. */
export async function decisionsFor(source: Files | string, options?: EditOptions) {
  const { context, planned } = await planEdit(source, options);
  const diags = new DiagnosticList();
  const schemas = await withProviders(context, (all) => loadSchemas(context, planned.priorState, all, diags));
  const built = buildApplyGraph(context, planned, schemas, diags);
  invariant(built !== undefined, formatDiagnostics(diags.items));
  const input = { config: context.config, dialect: context.dialect, schemas, plan: planned, facts: built.facts };
  const replaced: ResourceInstanceChange[] = [];
  const changeOf = (label: string): ResourceInstanceChange => {
    const found = planned.changes.find(({ address }) => labelOf(address) === label);
    invariant(found !== undefined, `the plan has ${label}`);
    return found;
  };
  const { graph } = built;
  const decisions = new Decisions(graph.vertices, input, (each) => replaced.push(each));
  return { decisions, changeOf, replaced, graph, input };
}

/** Sorted, and without repeats. */
export function labelsOf(changes: Iterable<ResourceInstanceChange>): string {
  return [...new Set(changes)]
    .map(({ address }) => labelOf(address))
    .sort()
    .join(" ");
}

/** `module.m[0].test_object.a[1]` is `m[0].a[1]`. */
function labelOf(address: AbsResourceInstance): string {
  return formatAbsResourceInstance(address).replace(`${address.resource.type}.`, "").replaceAll("module.", "");
}
