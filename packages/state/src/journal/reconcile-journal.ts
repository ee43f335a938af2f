import { formatAbsResource } from "@landform/addrs";
import { isRecord } from "@landform/diagnostics";
import type { State, StoredObject } from "../state.js";
import { WorkingState } from "../working-state.js";
import type { OpenOperation } from "./carried-journal.js";
import { type JournalRecord, journaledName } from "./journal-record.js";
import { type Replay, replayRecords } from "./replay-journal.js";

type ObjectRecord = Extract<JournalRecord, { kind: "object" }>;

/**
 * Compare a journal with a state that someone else has written since, where a replay could undo their work. Only new
 * objects matter, because a refresh finds updates and deletions. With `adopts`, a new object is added if it was never
 * in a snapshot, its address is vacant and its ID is not in use. Other new objects that the state lacks count as open.
 */
export function reconcileJournal(records: readonly JournalRecord[], state: State, adopts: boolean): Replay {
  const working = new WorkingState(state);
  const open = new Map(replayRecords(records, state).open.map((operation) => [journaledName(operation), operation]));
  const known = identitiesIn(state);
  for (const { record, maybeSaved } of createdObjects(records)) {
    const { address, object, provider } = record;
    const current = state.resources.get(formatAbsResource(address))?.instances.get(address.key)?.current;
    const identity = identityOf(address.resource.type, object);
    if (current !== undefined && identityOf(address.resource.type, current) === identity) continue;
    const isUntracked = adopts && !maybeSaved && !known.has(identity);
    if (isUntracked && current === undefined) working.setObject(address, object, provider);
    // As after a replacement, the object at the address does not account for this one, which so stays on record.
    else open.set(journaledName(record), { kind: "begin", address, action: isUntracked ? "replace" : "create" });
  }
  return { state: working.snapshot(), open: [...open.values()] };
}

/** Whether the operation may have left an object that `state` lacks. A refresh resolves all others. */
export function mayHaveCreated({ action, address, deposedKey }: OpenOperation, state: State): boolean {
  if (action === "replace") return true;
  const instance = state.resources.get(formatAbsResource(address))?.instances.get(address.key);
  return action === "create" && deposedKey === undefined && instance?.current === undefined;
}

interface CreatedObject {
  readonly record: ObjectRecord;
  readonly maybeSaved: boolean;
}

function createdObjects(records: readonly JournalRecord[]): Iterable<CreatedObject> {
  const lastSaving = records.findLastIndex(({ kind }) => kind === "saving");
  const creating = new Set<string>();
  const created = new Map<string, CreatedObject>();
  for (const [index, record] of records.entries()) {
    if (!("address" in record)) continue;
    const name = journaledName(record);
    if (record.kind === "begin" && (record.action === "create" || record.action === "replace")) creating.add(name);
    if (record.kind === "object" && creating.has(name))
      created.set(name, { record, maybeSaved: created.get(name)?.maybeSaved ?? index < lastSaving });
  }
  return created.values();
}

function identitiesIn({ resources }: State): ReadonlySet<string> {
  const identities = new Set<string>();
  for (const { resource, instances } of resources.values()) {
    if (resource.mode !== "managed") continue;
    for (const { current, deposed } of instances.values())
      for (const object of [current, ...deposed.values()])
        if (object) identities.add(identityOf(resource.type, object));
  }
  return identities;
}

/** The type and ID of an object, or all its attributes if it has no ID. */
function identityOf(type: string, { attributesJson = "null" }: StoredObject): string {
  const attributes: unknown = JSON.parse(attributesJson);
  return JSON.stringify([type, (isRecord(attributes) ? attributes.id : undefined) ?? attributes]);
}
