import { hasErrors } from "@landform/diagnostics";
import { newestCompared } from "@landform/dialect";
import {
  formatRecords,
  formatStateFile,
  isUnconfirmed,
  mayHaveCreated,
  readStateFile,
  recordsMember,
  replaceRecords,
  type SideObjects,
  StateManager,
  type StateStore,
  unconfirmedObjects,
  unknownCreatesIn,
  withUnknownCreates,
} from "@landform/state";
import type { Assessment } from "../journal/assess-journals.js";
import { listBatches } from "../journal/journal-batches.js";
import { deleteRemains, inspectJournals, type Recovery, recoverState } from "../journal/recover-state.js";
import { type PendingRecovery, summarizePending } from "../journal/resolve-pending.js";

// Recovery for a server, which keeps states and their journals, and has neither a configuration nor encryption keys.

export interface KeptState {
  readonly snapshot: Uint8Array | undefined;
  /** The side objects of its journals, by name. */
  readonly batches: ReadonlyMap<string, Uint8Array>;
}

/** It reads every part of a state of either tool. */
const dialect = newestCompared.tofu;

/** Undefined if the state or a journal is encrypted or damaged. */
export async function pendingInKept(kept: KeptState): Promise<PendingRecovery | undefined> {
  const opened = await open(kept);
  return opened && summarizePending(opened.found, opened.places.manager.state);
}

/**
 * Add what an interrupted run has journaled, as the next plan would. What cannot be read is returned as it is. A first
 * snapshot gets `firstVersion` as its `terraform_version`.
 */
export async function recoverKept(kept: KeptState, firstVersion?: string): Promise<KeptState> {
  const opened = await open(kept, firstVersion);
  if (opened === undefined || hasErrors((await recoverState(opened.places)).diagnostics)) return kept;
  const { found, places, result } = opened;
  // Somebody has imported all objects that these runs may have created.
  for (const { objects, open: creates, remains } of found.pending)
    if (objects.length === 0 && !creates.some((each) => mayHaveCreated(each, places.manager.state)))
      await deleteRemains(remains, places);
  return result;
}

/** Drop the journals, and the snapshot's list of objects that may have been created. */
export async function discardInKept({ snapshot }: KeptState): Promise<KeptState> {
  const bare = { snapshot, batches: new Map<string, Uint8Array>() };
  const opened = await open(bare);
  if (opened === undefined) return bare;
  const { manager } = opened.places;
  const state = replaceRecords(manager.state, ({ kind }) => kind === "unknownCreate" || kind === "discardedCreate");
  if (manager.journal === undefined && state === manager.state) return bare;
  manager.setJournal(undefined);
  manager.setState(state);
  await manager.persist();
  return opened.result;
}

/** The addresses of the objects that an apply has found wrong. An encrypted state shows none. */
export function unconfirmedInKept(snapshot: Uint8Array): readonly string[] {
  const file = readStateFile(snapshot, dialect).value;
  return file === undefined ? [] : [...unconfirmedObjects(file.state).keys()];
}

/** Accept those objects as they are. */
export async function acceptInKept(kept: KeptState): Promise<KeptState> {
  const opened = await open(kept);
  if (opened === undefined) return kept;
  const { manager } = opened.places;
  const state = replaceRecords(manager.state, isUnconfirmed);
  if (state === manager.state) return kept;
  manager.setState(state);
  await manager.persist();
  return opened.result;
}

/** Terraform and OpenTofu drop the list of objects that may have been created. Put back those that `next` still lacks. */
export function withUnresolvedOf(previous: Uint8Array, next: Buffer): Buffer {
  const [before, after] = [previous, next].map((each) => readStateFile(each, dialect).value);
  if (before === undefined || after === undefined || unknownCreatesIn(after.state).length > 0) return next;
  const unresolved = unknownCreatesIn(before.state).filter((each) => mayHaveCreated(each, after.state));
  const state = withUnknownCreates(after.state, unresolved);
  const { records } = state;
  if (unresolved.length === 0 || records === undefined) return next;
  // An earlier version that is being restored may have that member already.
  if (next.includes(`"${recordsMember}"`))
    return Buffer.from(formatStateFile({ ...after, state }, "indented", dialect));
  const members = next.toString().trimEnd().slice(0, -1).trimEnd();
  return Buffer.from(`${members},\n  "${recordsMember}": ${formatRecords(records)}\n}\n`);
}

interface Opened {
  readonly places: Recovery;
  readonly found: Assessment;
  /** Follows the writes to `places`. */
  readonly result: KeptState;
}

async function open(kept: KeptState, firstVersion = ""): Promise<Opened | undefined> {
  const result = { snapshot: kept.snapshot, batches: new Map(kept.batches) };
  let version = firstVersion;
  const store: StateStore = {
    writesUnchanged: false,
    writesConditionally: true,
    read: async () => ({ value: result.snapshot, diagnostics: [] }),
    async write(snapshot) {
      // The version chooses the dialect of later runs, so it must not become the one that is used here.
      const text = Buffer.from(snapshot).toString();
      result.snapshot = Buffer.from(text.replace(/(?<="terraform_version": )"[^"]*"/, () => JSON.stringify(version)));
      return [];
    },
  };
  const manager = new StateManager(store, dialect);
  if (hasErrors(await manager.refresh())) return undefined;
  version = manager.stored?.terraformVersion ?? firstVersion;
  const sideObjects = inMemory(result.batches);
  const batches = await listBatches(sideObjects);
  const places = { manager, sideObjects, batches, dialect, target: undefined, encryption: undefined };
  const { value: found, diagnostics } = await inspectJournals(places);
  return found === undefined || diagnostics.length > 0 ? undefined : { places, found, result };
}

function inMemory(objects: Map<string, Uint8Array>): SideObjects {
  return {
    endWithState: true,
    list: async () => ({ kind: "done", value: [...objects.keys()] }),
    get: async (name) => ({ kind: "done", value: objects.get(name) }),
    put: async (name, data) => ({ kind: "done", value: void objects.set(name, data) }),
    delete: async (name) => ({ kind: "done", value: void objects.delete(name) }),
  };
}
