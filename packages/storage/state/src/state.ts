import type { AbsProviderConfig, InstanceKey, ModuleInstance, Resource } from "@landform/addrs";
import type { Path, PathMarks, Value } from "@landform/cty";
import type { CarriedJournal } from "./journal/carried-journal.js";
import type { StateRecords } from "./records/state-records.js";

/** An immutable snapshot of the managed objects. A walk records its changes in a `WorkingState`. */
export interface State {
  /** Root module outputs, in name order. */
  readonly outputs: ReadonlyMap<string, OutputState>;
  /** By absolute resource address text (`formatAbsResource`). */
  readonly resources: ReadonlyMap<string, ResourceState>;
  readonly checkResults: readonly CheckResult[] | undefined;
  /** What landform knows about addresses beyond their objects. Other tools erase it, so a missing record proves nothing. */
  readonly records?: StateRecords;
}

export interface OutputState {
  readonly value: Value;
  readonly sensitive: boolean;
  /** Views hide the value although it is not sensitive. This is never stored. */
  readonly concealed?: boolean;
  /** The phrases that name the secrets in the concealed parts. This is never stored. */
  readonly secretLabels?: readonly string[];
  /** OpenTofu: why this output should not be used any more. */
  readonly deprecated?: string;
}

export interface ResourceState {
  readonly module: ModuleInstance;
  readonly resource: Resource;
  readonly provider: AbsProviderConfig;
  /** May be empty: a resource block that was there with `count = 0`. */
  readonly instances: ReadonlyMap<InstanceKey, InstanceState>;
}

export interface InstanceState {
  readonly current?: StoredObject;
  /** By deposed key: 8 lower-case hex digits. */
  readonly deposed: ReadonlyMap<string, StoredObject>;
  /** OpenTofu: the key of the provider configuration instance that manages this one. */
  readonly providerKey?: InstanceKey;
}

/**
 * A stored object. `attributesJson` stays exact JSON text until a schema is available, so objects of a missing
 * provider survive unchanged.
 */
export interface StoredObject {
  readonly status: "ready" | "tainted";
  readonly schemaVersion: number;
  readonly attributesJson?: string;
  /** The attributes with their bytes that are not UTF-8, if they have any. A saved plan has this, but a state never. */
  readonly exactJson?: string;
  /** Only in objects read from very old states. */
  readonly attributesFlat?: Readonly<Record<string, string>>;
  readonly sensitivePaths: readonly Path[];
  /** Further places that views hide. This is never stored. */
  readonly concealed?: readonly PathMarks[];
  readonly private: Uint8Array;
  /** Sorted addresses of the resources it depends on, without instance keys (`module.m.aws_x.y`). */
  readonly dependencies: readonly string[];
  readonly createBeforeDestroy: boolean;
  readonly skipDestroy?: boolean;
  readonly identityJson?: string;
  readonly identitySchemaVersion?: number;
}

/** An object decoded by its schema; what the engine works with. `value` carries sensitive marks. */
export interface DecodedObject {
  readonly status: "ready" | "tainted" | "planned";
  readonly value: Value;
  readonly private: Uint8Array;
  readonly dependencies: readonly string[];
  readonly createBeforeDestroy: boolean;
  readonly skipDestroy?: boolean;
  readonly identity?: Value;
}

export type CheckStatus = "pass" | "fail" | "error" | "unknown";
export interface CheckResult {
  readonly objectKind: "resource" | "output" | "check" | "var";
  /** Without instance keys. */
  readonly configAddress: string;
  readonly status: CheckStatus;
  readonly objects: readonly CheckObjectResult[] | undefined;
}
export interface CheckObjectResult {
  readonly address: string;
  readonly status: CheckStatus;
  readonly failureMessages: readonly string[];
}

/** A snapshot with its lineage and serial. */
export interface StateFile {
  readonly terraformVersion: string;
  readonly serial: number;
  readonly lineage: string;
  readonly state: State;
  /** Read and written only by `StateManager`, so it is in no saved plan or `state pull`. */
  readonly journal?: CarriedJournal | undefined;
  /** The record of marks, as JSON. Only `StateManager` writes it, and only to a remote store. */
  readonly marks?: string | undefined;
}
