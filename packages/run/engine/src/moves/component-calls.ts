import { formatAbsProviderConfig, formatAbsResource, formatAbsResourceInstance } from "@landform/addrs";
import { hasErrors } from "@landform/diagnostics";
import type { Plan } from "@landform/plan";
import type { LiveModules } from "../evaluate/live-modules.js";
import type { OperationContext, PlanRequest } from "../operation.js";
import { plan } from "../operations/plan.js";
import { type Moves, moveObjects } from "../refactoring/move-objects.js";
import type { MoveStatement } from "../refactoring/move-statement.js";
import { validateMoves } from "../refactoring/validate-moves.js";
import type { Obstacle, Orphan, Vacancy } from "./candidates.js";
import { blockIn } from "./former-keys.js";
import { type MovedBlock, statementOf } from "./moved-blocks.js";
import { obstacleIn } from "./obstacles.js";
import { type RenamedComponent, statementsOf } from "./renamed-components.js";
import type { Pair } from "./tie-breakers.js";

export interface CallTrial {
  readonly context: OperationContext;
  readonly request: PlanRequest;
  readonly modules: LiveModules;
}

export interface TriedCall {
  readonly rename: RenamedComponent;
  /** The members that a plan with the call still replaces. */
  readonly obstacles: readonly Obstacle[];
}

/** Plan with the calls of `moved`, and with `blocks`. A call that the engine would reject is left out. */
export async function tryCalls(
  trial: CallTrial,
  renames: readonly RenamedComponent[],
  blocks: readonly MovedBlock[],
): Promise<readonly TriedCall[]> {
  const valid = validCalls(trial, renames, blocks);
  if (valid.length === 0) return [];
  const { state } = movesWith(trial, [...blocks.map(statementOf), ...statementsOf(valid)]);
  const { value, diagnostics } = await plan(trial.context, { ...trial.request, priorState: state });
  if (value === undefined || hasErrors(diagnostics)) return [];
  const changes = currentChanges(value);
  return valid.flatMap((rename) => {
    const obstacles: Obstacle[] = [];
    for (const [{ name }, { address: from }] of rename.pairs) {
      const change = changes.get(name);
      const stored = trial.request.priorState.resources.get(formatAbsResource(from))?.provider;
      // Another provider configuration may mean another region or account.
      if (
        change === undefined ||
        (stored && formatAbsProviderConfig(stored) !== formatAbsProviderConfig(change.provider))
      )
        return [];
      const obstacle = obstacleIn(change);
      if (obstacle !== undefined) obstacles.push({ ...obstacle, from });
    }
    return { rename, obstacles };
  });
}

/** Those whose calls can stand beside the configuration's own moves, `blocks`, and each other. */
export function validCalls(
  trial: CallTrial,
  renames: readonly RenamedComponent[],
  blocks: readonly MovedBlock[],
): readonly RenamedComponent[] {
  if (renames.length === 0) return [];
  const given = blocks.map(statementOf);
  const alreadyBlocked = movesWith(trial, given).blocked.length;
  const areValid = (chosen: readonly RenamedComponent[]): boolean => {
    const { statements, blocked } = movesWith(trial, [...given, ...statementsOf(chosen)]);
    return blocked.length <= alreadyBlocked && !hasErrors(validateMoves(statements, trial.modules));
  };
  if (areValid(renames)) return renames;
  const valid: RenamedComponent[] = [];
  for (const rename of renames) if (areValid([...valid, rename])) valid.push(rename);
  return valid;
}

/**
 * The `moved` calls to propose. Calls for nested components make the user wait with some `moved` blocks, as
 * `conflictingPairs` finds. So they are left out if blocks alone keep every object that the calls would keep.
 */
export function worthwhileCalls(
  calls: readonly TriedCall[],
  evident: ReadonlyMap<Vacancy, Orphan>,
): readonly TriedCall[] {
  const renames = keepingRenames(calls);
  if (renames.some(({ pairs }) => pairs.some(([vacancy]) => !evident.has(vacancy)))) return calls;
  const isShared = sharedMembersOf(renames);
  const nested = new Set(
    renames.filter((each) => [...each.statements.keys()].some((member) => isShared(each, member))),
  );
  return calls.filter(({ rename }) => !nested.has(rename));
}

/**
 * The evident pairs whose blocks would conflict with a call that keeps its component, and so have to wait for it: those
 * in a member that also has other pairs, and those that reach their addresses by way of a second call.
 */
export function conflictingPairs(calls: readonly TriedCall[], evident: ReadonlyMap<Vacancy, Orphan>): readonly Pair[] {
  const renames = keepingRenames(calls);
  const isShared = sharedMembersOf(renames);
  const isEvident = ([vacancy]: Pair): boolean => evident.has(vacancy);
  return renames.flatMap((rename) =>
    [...Map.groupBy(rename.pairs, ([{ address }]) => blockIn(rename.module, address))].flatMap(
      ([member = "", pairs]) => (isShared(rename, member) || !pairs.every(isEvident) ? pairs.filter(isEvident) : []),
    ),
  );
}

function keepingRenames(calls: readonly TriedCall[]): readonly RenamedComponent[] {
  return calls.filter(({ obstacles }) => obstacles.length === 0).map(({ rename }) => rename);
}

/** Tells whether another call also moves a member of one of `all`, because one component is inside the other. */
function sharedMembersOf(all: readonly RenamedComponent[]): (rename: RenamedComponent, member: string) => boolean {
  const idOf = ({ module }: RenamedComponent, member: string): string => `${module.join(".")} ${member}`;
  const members = all.flatMap((rename) => Array.from(rename.statements.keys(), (member) => idOf(rename, member)));
  const calls = Map.groupBy(members, (id) => id);
  return (rename, member) => (calls.get(idOf(rename, member))?.length ?? 0) > 1;
}

function movesWith({ context, request }: CallTrial, proposed: readonly MoveStatement[]): Moves {
  return moveObjects(context.config, request.priorState, context.dialect, proposed);
}

function currentChanges({ changes }: Plan): ReadonlyMap<string, Plan["changes"][number]> {
  const current = changes.filter(({ deposedKey }) => !deposedKey);
  return new Map(current.map((change) => [formatAbsResourceInstance(change.address), change]));
}
