import { formatAbsResourceInstance } from "@landform/addrs";
import type { State } from "../state.js";
import { WorkingState } from "../working-state.js";
import type { OpenOperation } from "./carried-journal.js";
import { type JournalRecord, journaledName } from "./journal-record.js";

/** The result of replaying a journal. */
export interface Replay {
  /** The state with everything that happened. */
  readonly state: State;
  readonly open: readonly OpenOperation[];
}

/** Apply records to a state that is known to be of the same run. */
export function replayRecords(records: readonly JournalRecord[], state: State | undefined): Replay {
  const working = new WorkingState(state);
  const open = new Map<string, OpenOperation>();
  for (const record of records) {
    switch (record.kind) {
      case "begin":
        open.set(journaledName(record), record);
        endUnknownCreate(working, record);
        break;
      case "end":
        open.delete(journaledName(record));
        break;
      case "object": {
        const name = formatAbsResourceInstance(record.address);
        const operation = open.get(name);
        if (operation?.action === "replace") {
          // Once the new object is recorded, only the rest of an ordinary create is open.
          if (record.deposedKey === undefined) open.set(name, { ...operation, action: "create" });
          // Without the record of its successor, the old object would be both current and deposed.
          else if (record === records.at(-1)) break;
        }
        working.setObject(record.address, record.object, record.provider, record.deposedKey);
        break;
      }
      case "gone":
        working.removeObject(record.address, record.deposedKey);
        break;
    }
  }
  return { state: working.snapshot(), open: [...open.values()] };
}

/** A create that begins takes the place of an earlier one at its address, whose outcome is unknown. */
export function endUnknownCreate(
  working: WorkingState,
  { address, action }: Pick<OpenOperation, "address" | "action">,
): void {
  if (action === "create" || action === "replace") working.endRecords(address, ({ kind }) => kind === "unknownCreate");
}
