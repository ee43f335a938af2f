import type { State } from "../state.js";
import type { StateRecord } from "./record-kinds.js";

/** By the address of a resource instance (`formatAbsResourceInstance`), which need not have an object. No list is empty. */
export type StateRecords<Kind extends StateRecord = StateRecord> = ReadonlyMap<string, readonly Kind[]>;

export interface AddressedRecord<Kind extends StateRecord = StateRecord> {
  readonly address: string;
  readonly record: Kind;
}

/** All records of `state`, each with its address. */
export function listRecords({ records }: Pick<State, "records">): readonly AddressedRecord[] {
  return [...(records ?? [])].flatMap(([address, own]) => own.map((record) => ({ address, record })));
}

/** The inverse of `listRecords`. It drops repeats, and returns undefined if there is no record. */
export function groupRecords(list: readonly AddressedRecord[]): StateRecords | undefined {
  if (list.length === 0) return undefined;
  const groups = Map.groupBy(list, ({ address }) => address);
  return new Map(Array.from(groups, ([address, own]) => [address, distinct(own.map(({ record }) => record))]));
}

/** `state` without the records that `isReplaced` selects, and with `added`. */
export function replaceRecords(
  state: State,
  isReplaced: (record: StateRecord, address: string) => boolean,
  added: readonly AddressedRecord[] = [],
): State {
  const present = listRecords(state);
  const kept = present.filter(({ record, address }) => !isReplaced(record, address));
  if (kept.length === present.length && added.length === 0) return state;
  const { records: _, ...rest } = state;
  const records = groupRecords([...kept, ...added]);
  return records === undefined ? rest : { ...rest, records };
}

/** The records of `state` for which `destinationOf` returns an address, under that address. */
export function movedRecords(
  state: State,
  destinationOf: (address: string) => string | undefined,
): readonly AddressedRecord[] {
  return listRecords(state).flatMap(({ address, record }) => {
    const destination = destinationOf(address);
    return destination === undefined ? [] : [{ address: destination, record }];
  });
}

function distinct(records: readonly StateRecord[]): readonly StateRecord[] {
  return [...new Map(records.map((record) => [JSON.stringify(record), record])).values()];
}
