import { compareStrings } from "@landform/cty";
import { type Diagnostic, hasErrors, invariant } from "@landform/diagnostics";
import {
  markedFileOf,
  type Project,
  type ProjectPlan,
  StateSession,
  type StateVersion,
  saveWithMarks,
  stateMismatches,
  stateOptionsFor,
  storedVersion,
} from "@landform/project";
import { rootError } from "@landform/repository/roots";
import type { State } from "@landform/state";
import type { RootsRun } from "../root.js";
import type { RootPlan } from "../roots-plan.js";
import { copyObjects, statesAfterRootRenames, withoutMovedObjects } from "./moved-states.js";

/** A state that takes part in a move, and the version that was planned. */
interface Participant {
  readonly name: string;
  readonly project: Project | undefined;
  readonly version: StateVersion;
}

type Mover = Pick<RootPlan, "name" | "shown" | "transfer">;
type Sessions = ReadonlyMap<string, StateSession>;

/**
 * Move the objects of an approved plan between their states, before any root is applied. Returns the new version of each
 * state that takes part, or undefined after errors, which have been reported.
 *
 * The states are locked in the order of their names, so two runs cannot deadlock.
 */
export async function moveObjectsBetweenStates(
  roots: readonly Mover[],
  run: RootsRun,
): Promise<ReadonlyMap<string, StateVersion> | undefined> {
  const byName = new Map(roots.flatMap(statesInvolvedInMove).map((each) => [each.name, each]));
  const involved = [...byName.values()].sort((a, b) => compareStrings(a.name, b.name));
  const absent = roots.flatMap(({ transfer }) => transfer?.partners ?? []).find((name) => !byName.has(name));
  if (absent !== undefined) {
    const detail = `Objects move to or from ${absent}, which is not applied. Apply all roots of the move together.`;
    run.report(undefined, [rootError("Move between roots is incomplete", detail)]);
    return undefined;
  }
  const checkout = roots.find(({ shown }) => shown?.plan.metadata.checkout)?.shown?.plan.metadata.checkout;
  const sessions = new Map<string, StateSession>();
  let isDone = false;
  try {
    isDone =
      (await lockAndCheckStates(involved, sessions, run, { checkout })) &&
      !run.signal.aborted &&
      (await writeMovedStates(sessions, roots, run));
  } finally {
    for (const [name, session] of sessions) isDone = reportAndCheckNoErrors(name, await session.close(), run) && isDone;
  }
  return isDone ? new Map(Array.from(sessions, ([name, session]) => [name, storedVersion(session)])) : undefined;
}

function statesInvolvedInMove({ name, shown, transfer }: Mover): readonly Participant[] {
  if (transfer === undefined) return [];
  const givers = (transfer.givers ?? []).map((giver) => ({ ...giver, project: giver.project }));
  return [{ name, project: shown?.project ?? transfer.project, version: transfer.version }, ...givers];
}

/** Lock each state, and check that it is the one that was planned and that it can be saved. */
async function lockAndCheckStates(
  roots: readonly Participant[],
  sessions: Map<string, StateSession>,
  run: RootsRun,
  planned: Pick<ProjectPlan["metadata"], "checkout">,
) {
  for (const { name, project, version } of roots) {
    invariant(project !== undefined, "a root with a transfer can open its state");
    const options = stateOptionsFor("OperationTypeApply", {
      ...run,
      onLockWait: (holder) => run.onWaitForLock?.(name, holder),
      onNotice: (each) => run.report(name, [each]),
    });
    const { value: session, diagnostics } = await StateSession.open(project, {
      ...options,
      intent: { command: "apply", planned },
    });
    if (session !== undefined) sessions.set(name, session);
    if (!reportAndCheckNoErrors(name, diagnostics, run) || session === undefined) return false;
    if (!reportAndCheckNoErrors(name, stateMismatches({ metadata: version }, session), run)) return false;
    if (!reportAndCheckNoErrors(name, await session.prepareToSave(), run)) return false;
  }
  return true;
}

/** Write all destination states before any source state, so that an interruption never loses an object. */
async function writeMovedStates(sessions: Sessions, roots: readonly Mover[], run: RootsRun): Promise<boolean> {
  const renames = roots.flatMap(({ name: to, transfer }) =>
    transfer?.renamedFrom === undefined ? [] : { from: transfer.renamedFrom, to },
  );
  const moves = roots.flatMap(
    ({ transfer }) => transfer?.arrivals.filter(({ from }) => from.root !== transfer.renamedFrom) ?? [],
  );
  const sources = Array.from(sessions.values(), markedFileOf);
  const saveEach = async (next: (name: string, state: State) => State): Promise<boolean> => {
    for (const [name, session] of sessions) {
      const state = next(name, session.manager.state);
      if (state === session.manager.state) continue;
      if (!reportAndCheckNoErrors(name, await saveWithMarks(session, state, sources), run)) return false;
    }
    return true;
  };
  const stored = () => new Map(Array.from(sessions, ([name, { manager }]) => [name, manager.state]));
  const renamed = statesAfterRootRenames(stored(), renames);
  for (const end of ["to", "from"] as const) {
    const names = new Set(renames.map((each) => each[end]));
    if (!(await saveEach((name, state) => (names.has(name) && renamed.get(name)) || state))) return false;
  }
  for (const { from } of renames) run.report(from, (await sessions.get(from)?.copies.retire()) ?? []);
  const { states, conflicts } = copyObjects(stored(), moves);
  invariant(conflicts.length === 0, "the plan has checked these states for conflicts");
  const isCopied = await saveEach((name, state) => states.get(name) ?? state);
  return isCopied && saveEach((name, state) => withoutMovedObjects(name, state, moves));
}

function reportAndCheckNoErrors(root: string, diagnostics: readonly Diagnostic[], run: RootsRun): boolean {
  run.report(root, diagnostics);
  return !hasErrors(diagnostics);
}
