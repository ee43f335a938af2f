import type { Value } from "@landform/cty";
import { invariant, noBytes } from "@landform/diagnostics";
import type {
  ActionEvent,
  ApplyResourceRequest,
  ApplyResourceResponse,
  CallFunctionRequest,
  CallFunctionResponse,
  ConfigRequest,
  ConfigureRequest,
  DeferrableRequest,
  DeferrableResponse,
  DiagnosticsResponse,
  EphemeralHandleRequest,
  GenerateConfigRequest,
  GenerateConfigResponse,
  ImportRequest,
  ImportResponse,
  ListedObject,
  ListRequest,
  MoveStateRequest,
  MoveStateResponse,
  OpenEphemeralRequest,
  OpenEphemeralResponse,
  PlanResourceRequest,
  PlanResourceResponse,
  Provider,
  ProviderSchemas,
  ReadDataSourceRequest,
  ReadDataSourceResponse,
  ReadResourceRequest,
  ReadResourceResponse,
  RenewEphemeralResponse,
  TypedConfigRequest,
  UpgradeIdentityRequest,
  UpgradeIdentityResponse,
  UpgradeStateRequest,
  UpgradeStateResponse,
  ValidateResourceRequest,
} from "@landform/provider-protocol";
import type { Call } from "../call.js";
import type { Mistake } from "../mistakes/mistake.js";
import { type Deferral, ProviderError, Report, type Reporter } from "../report.js";
import type { Model } from "../schema/model.js";
import type { SchemaDefinition } from "../schema/view.js";
import { validateConfig } from "../validation/validate-object.js";
import type { Catalog } from "./catalog.js";
import type { ProviderLog } from "./provider-log.js";
import { providerMetaReader } from "./provider-meta.js";
import type { Configure, ProviderOptions } from "./provider-options.js";

/** What all sessions of a provider share. */
export interface SessionParts<S extends SchemaDefinition, Client> {
  readonly model: Model<S>;
  readonly mistakes: readonly Mistake[];
  readonly catalog: Catalog<Client>;
  readonly options: Pick<ProviderOptions<S, Client>, "name" | "validate" | "metaSchema">;
  readonly configure: Configure<S, Client>;
  /** The client where none has to be made. */
  readonly initial?: { readonly client: Client };
}

/** One use of a provider in this process: what it was configured with, and the calls that `stop` is to end. */
export class ProviderSession<S extends SchemaDefinition, Client> implements Provider {
  readonly #parts: SessionParts<S, Client>;
  readonly #log: ProviderLog;
  readonly #stop = new AbortController();
  #configured: { readonly client: Client } | undefined;
  /** Thrown by `configure`: there is no client, so every call that needs one is deferred. */
  #deferral: Deferral | undefined;

  constructor(parts: SessionParts<S, Client>, log: ProviderLog) {
    this.#parts = parts;
    this.#log = log;
    this.#configured = parts.initial;
  }

  async schemas(): Promise<ProviderSchemas> {
    return this.#parts.catalog.schemas;
  }

