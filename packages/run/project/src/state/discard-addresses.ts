import { formatAbsResourceInstance } from "@landform/addrs";
import { type Diagnostic, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import {
  isDiscardable,
  journaledName,
  listRecords,
  replaceRecords,
  type State,
  type StateManager,
} from "@landform/state";
import { type Assessment, type PendingRun, runName } from "./assess-journals.js";
import { inspectJournals, keepReminder, recoverState } from "./recover-state.js";
import type { StateSession } from "./state-session.js";

/**
 * Forget what is recorded about `addresses`, and return them: each record whose kind `isDiscardable`, and what journals say.
 * No object is touched, and other addresses keep their records. Open the session with `recovers: false`.
 */
export async function discardAddresses(
  session: StateSession,
  addresses: readonly string[],
): Promise<WithDiagnostics<readonly string[] | undefined>> {
  const { manager } = session;
  const { value: found, diagnostics } = await recoverAndInspect(session);
  if (found === undefined) return { value: undefined, diagnostics };
  const listed = listedAddresses(found, manager.state);
  const refusals = addresses.filter((address) => !listed.has(address)).map(notListed);
  if (refusals.length > 0) return { value: undefined, diagnostics: refusals };

  // A journal cannot be edited, so the state notes which of its entries no longer count.
  const notes = found.pending.flatMap((run) =>
    addressesIn(run)
      .filter((address) => addresses.includes(address))
      .map((address) => ({ address, record: { kind: "discardedCreate", run: runName(run.remains) } as const })),
  );
  const state = replaceRecords(
    manager.state,
    (record, address) => isDiscardable(record) && addresses.includes(address),
    notes,
  );
  const saved = await saveIfChanged(manager, state);
  if (hasErrors(saved)) return { value: undefined, diagnostics: saved };
  if (found.reminder?.local !== undefined) {
    const left = found.unresolved.filter((operation) => !addresses.includes(journaledName(operation)));
    await keepReminder(found.reminder.local.file, left, await session.journalPlaces());
  }
  const tidied = notes.length === 0 ? [] : await deleteSpentJournals(session);
  return { value: hasErrors(tidied) ? undefined : addresses, diagnostics: [...saved, ...tidied] };
}

/** Add the changes that need no request, and judge the journals that are left. Returns only errors. */
async function recoverAndInspect(session: StateSession): Promise<WithDiagnostics<Assessment | undefined>> {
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
