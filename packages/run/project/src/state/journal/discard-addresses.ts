import { type AddressPattern, formatAbsResourceInstance } from "@landform/addrs";
import { type Diagnostic, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import {
  isDiscardable,
  journaledName,
  listRecords,
  replaceRecords,
  type State,
  type StateManager,
} from "@landform/state";
import { changedInstances } from "../changed-instances.js";
import type { StateSession } from "../state-session.js";
import { type Assessment, type PendingRun, runName } from "./assess-journals.js";
import { inspectJournals, keepReminder, recoverState } from "./recover-state.js";
import { selectAddresses } from "./select-addresses.js";

export interface Discarded {
  /** The addresses whose finished changes were added to the state first, as any plan would have added them. */
  readonly recovered: readonly string[];
  readonly addresses: readonly string[];
}

/**
 * Forget what is recorded about the addresses that `patterns` match: each record whose kind `isDiscardable`, and what
 * journals say. No object is touched, and other addresses keep their records. Open the session with `recovers: false`.
 */
export async function discardAddresses(
  session: StateSession,
  patterns: readonly AddressPattern[],
): Promise<WithDiagnostics<Discarded | undefined>> {
  const { manager } = session;
  const before = manager.state;
  const { value: found, diagnostics } = await recoverAndInspect(session);
  if (found === undefined) return { value: undefined, diagnostics };
  const recovered = changedInstances(before, manager.state);
  const listed = listedAddresses(found, manager.state);
  const matches = patterns.map((pattern) => ({ pattern, selected: selectAddresses(pattern, listed) }));
  const refusals = matches.flatMap(({ pattern, selected }) => (selected.length > 0 ? [] : notListed(pattern.text)));
  if (refusals.length > 0) return { value: undefined, diagnostics: refusals };
  const addresses = new Set(matches.flatMap(({ selected }) => selected));

  // A journal cannot be edited, so the state notes which of its entries no longer count.
  const notes = found.pending.flatMap((run) =>
    addressesIn(run)
      .filter((address) => addresses.has(address))
      .map((address) => ({ address, record: { kind: "discardedCreate", run: runName(run.remains) } as const })),
  );
  const state = replaceRecords(
    manager.state,
    (record, address) => isDiscardable(record) && addresses.has(address),
    notes,
  );
  const saved = await saveIfChanged(manager, state);
  if (hasErrors(saved)) return { value: undefined, diagnostics: saved };
  if (found.reminder?.local !== undefined) {
    const left = found.unresolved.filter((operation) => !addresses.has(journaledName(operation)));
    await keepReminder(found.reminder.local.file, left, await session.journalPlaces());
  }
  const tidied = notes.length === 0 ? [] : await deleteSpentJournals(session);
  const value = { recovered, addresses: [...addresses] };
  return { value: hasErrors(tidied) ? undefined : value, diagnostics: [...saved, ...tidied] };
}

/** Add the changes that need no request, and judge the journals that are left. Returns only errors. */
export async function recoverAndInspect(session: StateSession): Promise<WithDiagnostics<Assessment | undefined>> {
  const recovered = await recoverState(await session.journalPlaces());
  const { value, diagnostics } = hasErrors(recovered.diagnostics)
    ? { value: undefined, diagnostics: recovered.diagnostics }
    : await inspectJournals(await session.journalPlaces());
  return { value, diagnostics: diagnostics.filter(({ severity }) => severity === "error") };
}

/** Delete the journals that have nothing left to say, and the state's notes about them. */
export async function deleteSpentJournals(session: StateSession): Promise<readonly Diagnostic[]> {
  const { manager } = session;
  const { diagnostics, found } = await recoverState(await session.journalPlaces());
  if (found === undefined) return diagnostics.filter(({ severity }) => severity === "error");
  // The snapshot itself may still name the operations of a run.
  const runs = [...found.pending.map(({ remains }) => runName(remains)), manager.journal?.run?.id];
  return saveIfChanged(
    manager,
    replaceRecords(manager.state, (record) => record.kind === "discardedCreate" && !runs.includes(record.run)),
  );
}

async function saveIfChanged(manager: StateManager, state: State): Promise<readonly Diagnostic[]> {
  if (state === manager.state) return [];
  manager.setState(state);
  return manager.persist();
}

function listedAddresses({ unresolved, pending }: Assessment, state: State): ReadonlySet<string> {
  const recorded = listRecords(state).filter(({ record }) => isDiscardable(record));
  return new Set([
    ...recorded.map(({ address }) => address),
    ...unresolved.map(journaledName),
    ...pending.flatMap(addressesIn),
  ]);
}

function addressesIn({ objects, open }: PendingRun): readonly string[] {
  return [...objects.map(({ record }) => record), ...open].map(({ address }) => formatAbsResourceInstance(address));
}

function notListed(address: string): Diagnostic {
  const detail = `Nothing is recorded about ${address}, so nothing was discarded. Run "state recover" without options to list the addresses.`;
  return { severity: "error", summary: "Cannot discard record", detail };
}
