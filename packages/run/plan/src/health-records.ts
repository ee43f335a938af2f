// What an apply has found out about the members of a rollout. The records are messages among the state's check results,
// because Terraform and OpenTofu accept those, and would not keep a new field.

import {
  type AbsResourceInstance,
  configResourceOf,
  formatAbsResourceInstance,
  formatConfigResource,
  matchedSteps,
  parseAbsResourceInstance,
  parsePattern,
} from "@landform/addrs";
import { isRecord } from "@landform/diagnostics";
import type { CheckObjectResult, CheckResult, State } from "@landform/state";
import { parsed } from "./file/plan-notes.js";
import type { Plan } from "./plan.js";

/** A fact about one resource instance or data source of a fleet. */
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
  /** An apply has changed the object while `-target` or `-exclude` left out other objects of its member, such as a check. */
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

/** By the address of a resource instance. */
export type HealthRecords = ReadonlyMap<string, readonly HealthRecord[]>;

const prefix = "Rollout record ";
const version = 1;

/** The records in `state`. Any other failure of a resource, such as a record of a later version, is a failed condition. */
export function readHealthRecords({ checkResults = [] }: State): HealthRecords {
  const objects = checkResults.flatMap(({ objectKind, objects = [] }) => (objectKind === "resource" ? objects : []));
  const entries = objects.map((object) => [object.address, recordsIn(object)] as const);
  return new Map(entries.filter(([, records]) => records.length > 0));
}

/** `records` as the check results of a state. */
export function healthResults(records: HealthRecords): readonly CheckResult[] {
  const objects = [...records].filter(([, own]) => own.length > 0).map(([address, own]) => resultFor(address, own));
  return Array.from(Map.groupBy(objects, blockOf), ([configAddress, objects]) => ({
    objectKind: "resource",
    configAddress,
    status: objects.some(({ status }) => status === "error") ? "error" : "unknown",
    objects,
  }));
}

/** `state`, with the records that `earlier` has. For a refresh or a partial destroy, which replaces all check results. */
export function keepHealthRecords(state: State, earlier: State): State {
  if (state.resources.size === 0) return state;
  const holdsRecord = ({ failureMessages }: CheckObjectResult) =>
    failureMessages.some((text) => text.startsWith(prefix));
  const results = new Map(state.checkResults?.map((result) => [result.configAddress, result]));
  let isChanged = false;
  for (const result of earlier.checkResults ?? []) {
    const kept = result.objects?.filter(holdsRecord) ?? [];
    if (kept.length === 0) continue;
    const all = [...(results.get(result.configAddress)?.objects ?? []), ...kept];
    const objects = [...new Map(all.map((object) => [object.address, object])).values()];
    results.set(result.configAddress, { ...result, objects });
    isChanged = true;
  }
  return isChanged ? { ...state, checkResults: [...results.values()] } : state;
}

/** Whether a `-target` of the plan names the object itself. That is how a person confirms that a failed member works. */
export function isNamedByTarget(address: AbsResourceInstance, { targets }: Pick<Plan, "targets">): boolean {
  return targets.some((text) => {
    const pattern = parsePattern(text);
    return pattern !== undefined && matchedSteps(pattern, address) > 0;
  });
}

/** Whether applying `plan` ends the record of a failed update or deletion, although the object has no change. */
export function confirmsMember(plan: Plan): boolean {
  if (plan.mode !== "normal" || plan.targets.length === 0 || plan.lifecycleRules === undefined) return false;
  const records = readHealthRecords(plan.previousRunState);
  const isFailedChange = ({ kind }: HealthRecord) => kind === "failedUpdate" || kind === "failedDeletion";
  return plan.changes.some(
    ({ address }) =>
      records.get(formatAbsResourceInstance(address))?.some(isFailedChange) && isNamedByTarget(address, plan),
  );
}

function isFailure({ kind }: HealthRecord): boolean {
  return kind !== "changedAlone" && kind !== "lostByAll" && kind !== "serving";
}

function resultFor(address: string, records: readonly HealthRecord[]): CheckObjectResult {
  return {
    address,
    status: records.some(isFailure) ? "error" : "unknown",
    failureMessages: [...new Set(records.map((record) => prefix + JSON.stringify({ version, ...record })))],
  };
}

function recordsIn({ status, failureMessages }: CheckObjectResult): readonly HealthRecord[] {
  const records = failureMessages.flatMap((message) => decodeRecord(message) ?? []);
  const isExplained = records.length === failureMessages.length && records.some(isFailure);
  const hasFailed = status === "fail" || status === "error";
  return hasFailed && !isExplained ? [...records, { kind: "failedCondition" }] : records;
}

const plainKinds = [
  "begun",
  "unread",
  "failedRead",
  "failedCondition",
  "failedCreation",
  "failedDeletion",
  "changedAlone",
  "lostByAll",
  "serving",
] as const;

function decodeRecord(message: string): HealthRecord | undefined {
  const json = message.startsWith(prefix) ? parsed(Buffer.from(message.slice(prefix.length))) : undefined;
  if (!isRecord(json) || json.version !== version) return undefined;
  const kind = plainKinds.find((each) => each === json.kind);
  if (kind !== undefined) return { kind };
  const { paths, digest, changesHidden } = json;
  if (json.kind !== "failedUpdate" || typeof digest !== "string" || typeof changesHidden !== "boolean")
    return undefined;
  return Array.isArray(paths) && paths.every(isPath) ? { kind: json.kind, paths, digest, changesHidden } : undefined;
}

function isPath(json: unknown): json is readonly string[] {
  return Array.isArray(json) && json.every((step) => typeof step === "string");
}

function blockOf({ address }: CheckObjectResult): string {
  const instance = parseAbsResourceInstance(address);
  return instance === undefined ? address : formatConfigResource(configResourceOf(instance));
}
