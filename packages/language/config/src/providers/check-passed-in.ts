import { formatLocalProviderConfig, formatProviderForDisplay, type Provider, providersEqual } from "@landform/addrs";
import type { DiagnosticSink } from "@landform/diagnostics";
import type { DecodeContext } from "../decode/decode-context.js";
import type { PassedProvider } from "../module.js";
import { defaultProvider, type ModuleProviders, providerOf } from "./module-providers.js";

/** Check that a called module expects what it is passed, and that it is of the right provider. */
export function checkPassedIn(
  providers: ModuleProviders,
  parent: ModuleProviders,
  context: DecodeContext,
  diags: DiagnosticSink,
): void {
  for (const [name, passed] of providers.passedIn) {
    const alias = providers.aliases.get(name);
    const declared = alias ?? providers.localNames.get(name);
    const expected = declared ?? providerOf(passed.inChild.localName, providers, context);
    const isComponent = parent.node.module.stackComponents !== undefined;
    if (declared === undefined && !providers.empty.has(name) && !isComponent) {
      reportUndeclared(name, expected, passed, providers, context, diags);
    }
    // As in the reference tools, a requirement of the caller under the name that the child uses comes first.
    const given = parent.localNames.get(name) ?? providerOf(passed.inParent.localName, parent, context);
    if (!providersEqual(expected, given)) reportMismatch(expected, given, passed, providers, context, diags);
  }
}

function reportUndeclared(
  name: string,
  expected: Provider,
  passed: PassedProvider,
  providers: ModuleProviders,
  context: DecodeContext,
  diags: DiagnosticSink,
): void {
  const shown = formatProviderForDisplay(expected, context.dialect.registryHost);
  const isDefault = providersEqual(expected, defaultProvider(expected.type, context));
  const detail = isDefault
    ? `${providers.text} does not list "${name}" in required_providers, so it is taken to be ${shown}. Add ${name} = { source = "${shown}" } there.`
    : `${providers.text} does not list "${name}" in required_providers, so it cannot receive this configuration. Add ${name} = { source = "${shown}" } there.`;
  const severity = isDefault ? "warning" : "error";
  diags.add({ severity, summary: "Reference to undefined provider", detail, subject: passed.inChild.nameRange });
}

function reportMismatch(
  expected: Provider,
  given: Provider,
  passed: PassedProvider,
  providers: ModuleProviders,
  context: DecodeContext,
  diags: DiagnosticSink,
): void {
  const show = (provider: Provider) => formatProviderForDisplay(provider, context.dialect.registryHost);
  const { inChild, inParent } = passed;
  const otherName = [...providers.localNames].find(([, provider]) => providersEqual(provider, given))?.[0];
  const summary = "Provider type mismatch";
  if (otherName !== undefined) {
    const detail = `The module expects ${show(expected)} as "${inChild.localName}", but this configuration is for ${show(given)}. The module calls that provider "${otherName}", so assign it to that name.`;
    diags.add({ severity: "error", summary, detail, subject: inChild.nameRange });
    return;
  }
  const child = formatLocalProviderConfig(inChild);
  const detail = `${providers.text} expects ${show(expected)} as "${child}", but "${formatLocalProviderConfig(inParent)}" in ${providers.parentText} is ${show(given)}. Give both required_providers entries the same source, or pass another configuration.`;
  diags.add({ severity: "error", summary, detail, subject: inParent.nameRange });
}
