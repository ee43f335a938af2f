import { formatConfigResource, formatLocalProviderConfig, formatModule } from "@landform/addrs";
import type { DiagnosticSink } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import { type Expression, traversalsIn } from "@landform/hcl";
import { allResources } from "../all-resources.js";
import type { DecodeContext } from "../decode/decode-context.js";
import type { ProviderRef } from "../module.js";
import type { ModuleProviders } from "./module-providers.js";
import { sameExpression } from "./same-expression.js";

/** OpenTofu: provider configurations with `for_each` are chosen by key, others are not. */
export function checkProviderKeys(providers: ModuleProviders, context: DecodeContext, diags: DiagnosticSink): void {
  if (!hasFeature(context.dialect, "providerForEach") || providers.node.module.stackComponents) return;
  for (const call of providers.node.module.moduleCalls.values()) {
    for (const { inChild, inParent } of call.providers) {
      if (inChild.key !== undefined) {
        diags.add({
          severity: "error",
          summary: "Invalid module provider configuration",
          detail:
            "The name on the left is the child module's and has no instances. Put the key on the right, as in aws = aws.by_region[each.key].",
          subject: inChild.key.range,
        });
      }
      checkKey(inParent, "module", providers, diags);
      if (inParent.key === undefined) continue;
      const target = formatModule([...providers.node.path, call.name]);
      warnAboutSameForEach(inParent, call.forEach, "module", target, providers, diags);
    }
  }
  for (const resource of allResources(providers.node.module)) {
    const { providerRef } = resource;
    if (providerRef === undefined) continue;
    checkKey(providerRef, "resource", providers, diags);
    if (providerRef.key === undefined || resource.mode !== "managed") continue;
    const target = formatConfigResource({ module: providers.node.path, resource });
    warnAboutSameForEach(providerRef, resource.forEach, "resource", target, providers, diags);
  }
}

function checkKey(
  ref: ProviderRef,
  user: "module" | "resource",
  providers: ModuleProviders,
  diags: DiagnosticSink,
): void {
  const name = formatLocalProviderConfig(ref);
  const isInstanced = providers.instanced.has(name);
  const report = (detail: string, subject: ProviderRef["range"]) =>
    diags.add({ severity: "error", summary: `Invalid ${user} provider configuration`, detail, subject });
  if (ref.key === undefined) {
    if (!isInstanced) return;
    const detail = `${name} uses for_each. Select one of its instances, as in ${name}[each.key].`;
    report(detail, ref.nameRange);
  } else if (ref.alias === undefined) {
    const detail =
      "A default provider configuration has no instances. Remove the key, or refer to an alias that uses for_each.";
    report(detail, ref.key.range);
  } else if (!isInstanced && !providers.configured.has(name)) {
    const detail = `A key needs a provider block with for_each in this module, and there is none for ${name}. Add one, or remove the key.`;
    report(detail, ref.nameRange);
  } else if (!isInstanced) {
    report(`${name} does not use for_each. Remove the key.`, ref.key.range);
  }
}

/** Elements that are taken away take the configuration along that is needed to destroy what belongs to them. */
function warnAboutSameForEach(
  ref: ProviderRef,
  forEach: Expression | undefined,
  user: "module" | "resource",
  target: string,
  providers: ModuleProviders,
  diags: DiagnosticSink,
): void {
  const instances = providers.instanced.get(formatLocalProviderConfig(ref));
  if (forEach === undefined || instances === undefined || traversalsIn(forEach).length === 0) return;
  if (!sameExpression(forEach, instances)) return;
  diags.add({
    severity: "warning",
    summary: `Provider configuration for_each matches ${user}`,
    detail: `A ${user} and its provider use the same for_each. Removing an element would remove the provider instance that is needed to destroy its objects.\n\nLet the provider's collection keep an element for one more apply than the ${user}'s, or destroy the objects first:\n    tofu apply -destroy -target=${target}`,
    subject: forEach.range,
  });
}