  validateProviderConfig({ config }: ConfigRequest): Promise<DiagnosticsResponse> {
    return validateConfig(this.#parts.model, this.#parts.options, this.#parts.mistakes, config);
  }

  async configure({ config, terraformVersion, ...request }: ConfigureRequest): Promise<DiagnosticsResponse> {
    const { model, options, configure } = this.#parts;
    const report = new Report(request);
    let hasReturned = false;
    // A client may keep `error`. The exception then fails the hook that uses the client.
    const error: Reporter["error"] = (summary, detail, place) => {
      if (hasReturned) throw new ProviderError(summary, detail);
      return report.error(summary, detail, place);
    };
    const { warning } = report;
    const { signal } = this.#stop;
    const context = { config: model.config(config), terraformVersion, signal, log: this.#log, error, warning };
    const client = await report.run(`Could not configure ${options.name}`, () => configure(context));
    hasReturned = true;
    // A hook that neither reports an error nor defers may return nothing, and `Client` is then `undefined`.
    if (!report.hasErrors && report.deferral === undefined) this.#configured = { client: client as Client };
    this.#deferral = report.deferral;
    return { diagnostics: report.diagnostics };
  }

  validateResourceConfig(request: ValidateResourceRequest): Promise<DiagnosticsResponse> {
    return this.#resource(request).validate(request);
  }

  upgradeResourceState(request: UpgradeStateRequest): Promise<UpgradeStateResponse> {
    return this.#resource(request).upgrade(request);
  }

  upgradeResourceIdentity(request: UpgradeIdentityRequest): Promise<UpgradeIdentityResponse> {
    return this.#resource(request).upgradeIdentity(request);
  }

  readResource(request: ReadResourceRequest): Promise<ReadResourceResponse> {
    if (this.#deferral)
      return deferredResponse(this.#deferral, request, { newState: request.currentState, private: request.private });
    return this.#resource(request).read(request, this.#call(request.providerMeta));
  }

  planResourceChange(request: PlanResourceRequest): Promise<PlanResourceResponse> {
    if (this.#deferral)
      return deferredResponse(this.#deferral, request, {
        plannedState: request.proposedNewState,
        requiresReplace: [],
        plannedPrivate: request.priorPrivate,
      });
    return this.#resource(request).plan(request, this.#call(request.providerMeta));
  }

  applyResourceChange(request: ApplyResourceRequest): Promise<ApplyResourceResponse> {
    if (this.#deferral)
      return deferredResponse(this.#deferral, {}, { newState: request.priorState, private: request.plannedPrivate });
    return this.#resource(request).apply(request, this.#call(request.providerMeta));
  }

  importResourceState(request: ImportRequest): Promise<ImportResponse> {
    if (this.#deferral) return deferredResponse(this.#deferral, request, { imported: [] });
    return this.#resource(request).import(request, this.#call());
  }

  moveResourceState(request: MoveStateRequest): Promise<MoveStateResponse> {
    return this.#resource({ typeName: request.targetTypeName }).move(request);
  }

  generateResourceConfig(request: GenerateConfigRequest): Promise<GenerateConfigResponse> {
    return this.#resource(request).generateConfig(request);
  }

  validateListConfig(request: TypedConfigRequest): Promise<DiagnosticsResponse> {
    return named(this.#parts.catalog.listResources, request.typeName).validate(request);
  }

  listResources(request: ListRequest): AsyncIterable<ListedObject> {
    return named(this.#parts.catalog.listResources, request.typeName).find(request, this.#call());
  }

  validateDataSourceConfig(request: TypedConfigRequest): Promise<DiagnosticsResponse> {
    return named(this.#parts.catalog.dataSources, request.typeName).validate(request);
  }

  readDataSource(request: ReadDataSourceRequest): Promise<ReadDataSourceResponse> {
    if (this.#deferral) return deferredResponse(this.#deferral, request, { state: request.config });
    return named(this.#parts.catalog.dataSources, request.typeName).read(request, this.#call(request.providerMeta));
  }

  validateEphemeralConfig(request: TypedConfigRequest): Promise<DiagnosticsResponse> {
    return this.#ephemeral(request).validate(request);
  }

  openEphemeral(request: OpenEphemeralRequest): Promise<OpenEphemeralResponse> {
    if (this.#deferral) return deferredResponse(this.#deferral, request, { result: request.config, private: noBytes });
    return this.#ephemeral(request).open(request, this.#call());
  }

  renewEphemeral(request: EphemeralHandleRequest): Promise<RenewEphemeralResponse> {
    return this.#ephemeral(request).renew(request, this.#call());
  }

  closeEphemeral(request: EphemeralHandleRequest): Promise<DiagnosticsResponse> {
    return this.#ephemeral(request).close(request, this.#call());
  }

  validateActionConfig(request: TypedConfigRequest): Promise<DiagnosticsResponse> {
    return named(this.#parts.catalog.actions, request.typeName).validate(request);
  }

  planAction(request: TypedConfigRequest): Promise<DiagnosticsResponse> {
    if (this.#deferral) return deferredResponse(this.#deferral, {}, {});
    return named(this.#parts.catalog.actions, request.typeName).plan(request, this.#call());
  }

  invokeAction(request: TypedConfigRequest): AsyncIterable<ActionEvent> {
    return named(this.#parts.catalog.actions, request.typeName).invoke(request, this.#call());
  }

  async callFunction(request: CallFunctionRequest): Promise<CallFunctionResponse> {
    const { catalog, mistakes } = this.#parts;
    const response = await named(catalog.functions, request.name).call(request);
    // The configuration of a provider that is used only for its functions is never validated.
    return mistakes.length === 0 ? response : { ...response, warnings: mistakes };
  }

  async stop(): Promise<void> {
    this.#stop.abort();
  }

  async close(): Promise<void> {
    this.#configured = undefined;
  }

  #resource({ typeName }: { readonly typeName: string }) {
    return named(this.#parts.catalog.resources, typeName);
  }

  #ephemeral({ typeName }: { readonly typeName: string }) {
    return named(this.#parts.catalog.ephemeralResources, typeName);
  }

  #call(meta?: Value): Call<Client> {
    invariant(this.#configured !== undefined, "a provider is configured before it is used");
    const providerMeta = providerMetaReader(this.#parts.options.metaSchema, meta);
    return { client: this.#configured.client, signal: this.#stop.signal, log: this.#log, providerMeta };
  }
}

async function deferredResponse<T>(
  deferral: Deferral,
  request: DeferrableRequest,
  values: T,
): Promise<T & DeferrableResponse> {
  const report = new Report(request);
  report.defer(deferral);
  return { ...values, ...report.outcome };
}

function named<T>(types: ReadonlyMap<string, T>, name: string): T {
  const found = types.get(name);
  invariant(found !== undefined, `the provider has no "${name}"`);
  return found;
}
