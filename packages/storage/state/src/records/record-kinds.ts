/** A fact about one resource instance that landform keeps in the state. A new kind also needs a row in `recordKinds`. */
export type StateRecord = HealthRecord | UnknownCreate | DiscardedCreate | RecoveryTaint | Unconfirmed | UnknownRecord;

/** A fact about one resource instance or data source of a rollout's fleet. */
export type HealthRecord =
  /** An apply has begun to change the object, and not all steps of its member have ended. */
  | { readonly kind: "begun" }
  /** The member has been built or completed, and this check has not been read since. */
  | { readonly kind: "unread" }
  | { readonly kind: "failedRead" }
  | { readonly kind: "failedCondition" }
  | { readonly kind: "failedCreation" }
  | { readonly kind: "failedDeletion" }
  | FailedUpdate
  /** An apply has changed the object without the other objects of its member, such as a check: under `-target`, or before its wave. */
  | { readonly kind: "changedAlone" }
  /** No member had this object left, so its absence says nothing about this one. */
  | { readonly kind: "lostByAll" }
  /** The member was in service, although this object was already missing, tainted or recorded as failed. */
  | { readonly kind: "serving" };

/** Lets a later plan tell whether the update has taken effect in spite of its error. */
export interface FailedUpdate {
  readonly kind: "failedUpdate";
  /** The visible values that the update was to change, each as a list of names and indexes. */
  readonly paths: readonly (readonly string[])[];
  /** Of the old values at `paths`. */
  readonly digest: string;
  /** The update was also to change a value that plans hide. */
  readonly changesHidden: boolean;
}

/** An interrupted run may have created an object for this address, which the state lacks. */
interface UnknownCreate {
  readonly kind: "unknownCreate";
  /** With `replace`, the state had another object at the address. */
  readonly action: "create" | "replace";
}

/** A person has discarded what the pending journal of `run` says about this address. The journal still lists others. */
interface DiscardedCreate {
  readonly kind: "discardedCreate";
  readonly run: string;
}

/** The object is tainted only because it was recovered from a run that may still be creating it. */
interface RecoveryTaint {
  readonly kind: "recoveryTaint";
  /** A digest of its type and ID. */
  readonly identity: string;
}

/** An apply has found the object wrong, and no read has shown it as declared since. */
export interface Unconfirmed {
  readonly kind: "unconfirmed";
  readonly cause: (typeof unconfirmedCauses)[number];
  /** The names of the attributes that differed. It is empty if the object was gone. */
  readonly attributes: readonly string[];
}

const unconfirmedCauses = ["replacedParent", "sharedObject", "ignoredUpdate", "undoneUpdate"] as const;

/** A record of a later release, or a damaged one. It is written back as it was read. */
interface UnknownRecord {
  readonly kind: "unknown";
  readonly json: JsonObject;
}

export type JsonObject = Readonly<Record<string, unknown>>;

export type RecordKind = Exclude<StateRecord["kind"], "unknown">;

interface KindRules<Kind extends RecordKind> {
  /**
   * What ends such a record, besides the code that writes it:
   * - `rollout`: the next apply computes these records anew
   * - `removal`: the object at the address is deleted or forgotten
   * - `arrival`: an object is created or imported where the address had none
   * - `never`: nothing
   */
  readonly endsWith: "rollout" | "removal" | "arrival" | "never";
  /** `state recover -discard ADDRESS` deletes it. */
  readonly isDiscardable?: true;
  /** Returns undefined if a member is missing or has the wrong type. */
  readonly decode: (json: JsonObject) => (StateRecord & { readonly kind: Kind }) | undefined;
}

export const recordKinds: { readonly [Kind in RecordKind]: KindRules<Kind> } = {
  begun: { endsWith: "rollout", decode: () => ({ kind: "begun" }) },
  unread: { endsWith: "rollout", decode: () => ({ kind: "unread" }) },
  failedRead: { endsWith: "rollout", decode: () => ({ kind: "failedRead" }) },
  failedCondition: { endsWith: "rollout", decode: () => ({ kind: "failedCondition" }) },
  failedCreation: { endsWith: "rollout", decode: () => ({ kind: "failedCreation" }) },
  failedDeletion: { endsWith: "rollout", decode: () => ({ kind: "failedDeletion" }) },
  failedUpdate: { endsWith: "rollout", decode: decodeFailedUpdate },
  changedAlone: { endsWith: "rollout", decode: () => ({ kind: "changedAlone" }) },
  lostByAll: { endsWith: "rollout", decode: () => ({ kind: "lostByAll" }) },
  serving: { endsWith: "rollout", decode: () => ({ kind: "serving" }) },
  unknownCreate: {
    endsWith: "arrival",
    isDiscardable: true,
    decode: ({ action }) =>
      action === "create" || action === "replace" ? { kind: "unknownCreate", action } : undefined,
  },
  discardedCreate: {
    endsWith: "never",
    decode: ({ run }) => (typeof run === "string" ? { kind: "discardedCreate", run } : undefined),
  },
  recoveryTaint: {
    endsWith: "removal",
    decode: ({ identity }) => (typeof identity === "string" ? { kind: "recoveryTaint", identity } : undefined),
  },
  unconfirmed: { endsWith: "removal", isDiscardable: true, decode: decodeUnconfirmed },
};

/** What ends `record`. One of an unknown kind is about the object at its address. */
export function endOf({ kind }: StateRecord): KindRules<RecordKind>["endsWith"] {
  return kind === "unknown" ? "removal" : recordKinds[kind].endsWith;
}

export function isHealthRecord(record: StateRecord): record is HealthRecord {
  return endOf(record) === "rollout";
}

/** Whether a person may delete `record`, and so accept what it warns of. */
export function isDiscardable({ kind }: StateRecord): boolean {
  return kind !== "unknown" && recordKinds[kind].isDiscardable === true;
}

function decodeFailedUpdate({ paths, digest, changesHidden }: JsonObject): FailedUpdate | undefined {
  if (typeof digest !== "string" || typeof changesHidden !== "boolean") return undefined;
  return Array.isArray(paths) && paths.every(isTextList)
    ? { kind: "failedUpdate", paths, digest, changesHidden }
    : undefined;
}

function decodeUnconfirmed(json: JsonObject): Unconfirmed | undefined {
  const cause = unconfirmedCauses.find((each) => each === json.cause);
  const { attributes } = json;
  return cause !== undefined && isTextList(attributes) ? { kind: "unconfirmed", cause, attributes } : undefined;
}

function isTextList(json: unknown): json is readonly string[] {
  return Array.isArray(json) && json.every((step) => typeof step === "string");
}
