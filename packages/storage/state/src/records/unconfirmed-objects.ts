import type { State } from "../state.js";
import type { StateRecord, Unconfirmed } from "./record-kinds.js";
import { listRecords } from "./state-records.js";

export function isUnconfirmed(record: StateRecord): record is Unconfirmed {
  return record.kind === "unconfirmed";
}

/** The objects that an apply has found wrong, by their addresses. */
export function unconfirmedObjects(state: State): ReadonlyMap<string, Unconfirmed> {
  return new Map(
    listRecords(state).flatMap(({ address, record }) => (isUnconfirmed(record) ? [[address, record]] : [])),
  );
}
