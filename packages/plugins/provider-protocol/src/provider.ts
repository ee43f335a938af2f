import type { CtyFunction, Path, Type, Value } from "@landform/cty";
import type { Diagnostic } from "@landform/diagnostics";
import type { IdentitySchema, Schema } from "@landform/schema";

/**
 * A running provider, in process or a plugin of any protocol version. Values in both directions are unmarked and have
 * the schema's implied type. Provider failures are diagnostics in the response, never rejections. `signal` asks a call
 * to end early, which the provider may ignore.
 */
export interface Provider {
  /** Schemas of everything the provider has; the same answer every time. */
  schemas(): Promise<ProviderSchemas>;
  validateProviderConfig(request: ConfigRequest): Promise<DiagnosticsResponse>;
  /** Once before any call that is not about schemas, validation, state upgrade or functions. */
  configure(request: ConfigureRequest): Promise<DiagnosticsResponse>;

  validateResourceConfig(request: ValidateResourceRequest): Promise<DiagnosticsResponse>;
  upgradeResourceState(request: UpgradeStateRequest): Promise<UpgradeStateResponse>;
  readResource(request: ReadResourceRequest): Promise<ReadResourceResponse>;
  planResourceChange(request: PlanResourceRequest): Promise<PlanResourceResponse>;
  applyResourceChange(request: ApplyResourceRequest): Promise<ApplyResourceResponse>;
  importResourceState(request: ImportRequest): Promise<ImportResponse>;
  moveResourceState(request: MoveStateRequest): Promise<MoveStateResponse>;
  upgradeResourceIdentity(request: UpgradeIdentityRequest): Promise<UpgradeIdentityResponse>;
  /** Generate a configuration for the object in `state`. */
  generateResourceConfig(request: GenerateConfigRequest): Promise<GenerateConfigResponse>;

  validateDataSourceConfig(request: TypedConfigRequest): Promise<DiagnosticsResponse>;
  readDataSource(request: ReadDataSourceRequest): Promise<ReadDataSourceResponse>;

  validateEphemeralConfig(request: TypedConfigRequest): Promise<DiagnosticsResponse>;
  openEphemeral(request: OpenEphemeralRequest): Promise<OpenEphemeralResponse>;
  renewEphemeral(request: EphemeralHandleRequest): Promise<RenewEphemeralResponse>;
  closeEphemeral(request: EphemeralHandleRequest): Promise<DiagnosticsResponse>;

  /** The functions that exist now. Only for providers whose configuration can add to those in the schemas. */
  functions?(): Promise<FunctionsResponse>;
  callFunction(request: CallFunctionRequest): Promise<CallFunctionResponse>;

  validateListConfig(request: TypedConfigRequest): Promise<DiagnosticsResponse>;
  /** Stream existing remote objects. Ending the iteration cancels the search. */
  listResources(request: ListRequest): AsyncIterable<ListedObject>;

  validateActionConfig(request: TypedConfigRequest): Promise<DiagnosticsResponse>;
  planAction(request: TypedConfigRequest): Promise<DiagnosticsResponse>;
  /** Invoke an action and stream its progress. The last event reports the outcome. */
  invokeAction(request: TypedConfigRequest): AsyncIterable<ActionEvent>;

  /** Required if the schemas have state stores. */
  readonly stateStores?: StateStores;

  /** Ask all running calls to end soon. */
  stop(): Promise<void>;
  /** Release everything; no call may follow. */
  close(): Promise<void>;
  /** `close` ends a process that other instances use too, so it has to wait for the end of the operation. */
  readonly sharesProcess?: boolean;
}

export interface ProviderSchemas {
  /** Of the provider configuration. */
  readonly provider: Schema;
  readonly providerMeta?: Schema;
  /** By type name; `get` may decode on first use, so look up only what you need. */
  readonly resourceTypes: SchemaMap<Schema>;
  readonly dataSources: SchemaMap<Schema>;
  readonly ephemeralResourceTypes: SchemaMap<Schema>;
  readonly identities: SchemaMap<IdentitySchema>;
  /** Why `identities` is empty although the provider may have some. Whether that is an error depends on the dialect. */
  readonly identitiesProblem?: Diagnostic;
  /** How to search for objects, by the type of what is found. */
  readonly listResourceTypes: SchemaMap<Schema>;
  readonly actions: SchemaMap<Schema>;
  /** Only protocol 6 has them. */
  readonly stateStores?: SchemaMap<Schema>;
  readonly functions: ReadonlyMap<string, FunctionSignature>;
  readonly capabilities: ServerCapabilities;
  readonly diagnostics: readonly Diagnostic[];
}

export interface SchemaMap<T> {
  get(typeName: string): T | undefined;
  has(typeName: string): boolean;
  keys(): Iterable<string>;
  readonly size: number;
}

/** A function as the provider declares it; it is called through `callFunction`. */
export type FunctionSignature = Pick<CtyFunction, "parameters" | "variadic" | "description"> & {
  readonly returnType: Type;
  readonly summary?: string;
  /** Set if the function is deprecated. */
  readonly deprecationMessage?: string;
};

