import { type AbsProviderConfig, formatAbsProviderConfig, type Reference } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import type { GraphDraft } from "@landform/dag";
import { type DiagnosticSink, quoted } from "@landform/diagnostics";
import { errorAt } from "../../diagnostics.js";
import { findProvider } from "../../providers/provider-for.js";
import type { ConfigGraphInput } from "../config-graph-input.js";
import { referencesOf } from "../references-of.js";
import type { ConfigVertex, ProviderVertex } from "../vertex.js";
import { providerVertex } from "./add-providers.js";

/**
 * OpenTofu: a provider's configuration can add functions, so a call of one that is not in the schema waits for that
 * configuration. Calls to providers that the module does not require are reported. Needs `addProviders`.
 */
export function connectProviderFunctions(draft: GraphDraft<ConfigVertex>, input: Input, diags: DiagnosticSink): void {
  if (input.dialect.name !== "tofu") return;
  const vertices = [...draft.vertices()];
  const providers = new Map(
    vertices
      .filter((vertex) => vertex.kind === "provider")
      .map((vertex) => [formatAbsProviderConfig(vertex.address), vertex]),
  );
  const vertexFor = (address: AbsProviderConfig): ProviderVertex => {
    const known = providers.get(formatAbsProviderConfig(address));
    if (known !== undefined) return known;
    const added = providerVertex(input.config, address);
    providers.set(formatAbsProviderConfig(address), added);
    draft.add(added);
    // Its own arguments may call functions too.
    vertices.push(added);
    return added;
  };
  for (const vertex of vertices) {
    for (const { module, references } of referencesOf(vertex, input)) {
      for (const reference of references) {
        const address = neededConfig(reference, module, input, diags);
        if (address !== undefined) draft.connect({ vertex, waitsFor: vertexFor(address) });
      }
    }
  }
}

type Input = Pick<ConfigGraphInput, "config" | "schemas" | "dialect">;

function neededConfig(
  { subject, range }: Reference,
  module: ModuleNode,
  input: Input,
  diags: DiagnosticSink,
): AbsProviderConfig | undefined {
  if (subject.kind !== "providerFunction") return undefined;
  const provider = module.module.requiredProviders.get(subject.localName)?.source;
  if (provider === undefined) {
    const detail = `Provider ${quoted(subject.localName)} does not exist within the required_providers of this module`;
    diags.add(errorAt(range, "Unknown function provider", detail));
    return undefined;
  }
  return input.schemas.get(provider)?.functions.has(subject.name)
    ? undefined
    : findProvider(input, module, subject, provider);
}
