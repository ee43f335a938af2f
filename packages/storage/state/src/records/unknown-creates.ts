import { formatAbsResourceInstance, parseAbsResourceInstance } from "@landform/addrs";
import type { OpenOperation } from "../journal/carried-journal.js";
import { mayHaveCreated } from "../journal/reconcile-journal.js";
import type { State } from "../state.js";
import { listRecords, replaceRecords } from "./state-records.js";

/** The creates of interrupted runs that `state` records, and whose objects it still lacks. */
export function unknownCreatesIn(state: State): readonly OpenOperation[] {
  return listRecords(state)
    .flatMap(({ address: text, record }): OpenOperation[] => {
      if (record.kind !== "unknownCreate") return [];
      const address = parseAbsResourceInstance(text);
      return address === undefined ? [] : [{ kind: "begin", address, action: record.action }];
    })
    .filter((operation) => mayHaveCreated(operation, state));
}

/** `state` with records of exactly these creates. */
export function withUnknownCreates(state: State, creates: readonly OpenOperation[]): State {
  return replaceRecords(
    state,
    ({ kind }) => kind === "unknownCreate",
    creates.map(({ address, action }) => ({
      address: formatAbsResourceInstance(address),
      record: { kind: "unknownCreate", action: action === "replace" ? action : "create" },
    })),
  );
}

/** `state` without the records of creates whose address has got an object, for example by a move. */
export function withoutSettledCreates(state: State): State {
  return withUnknownCreates(state, unknownCreatesIn(state));
}