interface ServerCapabilities {
  /** The provider expects `planResourceChange` to be called for destroys too. */
  readonly planDestroy?: boolean;
  readonly getProviderSchemaOptional?: boolean;
  readonly moveResourceState?: boolean;
  readonly generateResourceConfig?: boolean;
}

/**
 * A provider's diagnostic. `path` locates it in the configuration. Without one it refers to the whole block, or to no
 * source at all if `isPlaceless`.
 */
export type ProviderDiagnostic = Diagnostic & { readonly path?: Path; readonly isPlaceless?: true };

export interface DiagnosticsResponse {
  readonly diagnostics: readonly ProviderDiagnostic[];
}
export interface ConfigRequest {
  readonly config: Value;
}
export interface TypedConfigRequest {
  readonly typeName: string;
  readonly config: Value;
}

/** What an engine supports of protocol 6.11. */
export interface ResourceCapabilities {
  /** The engine honours `computed` in block schemas. */
  readonly computedBlocksAllowed?: boolean;
  /** The engine sends `plannedPrivate` when it plans a change again during apply. */
  readonly storePlannedPrivate?: boolean;
}
export interface ValidateResourceRequest extends TypedConfigRequest {
  readonly capabilities?: ResourceCapabilities | undefined;
}

/** Why a provider cannot answer until a later plan. Names as in plan JSON. */
export type ProviderDeferredReason =
  "unknown" | "resource_config_unknown" | "provider_config_unknown" | "absent_prereq";
export interface DeferrableRequest {
  readonly deferralAllowed?: boolean;
}
/** With `deferred`, the values of the response are incomplete or missing. */
export interface DeferrableResponse extends DiagnosticsResponse {
  readonly deferred?: ProviderDeferredReason;
}

/** A provider that defers its configuration says so in the responses to later calls. */
export interface ConfigureRequest extends DeferrableRequest {
  /** The version we report to providers. */
  readonly terraformVersion: string;
  readonly config: Value;
}

/** A stored object as it stands in the state file; `flatmap` only in states of very old versions. */
export interface RawState {
  readonly json?: string;
  readonly flatmap?: Readonly<Record<string, string>>;
}
export interface UpgradeStateRequest {
  readonly typeName: string;
  readonly version: number;
  readonly rawState: RawState;
  /** What decoding `rawState` with the present schema gives, if the caller knows. It is not sent to plugins. */
  readonly decodedState?: Value | undefined;
}
export interface UpgradeStateResponse extends DiagnosticsResponse {
  readonly upgradedState: Value;
}

export interface ReadResourceRequest extends DeferrableRequest {
  readonly typeName: string;
  readonly currentState: Value;
  readonly private: Uint8Array;
  readonly currentIdentity?: Value;
  readonly providerMeta?: Value;
}
/** `newState` null: the object is gone. */
export interface ReadResourceResponse extends DeferrableResponse {
  readonly newState: Value;
  readonly private: Uint8Array;
  readonly newIdentity?: Value;
}

/** Create: `priorState` null. Destroy: `proposedNewState` and `config` null. */
export interface PlanResourceRequest extends DeferrableRequest {
  readonly typeName: string;
  readonly priorState: Value;
  readonly proposedNewState: Value;
  readonly config: Value;
  readonly priorPrivate: Uint8Array;
  /** What the provider returned with the plan that is being applied. */
  readonly plannedPrivate?: Uint8Array | undefined;
  readonly capabilities?: ResourceCapabilities | undefined;
  readonly priorIdentity?: Value;
  readonly providerMeta?: Value;
}
export interface PlanResourceResponse extends DeferrableResponse {
  readonly plannedState: Value;
  readonly requiresReplace: readonly Path[];
  readonly plannedPrivate: Uint8Array;
  readonly plannedIdentity?: Value;
  /** The provider is built on the old SDK: shape rules that it can't keep are not enforced. */
  readonly legacyTypeSystem?: boolean;
}

export interface ApplyResourceRequest {
  readonly typeName: string;
  readonly priorState: Value;
  readonly plannedState: Value;
  readonly config: Value;
  readonly plannedPrivate: Uint8Array;
  readonly plannedIdentity?: Value;
  readonly providerMeta?: Value;
}
/** With errors, `newState` is what is known to exist now (partial), or null for nothing. */
export interface ApplyResourceResponse extends DiagnosticsResponse {
  /** The call itself failed or the object cannot be decoded, so the change may or may not have been made. */
  readonly isOutcomeUnknown?: boolean;
  readonly newState: Value;
  readonly private: Uint8Array;
  readonly newIdentity?: Value;
  readonly legacyTypeSystem?: boolean;
}

