import { childModuleInstance, formatResource, type Reference } from "@landform/addrs";
import type { ResourceConfig } from "@landform/config";
import { DiagnosticList, type SourceRange } from "@landform/diagnostics";
import { type Expression, span } from "@landform/hcl";
import { expressionsInBody, referencesIn } from "@landform/lang";
import type { Origin, ReadObstacles } from "@landform/plan";
import type { PlacedReference } from "../walk/relevance/reference-sources.js";
import type { Explaining } from "./explaining.js";
import { findOrigins, handlesSecret } from "./find-origins.js";
import { originName } from "./origin-trace.js";

/** The changes that a data source waits for: through its arguments, its `depends_on` and that of the enclosing modules. */
export function pendingDependencies(explaining: Explaining): readonly Origin[] {
  const { change, place, sources } = explaining;
  if (place === undefined) return [];
  const explicit = [place, ...sources.callsAround(place)].flatMap(dependsOn);
  const seen = new Set<string>();
  const secrets = secretRanges(explaining);
  const trace = (placed: PlacedReference) => {
    const range = wholeRange(placed.reference);
    const mayBeSecret = secrets.some((secret) => startsWithin(range, secret));
    return findOrigins([placed], explaining, seen).map((origin) => ({
      range,
      ...origin,
      ...(mayBeSecret && { mayBeSecret }),
    }));
  };
  const inBody = sources.ofResource(place, change.address.resource);
  const pending = [
    ...explicit.flatMap((placed) => wholeModule(placed, explaining) ?? trace(placed)),
    ...inBody.flatMap(trace),
  ].filter(leadsToChange);
  if (pending.length > 0) return pending;
  if (change.reason !== "read_because_dependency_pending") return explicit.map(mention);
  const implicit = [...inBody, ...inMetaArguments(place)];
  const changing = implicit.flatMap(wholeResource).flatMap(trace).filter(leadsToChange);
  if (changing.length > 0) return changing;
  // The change is further upstream of one of these. With conditions, everything upstream counts.
  const counted = conditionsOf(place.block).length > 0 ? implicit : implicit.filter(isModuleWithDependsOn);
  const candidates = [...explicit, ...counted].filter(canLeadUpstream);
  return [...new Map(candidates.map(mention).map((origin) => [origin.name, origin])).values()];
}

/**
 * What to change so that a data source with known arguments is read while planning. Undefined if it has conditions, which
 * wait for everything upstream, or if it refers to an object that the apply has yet to create.
 */
export function readObstacles(explaining: Explaining): ReadObstacles | undefined {
  const { change, place, sources } = explaining;
  if (place === undefined || conditionsOf(place.block).length > 0) return undefined;
  const pending = (placed: PlacedReference): readonly Origin[] =>
    (wholeModule(placed, explaining) ?? findOrigins([placed], explaining, new Set())).filter(leadsToChange);
  const direct = [...sources.ofResource(place, change.address.resource), ...inMetaArguments(place)];
  const referred = direct.flatMap(wholeResource).flatMap(pending);
  if (referred.some(({ changes }) => changes.some((each) => each.change.action !== "update"))) return undefined;
  const waiting = [place, ...sources.callsAround(place)].filter((each) => dependsOn(each).flatMap(pending).length > 0);
  if (referred.length + waiting.length === 0) return undefined;
  return {
    references: [...new Set(referred.map(({ name }) => name))],
    dependsOn: waiting.map((each) =>
      "call" in each && each.call ? `module.${each.call.name}` : formatResource(change.address.resource),
    ),
  };
}

export function leadsToChange({ changes, from }: Origin): boolean {
  return changes.length > 0 || from.some(leadsToChange);
}

function dependsOn(place: PlacedReference["place"]): readonly PlacedReference[] {
  return (place.call ?? place.block)?.dependsOn.map((reference) => ({ place, reference })) ?? [];
}

function inMetaArguments(place: NonNullable<Explaining["place"]>): readonly PlacedReference[] {
  const { block } = place;
  return [block.count, block.forEach, block.lifecycle.enabled, ...conditionsOf(block)]
    .flatMap((expression) => (expression === undefined ? [] : referencesIn(expression, new DiagnosticList())))
    .map((reference) => ({ place, reference }));
}

function conditionsOf({ preconditions, postconditions }: ResourceConfig): readonly Expression[] {
  return [...preconditions, ...postconditions].flatMap(({ condition, errorMessage }) => [condition, errorMessage]);
}

/** Any change of a managed resource puts off a read that refers to it, whichever instance and attribute it uses. */
function wholeResource({ place, reference }: PlacedReference): readonly PlacedReference[] {
  const { subject } = reference;
  const range = wholeRange(reference);
  if ((subject.kind !== "resource" && subject.kind !== "resourceInstance") || subject.resource.mode !== "managed")
    return [];
  return [{ place, reference: { subject: { kind: "resource", resource: subject.resource }, range, remaining: [] } }];
}

function isModuleWithDependsOn({ place, reference: { subject } }: PlacedReference): boolean {
  if (subject.kind !== "moduleCall" && subject.kind !== "moduleCallInstance") return false;
  return (place.node.children.get(subject.name)?.call?.dependsOn.length ?? 0) > 0;
}

function canLeadUpstream({ place, reference: { subject } }: PlacedReference): boolean {
  if (subject.kind === "variable") return place.module.length > 0;
  return ["resource", "resourceInstance", "moduleCall", "moduleCallInstance", "moduleCallOutput", "local"].includes(
    subject.kind,
  );
}

/** To depend on a module is to depend on all its resources, not just its outputs. */
function wholeModule(placed: PlacedReference, { changes }: Explaining): readonly Origin[] | undefined {
  const { subject } = placed.reference;
  if (subject.kind !== "moduleCall" && subject.kind !== "moduleCallInstance") return undefined;
  const inside = changes.inModule(childModuleInstance(placed.place.module, subject.name, undefined));
  return [{ ...mention(placed), changes: inside.filter(({ change }) => change.action !== "no-op") }];
}

function mention({ place, reference }: PlacedReference): Origin {
  return { name: originName(place, reference.subject), range: wholeRange(reference), changes: [], from: [] };
}

function wholeRange({ range, remaining }: Reference): SourceRange {
  return span(range, remaining.at(-1)?.range ?? range);
}

function secretRanges({ place, schema }: Explaining): readonly SourceRange[] {
  if (place === undefined || schema === undefined) return [];
  const expressions = [...expressionsInBody(place.block.body, schema)].map(({ expression }) => expression);
  return expressions.filter(handlesSecret).map(({ range }) => range);
}

function startsWithin({ filename, start }: SourceRange, outer: SourceRange): boolean {
  return filename === outer.filename && start.byte >= outer.start.byte && start.byte < outer.end.byte;
}
