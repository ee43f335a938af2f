import type { Value } from "@landform/cty";

/** What a policy judges. */
export type Subject = ResourceSubject | ProviderSubject | ModuleSubject;

export type Operation = "create" | "update" | "delete" | "no-op";

interface SubjectBase {
  readonly address: string;
  /** Attributes of `meta`. They replace those that follow from the subject. */
  readonly meta: Readonly<Record<string, Value>>;
}

/** A replacement is two subjects: a deletion and a creation. */
export interface ResourceSubject extends SubjectBase {
  readonly kind: "resource";
  readonly type: string;
  readonly operation: Operation;
  /** With marks and unknown values. `undefined` for a deletion. */
  readonly attrs: Value | undefined;
  /** Only for an update or a deletion. */
  readonly priorAttrs: Value | undefined;
}

export interface ProviderSubject extends SubjectBase {
  readonly kind: "provider";
  readonly type: string;
  /** `undefined` while the configuration is not known. */
  readonly attrs: Value | undefined;
}

export interface ModuleSubject extends SubjectBase {
  readonly kind: "module";
  readonly source: string;
  /** Module policies see only `meta`. */
  readonly attrs?: undefined;
}
