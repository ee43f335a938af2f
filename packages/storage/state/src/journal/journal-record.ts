import { formatAbsProviderInstance, formatAbsResource, formatAbsResourceInstance } from "@landform/addrs";
import { plainKey } from "@landform/cty";
import { formatObject } from "../format-object.js";
import { compact } from "../layout.js";
import type { State, StoredObject } from "../state.js";
import type { ManagingProvider } from "../working-state.js";
import { resourceHeader } from "../write-state-file.js";
import type { JournaledObject, OpenOperation } from "./carried-journal.js";

/** One line of a journal. The first is always a `start`. */
export type JournalRecord =
  /** The snapshot that everything after this line changes, and the process that writes the journal. */
  | {
      readonly kind: "start";
      readonly lineage: string;
      readonly serial: number;
      /** Its `snapshotDigest`, unless there was no snapshot. */
      readonly digest?: string | undefined;
      readonly pid?: number;
      /** A digest of the backend configuration, unless the state is a local file. */
      readonly backend?: string | undefined;
      /** Identifies the run in its snapshots and journal batches, if the journal travels with the state. */
      readonly run?: string | undefined;
      /** The run's encoded `WriterNote`, so that its recovered changes are credited to it. */
      readonly note?: string | undefined;
      /** In a batch: the `journalPosition` at its end, and the number of records that follow. */
      readonly position?: number;
      readonly records?: number;
    }
  /** A provider call is about to start. */
  | OpenOperation
  | ObjectRecord
  | ({ readonly kind: "gone" } & JournaledObject)
  | ({ readonly kind: "end" } & JournaledObject)
  /** A snapshot with this serial and `snapshotDigest` is about to be written. With `isStored`, it has been. */
  | { readonly kind: "saving"; readonly serial: number; readonly digest?: string; readonly isStored?: boolean };

export interface ObjectRecord extends JournaledObject {
  readonly kind: "object";
  readonly object: StoredObject;
  readonly provider: ManagingProvider;
}

/** Stored in the `start` record. Journals without a version have the same format. */
export const journalVersion = 1;

/** The address of an object as shown to users, unique within a state. */
export function journaledName({ address, deposedKey }: JournaledObject): string {
  const name = formatAbsResourceInstance(address);
  return deposedKey === undefined ? name : `${name} (deposed object ${deposedKey})`;
}

/** The object that `state` has in this place. */
export function objectAt(state: State, { address, deposedKey }: JournaledObject): StoredObject | undefined {
  const instance = state.resources.get(formatAbsResource(address))?.instances.get(address.key);
  return deposedKey === undefined ? instance?.current : instance?.deposed.get(deposedKey);
}

/** How far a run has got: the number of its intents and results. Of two copies of a journal, the higher is newer. */
export function journalPosition(records: readonly JournalRecord[]): number {
  return records.filter(({ kind }) => kind === "begin" || kind === "object" || kind === "gone").length;
}

/** Whether a managed object is deleted, replaced or forgotten. */
export function removesObject(record: JournalRecord): boolean {
  const isRemoval = record.kind === "gone" || (record.kind === "begin" && /^(?:delete|replace)$/.test(record.action));
  return isRemoval && record.address.resource.mode === "managed";
}

/** The JSON form of an operation. */
export function formatOperation({ action, address, deposedKey }: OpenOperation): object {
  return { action, address: formatAbsResourceInstance(address), deposed: deposedKey };
}

/** What comes before the state file in a line. It is cut out as text, for its numbers to stay exact. */
export const objectPrefix = '{"kind":"object","state":';

/** A record as a line of JSON. An object stands in a state file of its own, so that it is read as all others are. */
export function formatJournalRecord(record: JournalRecord): string {
  if (record.kind === "object") return `${objectPrefix}${stateOf(record)}}\n`;
  if (record.kind === "start") return `${JSON.stringify({ ...record, version: journalVersion })}\n`;
  if (!("address" in record)) return `${JSON.stringify(record)}\n`;
  const { kind, address, deposedKey: deposed } = record;
  const action = kind === "begin" ? record.action : undefined;
  return `${JSON.stringify({ kind, action, address: formatAbsResourceInstance(address), deposed })}\n`;
}

function stateOf({ address, deposedKey, object, provider }: ObjectRecord): string {
  const providerInstance =
    provider.key === undefined ? undefined : formatAbsProviderInstance({ config: provider.config, key: provider.key });
  const entry = formatObject({ key: address.key, object, deposed: deposedKey, provider: providerInstance }, compact);
  const header = resourceHeader(address, providerInstance === undefined ? provider.config : undefined, compact);
  // A state file has no place for these paths, so every reader of one skips the member.
  const paths = object.concealed?.map(({ path }) => path.map(plainKey));
  const concealed = paths === undefined ? "" : `,"concealed":${JSON.stringify(paths)}`;
  return `{"version":4,"resources":[{${header.join(",")},"instances":[${entry}]}]${concealed}}`;
}
