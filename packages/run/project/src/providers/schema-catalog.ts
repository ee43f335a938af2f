import { formatProvider, type Provider, type Resource } from "@landform/addrs";
import { type Diagnostic, quoted } from "@landform/diagnostics";
import {
  joinSchemaProblems,
  type ProviderFactory,
  type ProviderSchemas,
  unavailableProvider,
} from "@landform/provider-protocol";
import type { BlockSchema, Schema } from "@landform/schema";
import type { State } from "@landform/state";
import type { Project } from "../project.js";
import { translateProvider } from "./translate-providers.js";

/** Schemas by provider, for reading and showing values outside of an operation. */
export class SchemaCatalog {
  readonly #schemas: Map<string, ProviderSchemas>;

  /** `schemas` are by `HOST/NAMESPACE/TYPE`. */
  constructor(schemas: ReadonlyMap<string, ProviderSchemas> = new Map()) {
    this.#schemas = new Map(schemas);
  }

  /** Load the schemas of those `providers` that are available. A value without a schema is shown by its shape. */
  static async load(
    project: Pick<Project, "providers" | "dialect">,
    providers: Iterable<Provider>,
  ): Promise<SchemaCatalog> {
    const catalog = new SchemaCatalog();
    const wanted = new Map([...providers].map((provider) => [formatProvider(provider), provider]));
    await Promise.all([...wanted].map(([name, provider]) => catalog.#add(name, provider, project)));
    return catalog;
  }

  /** Load the schemas of the providers that have objects in `state`. */
  static forState(project: Pick<Project, "providers" | "dialect">, state: State | undefined): Promise<SchemaCatalog> {
    const resources = [...(state?.resources.values() ?? [])];
    return SchemaCatalog.load(
      project,
      resources.map(({ provider }) => provider.provider),
    );
  }

  async #add(
    name: string,
    provider: Provider,
    { providers: source, dialect }: Pick<Project, "providers" | "dialect">,
  ): Promise<void> {
    // For a state that Terraform wrote, `init` installs only the translated provider.
    const address = source.get(provider) === undefined ? translateProvider(provider, dialect) : provider;
    const open = source.get(address) ?? (() => unavailableProvider(name, `unavailable provider ${quoted(name)}`));
    this.#schemas.set(name, source.knownSchemas?.(address) ?? (await askedFor(open)));
  }

  /** The reasons why schemas are missing, for callers that require them. */
  get problems(): readonly Diagnostic[] {
    const inOrder = [...this.#schemas].sort(([a], [b]) => (a < b ? -1 : 1));
    const found = inOrder.flatMap(([, { diagnostics }]) => diagnostics);
    return joinSchemaProblems(found.filter(({ severity }) => severity === "error"));
  }

  get all(): readonly ProviderSchemas[] {
    return [...this.#schemas.values()];
  }

  get(provider: Provider): ProviderSchemas | undefined {
    return this.#schemas.get(formatProvider(provider));
  }

  schemaOf(provider: Provider, { mode, type }: Pick<Resource, "mode" | "type">): Schema | undefined {
    return this.#lookUp(formatProvider(provider), mode, type);
  }

  blockOf(provider: Provider, resource: Pick<Resource, "mode" | "type">): BlockSchema | undefined {
    return this.schemaOf(provider, resource)?.block;
  }

  /** The schemas by `HOST/NAMESPACE/TYPE`, which is how documents name providers. */
  blockNamed(provider: string, mode: Resource["mode"] | "action", type: string): BlockSchema | undefined {
    return this.#lookUp(provider, mode, type)?.block;
  }

  /** The schema of the `provider` block, by `HOST/NAMESPACE/TYPE`. */
  providerBlockNamed(provider: string): BlockSchema | undefined {
    return this.#schemas.get(provider)?.provider.block;
  }

  #lookUp(provider: string, mode: Resource["mode"] | "action", type: string): Schema | undefined {
    const schemas = this.#schemas.get(provider);
    if (mode === "action") return schemas?.actions.get(type);
    if (mode === "data") return schemas?.dataSources.get(type);
    return mode === "ephemeral" ? schemas?.ephemeralResourceTypes.get(type) : schemas?.resourceTypes.get(type);
  }
}

async function askedFor(open: ProviderFactory): Promise<ProviderSchemas> {
  const provider = await open();
  const schemas = await provider.schemas();
  await provider.close();
  return schemas;
}
