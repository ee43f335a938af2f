import { formatLocalProviderConfig, formatReferenceable } from "@landform/addrs";
import { type AnalyzedModule, addressIn } from "@landform/analysis";
import { allResources } from "@landform/config";
import { memoize } from "@landform/diagnostics";
import { blockRange, touches } from "@landform/hcl";
import { allExpressions, topBlocks } from "../../syntax.js";

/**
 * What a module refers to, as `var.a`, `local.a`, `data.a.b` and `aws.west`. A variable's own validation is no use of it.
 * Any mention in a test, or in a file for the other tool, is one.
 */
export const usedNames = memoize((module: AnalyzedModule): ReadonlySet<string> => {
  const variables = new Map(topBlocks(module, "variable", 1).map((block) => [`var.${block.labels[0]}`, block]));
  const used = new Set<string>();
  for (const expression of allExpressions(module)) {
    if (expression.kind !== "traversal") continue;
    const name = addressIn(expression.traversal)?.address ?? "";
    const own = used.has(name) ? undefined : variables.get(name);
    const { range } = expression;
    if (own?.headerRange.filename !== range.filename || !touches(blockRange(own), range.start.byte)) used.add(name);
  }
  // These may be written as plain strings.
  const { module: declared } = module.root;
  const [resources, calls] = [allResources(declared), [...declared.moduleCalls.values()]];
  for (const { dependsOn } of [...resources, ...calls, ...declared.outputs.values()])
    for (const { subject } of dependsOn) used.add(formatReferenceable(subject).replace(/\[.*/, ""));
  for (const { providerRef } of [...resources, ...declared.imports, ...declared.actions.values()])
    if (providerRef) used.add(formatLocalProviderConfig(providerRef));
  for (const { inParent } of calls.flatMap(({ providers }) => providers)) used.add(formatLocalProviderConfig(inParent));
  for (const source of module.otherSources)
    for (const [name] of new TextDecoder().decode(source).matchAll(mention)) used.add(name);
  return used;
});

const mention = /\b(?:var|local|data\.[\w-]+)\.[\p{ID_Continue}-]+/gu;
