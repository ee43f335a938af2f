import { Limiter } from "@landform/dag";
import { addToGroup, type Diagnostic, DiagnosticList, invariant } from "@landform/diagnostics";
import { hideKeys, type PlanRequest, type Project } from "@landform/project";
import { rootError, splitNameAndCommit } from "@landform/repository/roots";
import type { State } from "@landform/state";
import type { LinkedRoots } from "../link/link-roots.js";
import type { RootsRun } from "../root.js";
import type { ObjectMove, RemovedSourceRoot, Transfer } from "../root-move.js";
import { lostMovedObjectErrors, undeclaredDestinationErrors, withMovedFromOtherRoots } from "./check-arrivals.js";
import {
  addressesIn,
  formatRootAddress,
  movesManagedObject,
  type PendingObject,
  pendingObjects,
} from "./follow-moves.js";
import { decryptionErrors } from "./guard-encryption.js";
import { moveDestinationErrors, moveSourceErrors, movesWithChangedDestination } from "./guard-moves.js";
import { MoveStates } from "./move-states.js";
import { copyObjects, statesAfterRootRenames, withoutMovedObjects } from "./moved-states.js";
import {
  type PendingRename,
  pendingRenameError,
  renamedRootExistsErrors,
  unmovedRootErrors,
} from "./pending-renames.js";
import { ProtectedMoves } from "./protected-moves.js";
import type { ReadState } from "./read-state.js";

/** What the `moved` blocks of the roots file mean for the plans of one round. */
export interface PlannedMoves {
  /** The problems with a root's moves. If there are errors, the root must not be planned. */
  readonly diagnosticsOf: (root: string) => readonly Diagnostic[];
  readonly transferOf: (root: string) => Transfer | undefined;
  readonly notesOf: (root: string) => readonly string[];
  readonly requestOf: (root: string, project: Project) => Pick<PlanRequest, "priorState" | "checkMoves">;
}

type Read = Map<string, (ReadState & { readonly commit?: string | undefined }) | undefined>;

/**
 * Find the states and objects that move between the `selected` roots, or to them from removed roots: renames first,
 * then single objects. Other moves, and all without `mayMove`, are only checked for conflicts.
 */
export async function planMoves(
  set: LinkedRoots,
  selected: readonly string[],
  mayMove: boolean,
  run: RootsRun,
): Promise<PlannedMoves> {
  const { moves = [], past: { formerNames = [] } = {} } = set;
  const among = new Set(mayMove ? selected : []);
  const stored = new MoveStates({ ...set, roots: set.allRoots }, run);
  const problems = new Map<string, Diagnostic[]>();
  const add = (root: string, found: readonly Diagnostic[]): void => {
    for (const each of found) addToGroup(problems, root, each);
  };
  const read: Read = new Map();
  const limiter = new Limiter(run.rootParallelism);
  const readAll = async (names: readonly string[], allowed = among): Promise<void> => {
    const readOne = async (name: string): Promise<void> => {
      const { value, diagnostics } = await stored.readExistingRootState(name, run.lock);
      read.set(name, value);
      add(name, diagnostics);
    };
    const wanted = new Set(names.filter((name) => allowed.has(name) && !read.has(name)));
    await Promise.all([...wanted].map((name) => limiter.run(() => readOne(name))));
  };

  const renamed = [...new Set(formerNames.map(({ to }) => to))];
  await readAll(renamed, new Set(selected));
  const renames: PendingRename[] = [];
  for (const name of renamed) {
    const own = read.get(name);
    const { value: rename, diagnostics = [] } = own ? await stored.pendingRename(name, own.state) : {};
    add(name, diagnostics);
    if (rename === undefined) continue;
    const isPresent = rename.commit === undefined;
    if (!mayMove || (isPresent && !among.has(rename.from))) add(name, [pendingRenameError(rename, isPresent)]);
    else {
      renames.push(rename);
      read.set(rename.from, { ...rename.source, commit: rename.commit });
    }
  }

  await readAll(moves.map(({ from }) => from.root));
  for (const name of new Set(moves.flatMap(({ from, to }) => (among.has(to.root) ? from.root : [])))) {
    const source = set.allRoots.has(name) ? undefined : await stored.readRemovedRootState(name, false);
    if (source?.commit !== undefined) read.set(name, source);
  }
  const statesNow = () =>
    statesAfterRootRenames(new Map([...read].flatMap(([name, each]) => (each ? [[name, each.state]] : []))), renames);
  const found = [...(mayMove ? statesNow() : [])].flatMap(([name, state]) => {
    const diags = new DiagnosticList();
    const objects = pendingObjects(name, state, moves, diags);
    add(name, diags.items);
    return objects;
  });
  await readAll(found.map(({ to }) => to.root));
  const pending = found.filter(({ to }) => read.get(to.root) !== undefined);
  const routes = [...renames, ...pending.map(({ from, to }) => ({ from: from.root, to: to.root }))];
  const involved = new Set(routes.flatMap(({ from, to }) => [from, to]));
  const { states, conflicts } = copyObjects(new Map([...statesNow()].filter(([name]) => involved.has(name))), pending);
  const arrivals = Map.groupBy(pending, ({ to }) => to.root);
  for (const [name, objects] of arrivals) add(name, incomingMoveProblems(name, objects, conflicts, read));
  const named = (name: string) => ({ name, project: read.get(name)?.project });
  for (const [name, own] of Map.groupBy(routes, ({ to }) => to))
    for (const source of new Set(own.map(({ from }) => from)))
      add(name, await decryptionErrors(named(source), named(name)));
  const protectedMoves = new ProtectedMoves({ renamed: renames.flatMap(movesOfRename), moved: pending }, read, states);
  for (const name of involved) add(name, protectedMoves.beforePlans(name));
  const allArrivals = (name: string): readonly ObjectMove[] => [
    ...renames.filter(({ to }) => to === name).flatMap(movesOfRename),
    ...(arrivals.get(name) ?? []).map(({ from, to }) => ({ from, to })),
  ];

  // Read without locking, because other roots hold their locks while they are being planned.
  const stateOf = (name: string): Promise<State | undefined> => stored.of(name);
  const isIncluded = (name: string): boolean => mayMove && read.get(name) !== undefined;
  return {
    diagnosticsOf: (name) => problems.get(name) ?? [],
    transferOf(name) {
      const { version, project } = read.get(name) ?? {};
      if (version === undefined || !involved.has(name)) return undefined;
      const ownRoutes = routes.filter(({ from, to }) => from === name || to === name);
      const partners = [...new Set(ownRoutes.map(({ from, to }) => (from === name ? to : from)))];
      const givers = partners.flatMap((partner) => removedSourceOf(partner, read));
      const renamedFrom = renames.find(({ to }) => to === name)?.from;
      return {
        version,
        partners,
        arrivals: allArrivals(name),
        project,
        renamedFrom,
        ...(givers.length > 0 && { givers }),
      };
    },
    notesOf: (name) => [...renameNotes(name, renames), ...movesNotes(name, pending)],
    requestOf(name, project) {
      const state = states.get(name);
      const leaving = moves.filter(({ from }) => from.root === name);
      const entering = moves.filter(({ to }) => to.root === name);
      const ended = formerNames.filter(({ from }) => from === name);
      if (state === undefined && leaving.length + entering.length + ended.length === 0) return {};
      return {
        priorState: state && withoutMovedObjects(name, state, pending),
        checkMoves: async (plan) => ({
          value: withMovedFromOtherRoots(plan, allArrivals(name)),
          diagnostics: [
            ...(state ? renamedRootExistsErrors(plan, ended) : unmovedRootErrors(plan, ended)),
            ...moveSourceErrors(plan, leaving),
            ...protectedMoves.afterPlan(name, plan),
            ...lostMovedObjectErrors(name, { project, plan }, arrivals.get(name) ?? []),
            ...(await moveDestinationErrors(movesWithChangedDestination(plan, entering), {
              moves,
              stateOf,
              isIncluded,
            })),
          ],
        }),
      };
    },
  };
}

