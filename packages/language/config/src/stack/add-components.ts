import { formatLocalProviderConfig, type Reference } from "@landform/addrs";
import { objectValue, rawEquals } from "@landform/cty";
import { DiagnosticList, type DiagnosticSink, formatRange } from "@landform/diagnostics";
import { type Expression, evaluate, traversalsIn } from "@landform/hcl";
import type { ModuleCallBlock } from "../decode/decode-module-call.js";
import type { ModuleDraft } from "../merge/module-draft.js";
import type { ProviderRef } from "../module.js";
import type { StackComponents } from "../stack-components.js";
import type { ComponentBlock, RemovalBlock } from "./decode-component.js";
import { expressionsOfProvider, nameIn } from "./stack-references.js";

interface Blocks {
  readonly components: readonly ComponentBlock[];
  readonly removals: readonly RemovalBlock[];
}

/** Give each component's call its dependencies, and each removed component a call. `draft` has all other blocks. */
export function addComponents(
  draft: ModuleDraft,
  { components, removals }: Blocks,
  diags: DiagnosticSink,
): StackComponents {
  const upstream = new Map<string, readonly string[]>();
  for (const component of components) {
    const { call } = component;
    const references = componentsUsedBy(component, draft);
    draft.moduleCalls.set(call.name, { ...call, dependsOn: [...references.values()] });
    upstream.set(call.name, [...references.keys()]);
  }
  for (const { call } of removals) {
    const existing = draft.moduleCalls.get(call.name);
    const forEach: Expression = { kind: "literal", value: objectValue(new Map()), range: call.range };
    if (existing === undefined) draft.moduleCalls.set(call.name, { ...call, forEach });
    else for (const check of [checkSameModule, checkSameProviders]) check(call, existing, diags);
  }
  for (const { call } of [...components, ...removals]) {
    for (const { inParent } of call.providers ?? []) checkProviderRef(inParent, draft, diags);
  }
  return { upstream, removed: removals.map(({ removed }) => removed) };
}

/** By name, also those that are reached through local values and providers. */
function componentsUsedBy({ call, expressions }: ComponentBlock, draft: ModuleDraft): ReadonlyMap<string, Reference> {
  const providers = (call.providers ?? []).flatMap(
    ({ inParent }) => draft.providers.get(formatLocalProviderConfig(inParent)) ?? [],
  );
  const reached = new Set([...expressions, ...providers.flatMap(expressionsOfProvider)]);
  const found = new Map<string, Reference>();
  for (const expression of reached) {
    for (const traversal of traversalsIn(expression)) {
      const { root, range } = traversal;
      const name = nameIn(traversal) ?? "";
      const local = root === "local" ? draft.locals.get(name) : undefined;
      if (local !== undefined) reached.add(local.expression);
      if (root === "component" && draft.moduleCalls.has(name) && !found.has(name))
        found.set(name, { subject: { kind: "moduleCall", name }, range, remaining: [] });
    }
  }
  return found;
}

/** All instances share one call, so the `prevent_destroy` of another module would not be seen. */
function checkSameModule(call: ModuleCallBlock, existing: ModuleCallBlock, diags: DiagnosticSink): void {
  for (const name of ["source", "version"] as const) {
    const given = call[name]?.expression;
    if (given === undefined || isSameConstant(given, existing[name]?.expression)) continue;
    const detail = `The block at ${formatRange(existing.range)} has another ${name} for component.${call.name}. landform uses one module for all instances of a component, so give both blocks the same ${name}.`;
    diags.add({ severity: "error", summary: `Different ${name}s for one component`, detail, subject: given.range });
  }
}

function isSameConstant(one: Expression, other: Expression | undefined): boolean {
  const constantOf = (expression: Expression) => evaluate(expression, undefined, new DiagnosticList());
  return other !== undefined && rawEquals(constantOf(one), constantOf(other));
}

/** The call's providers delete a removed instance, and another one may be for another account. Their keys may differ. */
function checkSameProviders(call: ModuleCallBlock, existing: ModuleCallBlock, diags: DiagnosticSink): void {
  const passed = new Map(existing.providers?.map((each) => [formatLocalProviderConfig(each.inChild), each.inParent]));
  for (const { inChild, inParent } of call.providers ?? []) {
    const other = formatLocalProviderConfig(passed.get(formatLocalProviderConfig(inChild)) ?? inParent);
    if (other === formatLocalProviderConfig(inParent)) continue;
    const detail = `The block at ${formatRange(existing.range)} gives component.${call.name} provider.${other}. landform uses one provider block for all instances of a component, so name that one here, and give it for_each if they need different settings.`;
    diags.add({ severity: "error", summary: "Different providers for one component", detail, subject: inParent.range });
  }
}

function checkProviderRef(ref: ProviderRef, { providers }: ModuleDraft, diags: DiagnosticSink): void {
  const name = formatLocalProviderConfig(ref);
  const block = providers.get(name);
  const report = (summary: string, detail: string): void =>
    diags.add({ severity: "error", summary, detail, subject: ref.range });
  const invalid = "Invalid provider configuration reference";
  if (block === undefined)
    report(
      "Reference to undeclared provider configuration",
      `This Stack has no block provider "${ref.localName}" "${ref.alias}". Add it, or correct the name.`,
    );
  else if (block.forEach !== undefined && ref.key === undefined)
    report(invalid, `provider.${name} uses for_each. Select one of its instances, as in provider.${name}[each.key].`);
  else if (block.forEach === undefined && ref.key !== undefined)
    report(invalid, `provider.${name} does not use for_each. Remove the key.`);
}
