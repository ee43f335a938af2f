import { formatAbsResourceInstance, formatMoveEndpoint } from "@landform/addrs";
import { type Diagnostic, groupBy, hasErrors, type SourceLookup } from "@landform/diagnostics";
import type { FoundMoves } from "@landform/engine";
import { leavesOf, type ResourceInstanceChange } from "@landform/plan";
import { findProjectMoves, movedBlocksText, type Project, type ProjectPlan, StateSession } from "@landform/project";
import type { Draft } from "../../files/draft.js";
import { type Baseline, objectName } from "../plan-difference.js";
import type { UpgradeSnapshot } from "../scratch/snapshot.js";
import type { UpgradedModule } from "../upgraded-modules.js";
import { addArguments } from "./add-arguments.js";
import type { Candidate } from "./candidates.js";

type MovedBlocks = FoundMoves["blocks"];

/** The upgrade with some further edits, and its plan. */
export interface Trial {
  readonly draft: Draft;
  readonly candidates: readonly Candidate[];
  readonly moved: MovedBlocks;
  readonly undecided: MovedBlocks;
  readonly project: Project;
  readonly plan: ProjectPlan;
  readonly diagnostics: readonly Diagnostic[];
  /** The texts that `diagnostics` refer to. */
  readonly sources: SourceLookup;
  /** The objects that only the upgrade destroys or replaces. */
  readonly losses: readonly ResourceInstanceChange[];
}

export interface TrialSetting {
  readonly snapshot: UpgradeSnapshot;
  readonly baseline: Baseline;
  readonly modules: readonly UpgradedModule[];
  /** With the new versions and no other edit. */
  readonly draft: Draft;
  readonly signal: AbortSignal | undefined;
}

/**
 * Plan with these arguments in place of those of `base`, and with the `moved` blocks that then fit. Undefined if the plan
 * fails.
 */
export async function tryArguments(
  candidates: readonly Candidate[],
  base: Trial,
  setting: TrialSetting,
): Promise<Trial | undefined> {
  const { moved, undecided } = base;
  const trial = await planTrial({ candidates, moved, undecided }, setting);
  // A search takes several plans, and finds nothing new among the same objects.
  return trial && (movableIn(trial) === movableIn(base) ? trial : withMoves(trial, setting));
}

/** Undefined if the plan fails. */
export async function planTrial(
  edits: Pick<Trial, "candidates" | "moved" | "undecided">,
  setting: TrialSetting,
): Promise<Trial | undefined> {
  const { snapshot, baseline } = setting;
  const { candidates, moved } = edits;
  const edited = addArguments(setting.draft, candidates, snapshot.root.unit?.file);
  const draft =
    moved.length === 0 ? edited : edited?.append(snapshot.root.movedFile(snapshot.project), movedBlocksText(moved));
  if (draft === undefined) return undefined;
  snapshot.project.log.debug?.(
    `upgrade: planning with ${moved.length} moves and ${candidates.map(({ block, name }) => `${block} ${name}`).join(", ")}`,
  );
  const inputs = new Map(candidates.flatMap(({ header, name, value }) => (header ? [] : [[name, value]])));
  const { project, plan, diagnostics = [] } = (await snapshot.plan(draft.files, inputs)) ?? {};
  const { sources } = snapshot;
  return project && plan && { ...edits, draft, project, plan, diagnostics, sources, losses: baseline.newLosses(plan) };
}

/** `trial` must be the last one that was planned. It is returned as it is unless further moves keep objects. */
export async function withMoves(trial: Trial, setting: TrialSetting): Promise<Trial> {
  const found = movableIn(trial) === "" ? undefined : await searchMoves(trial, setting);
  const ofUpgrade = (blocks: MovedBlocks = []): MovedBlocks => blocks.filter(isOfUpgrade(trial, setting));
  const [added, undecided] = [ofUpgrade(found?.blocks), ofUpgrade(found?.undecided)];
  const unmoved = { ...trial, undecided };
  if (added.length === 0) return unmoved;
  const next = await planTrial({ candidates: trial.candidates, moved: [...trial.moved, ...added], undecided }, setting);
  return next && isBetter(next, trial) ? next : unmoved;
}

/** A text for the new objects that a lost one could move to, and for those. Empty if there are none. */
function movableIn({ plan, losses }: Trial): string {
  const typeOf = ({ address }: ResourceInstanceChange): string => address.resource.type;
  const created = groupBy(
    plan.changes.filter(({ change }) => change.action === "create"),
    typeOf,
  );
  const describe = ({ address, change }: ResourceInstanceChange): string =>
    [formatAbsResourceInstance(address), ...leavesOf(change.after).known.keys()].join();
  const pairs = [...groupBy(losses, typeOf)].flatMap(([type, lost]) =>
    created.has(type) ? [...lost, ...(created.get(type) ?? [])] : [],
  );
  return pairs.map(describe).sort().join("\n");
}

async function searchMoves({ project, plan }: Trial, { signal }: TrialSetting): Promise<FoundMoves | undefined> {
  const { value: session } = await StateSession.open(project, {});
  if (session === undefined) return undefined;
  try {
    const options = { variables: plan.origin.inputs ?? new Map(), refresh: true, ...(signal && { signal }) };
    const { value, diagnostics } = await findProjectMoves(project, session, options);
    return hasErrors(diagnostics) ? undefined : value;
  } finally {
    await session.close();
  }
}

/** A renaming of the user's own is left to `moves`. */
function isOfUpgrade({ losses }: Trial, { modules }: TrialSetting): (block: MovedBlocks[number]) => boolean {
  const isInside = (address: string, outer: string): boolean =>
    address === outer || /^[.[]/.test(address.startsWith(outer) ? address.slice(outer.length) : "");
  const inModules = losses.filter(({ address }) =>
    modules.some(({ path }) => path.every((name, depth) => address.module[depth]?.name === name)),
  );
  const addresses = inModules.flatMap(({ address, previousAddress }) =>
    [address, previousAddress].map(formatAbsResourceInstance),
  );
  return ({ from }) => addresses.some((address) => isInside(address, formatMoveEndpoint(from)));
}

/** Whether `trial` loses no other object than `than` does, and is nearer to losing none. */
export function isBetter(trial: Trial, than: Trial): boolean {
  return !losesOthers(trial, than) && isNearer(trial.losses, than.losses);
}

export function losesOthers(trial: Trial, than: Trial): boolean {
  const known = new Set(than.losses.map(objectName));
  return trial.losses.some((loss) => !known.has(objectName(loss)));
}

export function isNearer(losses: Trial["losses"], than: Trial["losses"]): boolean {
  const [distance, other] = [distanceOf(losses), distanceOf(than)];
  const at = distance.findIndex((each, index) => each !== other[index]);
  return (distance[at] ?? 0) < (other[at] ?? 0);
}

/** An object may need several arguments, so fewer reasons for its replacement are progress too. */
function distanceOf(losses: Trial["losses"]): readonly number[] {
  const destroyed = losses.filter(({ change }) => change.action === "delete");
  return [
    losses.length,
    destroyed.length,
    losses.reduce((sum, { requiredReplace }) => sum + requiredReplace.length, 0),
  ];
}
