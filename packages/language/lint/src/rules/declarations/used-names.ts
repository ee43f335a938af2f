import { formatLocalProviderConfig, formatReferenceable } from "@landform/addrs";
import { type AnalyzedModule, addressIn, type SourceFile } from "@landform/analysis";
import { allResources } from "@landform/config";
import { memoize } from "@landform/diagnostics";
import { blockRange, touches } from "@landform/hcl";
import { extraSources } from "../../context/extra-files.js";
import type { LintContext } from "../../context/lint-context.js";
import { runsOf } from "../../context/runs.js";
import { allExpressions, expressionsInFile, topBlocks } from "../../syntax.js";

/** What a module refers to in any environment. The files that a unit adds count too. */
export function usedNames(module: AnalyzedModule, context: LintContext): ReadonlySet<string> {
  const extra = runsOf(module, context).flatMap(({ environment }) => extraSources(environment));
  const bodies = new Map(extra.map((file) => [file.source, file]));
  return new Set([...ownUses(module), ...[...bodies.values()].flatMap(usesInExtraFile)]);
}

/** The text is searched too, since a part of it may not parse. */
function usesInExtraFile(file: SourceFile): readonly string[] {
  const references = expressionsInFile(file).flatMap((expression) =>
    expression.kind === "traversal" ? (addressIn(expression.traversal)?.address ?? []) : [],
  );
  return [...references, ...mentionsIn(file.source)];
}

/**
 * What a module's own files refer to, as `var.a`, `local.a`, `data.a.b` and `aws.west`. A variable's own validation is no use of it.
 * Any mention in a test, or in a file for the other tool, is one.
 */
const ownUses = memoize((module: AnalyzedModule): ReadonlySet<string> => {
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
  const resources = allResources(declared);
  const calls = [...declared.moduleCalls.values()];
  for (const { dependsOn } of [...resources, ...calls, ...declared.outputs.values()])
    for (const { subject } of dependsOn) used.add(formatReferenceable(subject).replace(/\[.*/, ""));
  for (const { providerRef } of [...resources, ...declared.imports, ...declared.actions.values()])
    if (providerRef) used.add(formatLocalProviderConfig(providerRef));
  for (const { inParent } of calls.flatMap(({ providers }) => providers)) used.add(formatLocalProviderConfig(inParent));
  // In a Terraform Stack, a `removed` block that shares a component's call has providers too.
  for (const { source } of declared.stackComponents ? module.files : [])
    for (const [name] of new TextDecoder().decode(source).matchAll(/(?<=\bprovider\.)[\w-]+\.[\w-]+/g)) used.add(name);
  for (const name of module.otherSources.flatMap(mentionsIn)) used.add(name);
  return used;
});

function mentionsIn(source: Uint8Array): readonly string[] {
  return new TextDecoder().decode(source).match(mention) ?? [];
}

const mention = /\b(?:var|local|data\.[\w-]+)\.[\p{ID_Continue}-]+/gu;
