import { type AddressPattern, formatAbsResourceInstance } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { type Diagnostic, hasErrors, type UnknownOutcome, type WithDiagnostics } from "@landform/diagnostics";
import { journaledName, mayHaveCreated, replaceRecords, type State, WorkingState } from "@landform/state";
import { changedInstances } from "../changed-instances.js";
import type { StateSession } from "../state-session.js";
import { type Assessment, distinct } from "./assess-journals.js";
import { deleteSpentJournals, recoverAndInspect } from "./discard-addresses.js";
import { hasKnownBatches } from "./find-remains.js";
import { isDeniedJournal, unknownOutcome } from "./interrupted-run.js";
import { type PendingObject, pendingObject } from "./pending-objects.js";
import { deleteRemains, inspectJournals, recoverState } from "./recover-state.js";
import { selectAddresses } from "./select-addresses.js";
import { needsDecision, type UnknownCreate, unknownCreatesOf } from "./unknown-creates.js";

/** What interrupted runs have left to do. */
export interface PendingRecovery {
  /** The addresses of objects whose changes the next operation that locks the state adds by itself. */
  readonly recoverable: readonly string[];
  /** Objects that are added only on request, because the state has changed since their run. */
  readonly objects: readonly PendingObject[];
  /** Creates that may have left an object. */
  readonly unknown: readonly UnknownOutcome[];
}

/** List what is pending, and change nothing. The value is undefined after an error. */
export async function findPending(session: StateSession): Promise<WithDiagnostics<PendingRecovery | undefined>> {
  const { value, diagnostics } = await inspectJournals({ ...(await session.journalPlaces()), reportsDenial: true });
  return { value: value && summarizePending(value, session.manager.state), diagnostics };
}

/** The creates of interrupted runs that a person must settle, as far as the journals can be read. Changes nothing. */
export async function findUnknownCreates(session: StateSession, config: ModuleNode): Promise<readonly UnknownCreate[]> {
  const { value } = await inspectJournals(await session.journalPlaces());
  const creates = value === undefined ? [] : unknownCreatesOf(value, session.manager.state);
  return creates.filter((create) => needsDecision(create, config));
}

/**
 * Add pending objects to the state: those that `patterns` match, or all, unless they have a conflict. Changes that need no
 * request are added in either case. Returns the addresses of both. Open the session with `recovers: false`.
 */
export async function adoptPending(
  session: StateSession,
  patterns?: readonly AddressPattern[],
): Promise<WithDiagnostics<readonly string[] | undefined>> {
  const { manager } = session;
  const places = await session.journalPlaces();
  const { value: found, diagnostics } = await inspectJournals({ ...places, reportsDenial: true });
  if (found === undefined) return { value: undefined, diagnostics };
  const { recoverable, objects } = summarizePending(found, manager.state);
  const listed = new Set([...recoverable, ...objects.map(({ address }) => address)]);
  const free = objects.filter(({ conflict }) => conflict === undefined).map(({ address }) => address);
  const addable = new Set([...recoverable, ...free]);
  const selections = patterns?.map((pattern) => selectAddresses(pattern, listed)) ?? [[...listed]];
  const unmatched = patterns?.filter((_, index) => selections[index]?.length === 0) ?? [];
  const futile = selections.filter((selected) => !selected.some((address) => addable.has(address)));
  const refusals = [...unmatched.map(({ text }) => text), ...futile.flat()].map((each) => refusal(each, objects));
  const selected = new Set(selections.flat());
  const problems = refusals.length > 0 ? refusals : errorsOf(await recoverState(places));
  if (problems.length > 0) return { value: undefined, diagnostics: [...diagnostics, ...problems] };
  const chosen = found.pending
    .flatMap((run) => run.objects)
    .filter(
      ({ record, conflict }) => conflict === undefined && selected.has(formatAbsResourceInstance(record.address)),
    );
  // Two runs may each have created an object at one address. One of them then stays pending.
  const adopted = new Map(chosen.map(({ record }) => [journaledName(record), record]));
  if (adopted.size === 0) return { value: recoverable, diagnostics: [] };
  const working = new WorkingState(manager.state);
  for (const { address, object, provider } of adopted.values()) working.setObject(address, object, provider);
  manager.setState(working.snapshot());
  if (places.locksEndWithConnection === true) manager.setRecoveryTaints([...manager.recoveryTaints, ...adopted.keys()]);
  const saved = await manager.persist();
  if (hasErrors(saved)) return { value: undefined, diagnostics: saved };
  const tidied = await deleteSpentJournals(session);
  return { value: [...recoverable, ...adopted.keys()], diagnostics: [...saved, ...tidied] };
}

