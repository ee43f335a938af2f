import { formatAbsResourceInstance, formatMoveEndpoint } from "@landform/addrs";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import type { FoundMoves } from "@landform/engine";
import type { ResourceInstanceChange } from "@landform/plan";
import { findProjectMoves, movedBlocksText, type Project, type ProjectPlan, StateSession } from "@landform/project";
import type { Draft } from "../../files/draft.js";
import type { Side } from "../aside/side.js";
import { type Baseline, objectName } from "../plan-difference.js";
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
  /** The objects that only the upgrade destroys or replaces. */
  readonly losses: readonly ResourceInstanceChange[];
}

export interface TrialSetting {
  readonly side: Side;
  readonly baseline: Baseline;
  readonly modules: readonly UpgradedModule[];
  /** With the new versions and no other edit. */
  readonly draft: Draft;
  readonly signal: AbortSignal | undefined;
}

/** Plan with these arguments, and with the `moved` blocks that then fit. Undefined if the plan fails. */
export async function tryArguments(
  candidates: readonly Candidate[],
  setting: TrialSetting,
): Promise<Trial | undefined> {
  const draft = addArguments(setting.draft, candidates, setting.side.root.unit?.file);
  const trial = draft && (await planTrial({ draft, candidates, moved: [], undecided: [] }, setting));
  return trial && withMoves(trial, setting);
}

async function planTrial(
  edits: Pick<Trial, "draft" | "candidates" | "moved" | "undecided">,
  { side, baseline }: TrialSetting,
): Promise<Trial | undefined> {
  const inputs = new Map(edits.candidates.flatMap(({ header, name, value }) => (header ? [] : [[name, value]])));
  const { project, plan, diagnostics = [] } = (await side.plan(edits.draft.files, inputs)) ?? {};
  return project && plan && { ...edits, project, plan, diagnostics, losses: baseline.newLosses(plan) };
}

/** `trial` must be the last one that was planned. It is returned as it is unless moves keep objects. */
export async function withMoves(trial: Trial, setting: TrialSetting): Promise<Trial> {
  const found = mayHaveMoves(trial) ? await searchMoves(trial, setting) : undefined;
  if (found === undefined) return trial;
  const [moved, undecided] = [found.blocks, found.undecided].map((blocks) =>
    blocks.filter(isOfUpgrade(trial, setting)),
  );
  const unmoved = { ...trial, undecided: undecided ?? [] };
  if (!moved?.length) return unmoved;
  const draft = trial.draft.append(setting.side.root.movedFile(trial.project), movedBlocksText(moved));
  const next = await planTrial({ ...unmoved, draft, moved }, setting);
  return next && isBetter(next, trial) ? next : unmoved;
}

function mayHaveMoves({ plan, losses }: Trial): boolean {
  const types = new Set(
    plan.changes.flatMap(({ address, change }) => (change.action === "create" ? address.resource.type : [])),
  );
  return losses.some(({ address }) => types.has(address.resource.type));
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
  if (losesOthers(trial, than)) return false;
  const [distance, other] = [distanceOf(trial), distanceOf(than)];
  const at = distance.findIndex((each, index) => each !== other[index]);
  return (distance[at] ?? 0) < (other[at] ?? 0);
}

export function losesOthers(trial: Trial, than: Trial): boolean {
  const known = new Set(than.losses.map(objectName));
  return trial.losses.some((loss) => !known.has(objectName(loss)));
}

/** An object may need several arguments, so fewer reasons for its replacement are progress too. */
function distanceOf({ losses }: Trial): readonly number[] {
  const destroyed = losses.filter(({ change }) => change.action === "delete");
  return [
    losses.length,
    destroyed.length,
    losses.reduce((sum, { requiredReplace }) => sum + requiredReplace.length, 0),
  ];
}