function movesOfRename({ from, to, source }: PendingRename): readonly ObjectMove[] {
  return addressesIn(source.state)
    .map((address) => ({ from: { root: from, address }, to: { root: to, address } }))
    .filter(movesManagedObject);
}

function removedSourceOf(name: string, read: Read): readonly RemovedSourceRoot[] {
  const found = read.get(name);
  return found?.commit === undefined
    ? []
    : [{ name, commit: found.commit, version: found.version, project: found.project }];
}

/** Errors about the objects that move into a root: undeclared destinations and occupied addresses. */
function incomingMoveProblems(
  name: string,
  objects: readonly PendingObject[],
  conflicts: readonly ObjectMove[],
  read: Read,
): readonly Diagnostic[] {
  const project = read.get(name)?.project;
  invariant(project !== undefined, "objects arrive only in a state that has been read");
  const problems = [...undeclaredDestinationErrors([...new Set(objects.map(({ block }) => block))], project)];
  const conflict = objects.find((each) => conflicts.includes(each));
  if (conflict !== undefined) {
    const [from, to] = [conflict.from, conflict.to].map((place) => hideKeys(formatRootAddress(place), project));
    const detail = `${from} cannot move to ${to}, because another object is there or moves there. Choose a free address, or remove one of the two from its state with "state rm".`;
    problems.push(rootError("Destination of a move is taken", detail, conflict.block.range));
  }
  return problems;
}

function renameNotes(name: string, renames: readonly PendingRename[]): readonly string[] {
  return renames.flatMap(({ from, to }) => {
    const { commit } = splitNameAndCommit(from);
    if (to === name && commit !== undefined)
      return `This root's state moves here from where it was in commit ${commit}.`;
    if (to === name) return `This root was ${from}, whose state moves here.`;
    return from === name ? `This root is now ${to}, and its state moves there.` : [];
  });
}

function movesNotes(name: string, pending: readonly ObjectMove[]): readonly string[] {
  const routes = Map.groupBy(pending.filter(movesManagedObject), ({ from, to }) => {
    if (from.root === name) return `to ${to.root}`;
    return to.root === name ? `here from ${from.root}` : "";
  });
  return [...routes].flatMap(([route, { length }]) =>
    route === "" ? [] : `${length === 1 ? "1 object moves" : `${length} objects move`} ${route}.`,
  );
}
