import { configResourceOf, formatConfigResource, formatReference } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { abridge, type Diagnostic, DiagnosticList } from "@landform/diagnostics";
import { referencesIn } from "@landform/lang";
import type { DeferredChange, Plan } from "@landform/plan";
import { type UnknownArguments, unknownArguments } from "../additions/rounds/unknown-arguments.js";
import { inModule, nearestModule } from "../config-tree.js";
import { resourceConfig } from "../evaluate/resource-config.js";
import { type PlacedReference, ReferenceSources } from "../walk/relevance/reference-sources.js";

const summary = "Deferred changes make no progress";

/** The errors for a round that defers the same changes as an earlier one. There is one for each cause, and at least one. */
export function noProgressErrors(root: ModuleNode, plan: Plan): readonly Diagnostic[] {
  const causes = plan.deferred.filter(({ reason }) => reason !== "deferred_prereq");
  const errors = (causes.length > 0 ? causes : plan.deferred.slice(0, 1)).map((deferred) => {
    const unknown = unknownArguments(root, deferred);
    return unknown === undefined ? deferredByProvider(root, deferred) : unknownInEveryPlan(root, plan, unknown);
  });
  return [...new Map(errors.map((error) => [error.detail, error])).values()];
}

function unknownInEveryPlan(root: ModuleNode, plan: Plan, unknown: UnknownArguments): Diagnostic {
  if (plan.mode === "destroy") {
    const detail = `${unknown.name} needs a value that is not in the state, and a destroy creates nothing. First apply what it depends on with -target.`;
    return { severity: "error", summary, detail, subject: unknown.range };
  }
  const values = abridge(changingValues(root, plan, unknown), 5).join(", ");
  const cause =
    values === ""
      ? "A function such as timestamp() or uuid() is known only during an apply"
      : `It depends on ${values}, which each round changes or reads again`;
  const detail = `${unknown.name} is still unknown after another round. ${cause}. Use a value that stays the same once it has been applied.`;
  return { severity: "error", summary, detail, subject: unknown.range };
}

function deferredByProvider(root: ModuleNode, { change }: DeferredChange): Diagnostic {
  const address = configResourceOf(change.address);
  const subject = resourceConfig(nearestModule(root, address.module).module, address.resource)?.range;
  const detail = `The provider still cannot plan ${formatConfigResource(address)} after another round. Check that what it needs exists, such as the definition of its kind, and that its arguments do not change with every plan.`;
  return { severity: "error", summary, detail, ...(subject && { subject }) };
}

/** The attributes that the arguments use, through any variables, locals and outputs, of resources that the plan changes. */
function changingValues(root: ModuleNode, plan: Plan, { node, expressions }: UnknownArguments): readonly string[] {
  const changing = new Set(
    [...plan.changes, ...plan.deferred.map(({ change }) => change)]
      .filter(({ change }) => change.action !== "no-op")
      .map(({ address }) => formatConfigResource(configResourceOf(address))),
  );
  const sources = new ReferenceSources(root, { get: () => undefined });
  const reached = new Map<string, PlacedReference>();
  const add = (placed: PlacedReference): void => {
    const name = inModule({ module: placed.place.node }, formatReference(placed.reference));
    if (!reached.has(name)) reached.set(name, placed);
  };
  for (const reference of expressions.flatMap((each) => referencesIn(each, new DiagnosticList())))
    add({ place: { node, module: [] }, reference });
  for (const placed of reached.values()) for (const source of sources.of(placed)) add(source);
  return [...reached].flatMap(([name, { place, reference }]) => {
    const { subject } = reference;
    if (subject.kind !== "resource" && subject.kind !== "resourceInstance") return [];
    return changing.has(formatConfigResource({ module: place.node.path, resource: subject.resource })) ? name : [];
  });
}
