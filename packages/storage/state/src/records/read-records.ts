// The one reader of the records in a state file. It also takes them from the places where earlier releases kept them.

import { type Diagnostic, type DiagnosticSink, isRecord } from "@landform/diagnostics";
import type { CheckObjectResult, CheckResult, CheckStatus, State } from "../state.js";
import { type JsonObject, type RecordKind, recordKinds, type StateRecord } from "./record-kinds.js";
import { type AddressedRecord, groupRecords } from "./state-records.js";
import { recordsVersion } from "./write-records.js";

/** The members of a state file that may hold records. */
export interface RecordSources {
  /** The parsed `landform_records`. */
  readonly records?: unknown;
  /** The parsed `landform_journal`. */
  readonly journal?: unknown;
  readonly checkResults: readonly CheckResult[] | undefined;
}

/** Returns all records, and the check results without those that only held records. */
export function readRecords(sources: RecordSources, diags: DiagnosticSink): Pick<State, "records" | "checkResults"> {
  const { checkResults } = sources;
  const inChecks = (checkResults ?? []).flatMap(({ objects = [] }) => objects.flatMap(recordsInMessages));
  const records = groupRecords([
    ...decodeMember(sources.records, diags),
    ...recordsInJournal(sources.journal),
    ...inChecks,
  ]);
  return {
    checkResults: inChecks.length === 0 ? checkResults : checkResults?.flatMap(withoutRecords),
    ...(records !== undefined && { records }),
  };
}

function decodeMember(member: unknown, diags: DiagnosticSink): readonly AddressedRecord[] {
  if (member === undefined || member === null) return [];
  if (!isRecord(member) || member.version !== recordsVersion || !isRecord(member.objects)) {
    diags.add(unreadable);
    return [];
  }
  return Object.entries(member.objects).flatMap(([address, list]) =>
    objectsIn(list).map((json) => ({ address, record: decodeRecord(json) })),
  );
}

function decodeRecord(json: JsonObject): StateRecord {
  return (isKnownKind(json.kind) ? recordKinds[json.kind].decode(json) : undefined) ?? { kind: "unknown", json };
}

function isKnownKind(kind: unknown): kind is RecordKind {
  return typeof kind === "string" && Object.hasOwn(recordKinds, kind);
}

/** Up to 0.11.0, the journal listed unknown creates and the taints of a recovery. */
function recordsInJournal(journal: unknown): readonly AddressedRecord[] {
  if (!isRecord(journal) || journal.version !== 1) return [];
  const lift = (kind: RecordKind, list: unknown) =>
    objectsIn(list).flatMap((json) => {
      const record = recordKinds[kind].decode(json);
      return record !== undefined && typeof json.address === "string" ? [{ address: json.address, record }] : [];
    });
  return [...lift("unknownCreate", journal.unresolved), ...lift("recoveryTaint", journal.tainted)];
}

/** Release 0.11.0 stored the records of rollouts as messages of failed checks. */
function recordsInMessages({ address, failureMessages }: CheckObjectResult): readonly AddressedRecord[] {
  return failureMessages.flatMap((message) => {
    const record = decodeMessage(message);
    return record === undefined ? [] : [{ address, record }];
  });
}

const messagePrefix = "Rollout record ";

function decodeMessage(message: string): StateRecord | undefined {
  if (!message.startsWith(messagePrefix)) return undefined;
  try {
    const json: unknown = JSON.parse(message.slice(messagePrefix.length));
    return isRecord(json) && json.version === 1 ? decodeRecord(json) : undefined;
  } catch {
    return undefined;
  }
}

function withoutRecords(result: CheckResult): readonly CheckResult[] {
  if (result.objects?.some((object) => recordsInMessages(object).length > 0) !== true) return [result];
  const objects = result.objects.flatMap(realOutcome);
  if (objects.length === 0) return [];
  const status = worstFirst.find((each) => objects.some((object) => object.status === each)) ?? "unknown";
  return [{ ...result, status, objects }];
}

const worstFirst: readonly CheckStatus[] = ["error", "fail", "unknown", "pass"];

/** These kinds were stored with the status `unknown`, and all others with `error`. */
const harmlessKinds: ReadonlySet<StateRecord["kind"]> = new Set(["changedAlone", "lostByAll", "serving"]);

/** What the object's own conditions have added to its result, if anything. */
function realOutcome(object: CheckObjectResult): readonly CheckObjectResult[] {
  const records = recordsInMessages(object);
  if (records.length === 0) return [object];
  const failureMessages = object.failureMessages.filter((message) => decodeMessage(message) === undefined);
  if (failureMessages.length > 0 || object.status === "fail") return [{ ...object, status: "fail", failureMessages }];
  const isOwnError = object.status === "error" && records.every(({ record }) => harmlessKinds.has(record.kind));
  return isOwnError ? [{ ...object, failureMessages }] : [];
}

function objectsIn(list: unknown): readonly JsonObject[] {
  return Array.isArray(list) ? list.filter(isRecord) : [];
}

const unreadable: Diagnostic = {
  severity: "warning",
  summary: "The state may be incomplete",
  detail:
    'The "landform_records" member of the state is damaged, or was written by a later version of landform. It lists unfinished and failed changes. Apply with that version. To give them up, delete that member from the output of "state pull", raise its serial, and run "state push".',
  extra: { kind: "unusableJournal" },
};