/**
 * Add the changes that any plan would add, and forget all else that is pending. In the result, `recoverable` is what was
 * added. No object is touched. Open the session with `recovers: false`.
 */
export async function discardPending(session: StateSession): Promise<WithDiagnostics<PendingRecovery | undefined>> {
  const { manager } = session;
  const places = await session.journalPlaces();
  const { value: seen, diagnostics } = await inspectJournals({ ...places, reportsDenial: true });
  if (seen === undefined) return { value: undefined, diagnostics };
  const isDenied = diagnostics.some(isDeniedJournal);
  // The snapshot must go on pointing to a journal that stays, so this check comes before any write.
  if (isDenied && hasKnownBatches(places)) return { value: undefined, diagnostics: [...diagnostics, notDeleted] };
  const value = summarizePending(seen, manager.state);
  const { value: found, diagnostics: failures } = await recoverAndInspect(session);
  if (found === undefined) return { value: undefined, diagnostics: [...diagnostics, ...failures] };
  const { proven, pending, settled, reminder } = found;
  const runs = [proven?.remains, ...pending.map(({ remains }) => remains), ...settled, reminder];
  for (const remains of runs.filter((run) => run !== undefined))
    if (!(await deleteRemains(remains, places))) return { value: undefined, diagnostics: [...diagnostics, notDeleted] };
  const state = replaceRecords(manager.state, ({ kind }) => kind === "unknownCreate" || kind === "discardedCreate");
  const isCarried = manager.journal?.run !== undefined || state !== manager.state;
  if (isCarried) {
    manager.setJournal(undefined);
    manager.setState(state);
  }
  const saved = isCarried ? await manager.persist() : [];
  const problems = isDenied && !hasErrors(saved) ? [...saved, partlyDiscarded] : saved;
  return { value: hasErrors(problems) ? undefined : value, diagnostics: [...diagnostics, ...problems] };
}

function errorsOf({ diagnostics }: WithDiagnostics<unknown>): readonly Diagnostic[] {
  return diagnostics.filter(({ severity }) => severity === "error");
}

export function summarizePending({ proven, pending, unresolved }: Assessment, stored: State): PendingRecovery {
  const open = proven?.open.filter((each) => mayHaveCreated(each, proven.state)) ?? [];
  return {
    recoverable: proven === undefined ? [] : changedInstances(stored, proven.state),
    objects: pending.flatMap(({ objects }) => objects.map(pendingObject)),
    unknown: distinct([...unresolved, ...open, ...pending.flatMap((run) => run.open)]).map(unknownOutcome),
  };
}

function refusal(address: string, listed: readonly PendingObject[]): Diagnostic {
  const conflict = listed.find((object) => object.address === address)?.conflict;
  const detail =
    conflict === undefined
      ? `No object that an interrupted apply left out of the state has the address ${address}. Run "state recover" without options to list them.`
      : `${address} cannot be adopted, because ${conflict}. Move or remove that one first, or delete the duplicate by hand and use -discard.`;
  return { severity: "error", summary: "Cannot adopt object", detail };
}

const notDeleted: Diagnostic = {
  severity: "error",
  summary: "Failed to discard the journal",
  detail:
    "The journal of the interrupted apply, which the backend stores next to the state, could not be deleted. Try again with credentials that may delete it.",
};

const partlyDiscarded: Diagnostic = {
  ...notDeleted,
  detail:
    "Any records in the state itself and on this machine are discarded, but a journal beside the state may remain.",
};
