import { type AbsProviderConfig, formatAbsProviderConfig } from "@landform/addrs";
import { expressionsInBody } from "@landform/analysis";
import { type Definition, definitionsOf, type ModuleNode, moduleAt, providerBlock } from "@landform/config";
import { DiagnosticList } from "@landform/diagnostics";
import type { Expression } from "@landform/hcl";
import { referencesIn } from "@landform/lang";
import type { ResourceInstanceChange } from "@landform/plan";

/**
 * The modules from which the providers of `changes` take their settings, directly or through locals, inputs and outputs.
 * Each is given as the names of its calls, joined by dots.
 */
export function modulesConfiguring(changes: readonly ResourceInstanceChange[], root: ModuleNode): readonly string[] {
  const providers = new Map(changes.map(({ provider }) => [formatAbsProviderConfig(provider), provider]));
  const queue = [...providers.values()].flatMap((provider) => settingsOf(provider, root));
  const seen = new Map<ModuleNode, Set<Expression>>();
  for (const { expression, place } of queue) {
    const visited = seen.get(place.node) ?? new Set();
    if (visited.has(expression)) continue;
    seen.set(place.node, visited.add(expression));
    for (const { subject } of referencesIn(expression, new DiagnosticList()))
      queue.push(...definitionsOf(subject, place, root));
  }
  return [...seen.keys()].map(({ path }) => path.join("."));
}

function settingsOf(provider: AbsProviderConfig, root: ModuleNode): readonly Definition[] {
  const node = moduleAt(root, provider.module);
  const block = providerBlock(root, provider);
  if (node === undefined || block === undefined) return [];
  return expressionsInBody(block.body).map((expression) => ({ expression, place: { node, module: [] } }));
}