export interface ImportRequest extends DeferrableRequest {
  readonly typeName: string;
  readonly id?: string;
  readonly identity?: Value;
}
export interface ImportResponse extends DeferrableResponse {
  readonly imported: readonly ImportedObject[];
}
export interface ImportedObject {
  readonly typeName: string;
  readonly state: Value;
  readonly private: Uint8Array;
  readonly identity?: Value;
}

export interface MoveStateRequest {
  /** As in state: `registry.terraform.io/hashicorp/null`. */
  readonly sourceProviderAddress: string;
  readonly sourceTypeName: string;
  readonly sourceSchemaVersion: number;
  readonly sourceState: RawState;
  readonly sourcePrivate: Uint8Array;
  readonly sourceIdentity?: StoredIdentity;
  readonly targetTypeName: string;
}
export interface MoveStateResponse extends DiagnosticsResponse {
  readonly targetState: Value;
  readonly targetPrivate: Uint8Array;
  readonly targetIdentity?: Value;
}

/** An identity as it stands in the state file, of some version of its schema. */
export interface StoredIdentity {
  readonly json: string;
  readonly version: number;
}
export interface UpgradeIdentityRequest {
  readonly typeName: string;
  readonly stored: StoredIdentity;
}
/** The identity is absent after errors. */
export interface UpgradeIdentityResponse extends DiagnosticsResponse {
  readonly upgradedIdentity?: Value;
}

export interface GenerateConfigRequest {
  readonly typeName: string;
  readonly state: Value;
}
export interface GenerateConfigResponse extends DiagnosticsResponse {
  readonly config: Value;
}

export interface ReadDataSourceRequest extends TypedConfigRequest, DeferrableRequest {
  /** The address of the instance being read. Only in-process providers receive it. */
  readonly address?: string;
  /** Only for `terraform_remote_state`: requests that have this same object may share a download. */
  readonly readGroup?: object;
  readonly providerMeta?: Value;
}
export interface ReadDataSourceResponse extends DeferrableResponse {
  readonly state: Value;
}

export interface OpenEphemeralRequest extends TypedConfigRequest, DeferrableRequest {}
export interface OpenEphemeralResponse extends DeferrableResponse {
  readonly result: Value;
  readonly private: Uint8Array;
  readonly renewAt?: Date;
}
export interface EphemeralHandleRequest {
  readonly typeName: string;
  readonly private: Uint8Array;
}
export interface RenewEphemeralResponse extends DiagnosticsResponse {
  readonly private: Uint8Array;
  readonly renewAt?: Date;
}

export interface FunctionsResponse extends DiagnosticsResponse {
  readonly functions: ProviderSchemas["functions"];
}
export interface CallFunctionRequest {
  readonly name: string;
  readonly args: readonly Value[];
}
export interface CallFunctionResponse {
  readonly result?: Value;
  readonly error?: { readonly message: string; readonly argumentIndex?: number };
  /** Only from a provider in this process: the plugin protocol has no place for them. */
  readonly warnings?: readonly Pick<ProviderDiagnostic, "summary" | "detail">[];
}

export interface ListRequest extends TypedConfigRequest {
  /** Whether to return whole objects as well as their identities. */
  readonly includeObjects: boolean;
  /** The maximum number of results. */
  readonly limit: number;
}
/** One list result. A failure has only `diagnostics`. */
export interface ListedObject extends DiagnosticsResponse {
  readonly displayName: string;
  readonly identity?: Value;
  readonly object?: Value;
}

export type ActionEvent =
  | { readonly kind: "progress"; readonly message: string }
  | { readonly kind: "completed"; readonly diagnostics: readonly ProviderDiagnostic[] };

/** Starts a provider. Called once for each provider configuration. */
export type ProviderFactory = () => Promise<Provider>;

/** The calls of a provider that stores states. A state is passed whole: chunks exist only on the wire. */
export interface StateStores {
  validateConfig(request: TypedConfigRequest): Promise<DiagnosticsResponse>;
  /** Once for a type, after the provider is configured and before the calls below. */
  configure(request: TypedConfigRequest): Promise<DiagnosticsResponse>;
  /** `bytes` is empty if there is no such state, and after an error. */
  read(request: StateRequest): Promise<DiagnosticsResponse & { readonly bytes: Uint8Array }>;
  write(request: StateRequest & { readonly bytes: Uint8Array }): Promise<DiagnosticsResponse>;
  /** `lockId` is empty if the store does not lock. A lock that someone else holds is an error like any other. */
  lock(
    request: StateRequest & { readonly operation: string },
  ): Promise<DiagnosticsResponse & { readonly lockId: string }>;
  unlock(request: StateRequest & { readonly lockId: string }): Promise<DiagnosticsResponse>;
  list(
    request: Pick<StateRequest, "typeName">,
  ): Promise<DiagnosticsResponse & { readonly stateIds: readonly string[] }>;
  delete(request: StateRequest): Promise<DiagnosticsResponse>;
}

export interface StateRequest {
  /** The type of the state store. */
  readonly typeName: string;
  /** The name of the workspace. */
  readonly stateId: string;
}
