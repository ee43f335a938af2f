import { type AbsResourceInstance, formatAbsProviderInstance, formatAbsResourceInstance } from "@landform/addrs";
import { formatObject } from "../format-object.js";
import { compact } from "../layout.js";
import type { StoredObject } from "../state.js";
import type { ManagingProvider } from "../working-state.js";
import { resourceHeader } from "../write-state-file.js";

/** Which object a record is about. */
export interface JournaledObject {
  readonly address: AbsResourceInstance;
  readonly deposedKey?: string | undefined;
}

/** One line of a journal. The first is always a `start`. */
export type JournalRecord =
  /** The snapshot that everything after this line changes, and the process that writes the journal. */
  | {
      readonly kind: "start";
      readonly lineage: string;
      readonly serial: number;
      readonly pid?: number;
      /** A digest of the backend configuration, unless the state is a local file. */
      readonly backend?: string | undefined;
    }
  /** A provider is about to be asked. */
  | ({ readonly kind: "begin"; readonly action: string } & JournaledObject)
  | ({ readonly kind: "object"; readonly object: StoredObject; readonly provider: ManagingProvider } & JournaledObject)
  | ({ readonly kind: "gone" } & JournaledObject)
  | ({ readonly kind: "end" } & JournaledObject)
  /** A snapshot with this serial is about to be written. */
  | { readonly kind: "saving"; readonly serial: number };

/** What comes before the state file in a line. It is cut out as text, for its numbers to stay exact. */
export const objectPrefix = '{"kind":"object","state":';

/** A record as a line of JSON. An object stands in a state file of its own, so that it is read as all others are. */
export function formatJournalRecord(record: JournalRecord): string {
  if (record.kind === "object") return `${objectPrefix}${stateOf(record)}}\n`;
  if (!("address" in record)) return `${JSON.stringify(record)}\n`;
  const { kind, address, deposedKey: deposed } = record;
  const action = kind === "begin" ? record.action : undefined;
  return `${JSON.stringify({ kind, action, address: formatAbsResourceInstance(address), deposed })}\n`;
}

function stateOf({ address, deposedKey, object, provider }: Extract<JournalRecord, { kind: "object" }>): string {
  const providerInstance =
    provider.key === undefined ? undefined : formatAbsProviderInstance({ config: provider.config, key: provider.key });
  const entry = formatObject({ key: address.key, object, deposed: deposedKey, provider: providerInstance }, compact);
  const header = resourceHeader(address, providerInstance === undefined ? provider.config : undefined, compact);
  return `{"version":4,"resources":[{${header.join(",")},"instances":[${entry}]}]}`;
}
