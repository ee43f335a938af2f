// No provider moves an object between the types of `typePairs`. It is kept by forgetting it and importing it again.
import path from "node:path";
import { type AbsResourceInstance, configResourceOf, formatConfigResource } from "@landform/addrs";
import { abridge, type Diagnostic, hasErrors } from "@landform/diagnostics";
import { type FoundMoves, type TypeChange, typeChangesIn } from "@landform/engine";
import { isReplace, type Plan } from "@landform/plan";
import { hideKeys, type MovesOptions, movedBlocksText, planWithBlocks } from "@landform/project";
import type { State } from "@landform/state";
import { Draft } from "../files/draft.js";
import { writeDraft } from "../files/write-draft.js";
import { bisectCandidates } from "../proof/keep-proved.js";
import { OtherEnvironments, type OwnRun } from "../proof/other-environments.js";
import { directoryOf } from "../proof/planned.js";
import { withBlocksPlannedEverywhere } from "../proof/proved-draft.js";
import { namesOf } from "../proof/reached.js";
import type { EnvironmentOptions } from "../proof/repository-view.js";
import { blocksText, type Retyped } from "./blocks-text.js";
import {
  objectionToIds,
  objectionToImports,
  objectionToObjects,
  objectionToOthers,
  objectionToRoot,
} from "./objections.js";

export interface RetypingRun extends OwnRun {
  readonly state: State;
  readonly options: MovesOptions;
  /** The `moved` blocks that are proposed with these. */
  readonly moved: FoundMoves["blocks"];
}

export interface FoundTypeChanges {
  /** The `removed` and `import` blocks. Empty if none are proved. */
  readonly text: string;
  readonly file: string;
  /** In the order of the runs: the objects that the blocks keep, and what a plan with them still loses. */
  readonly runs: readonly (Pick<FoundMoves, "destroyed" | "replaced"> & { readonly pairs: readonly Ends[] })[];
  /** The resources that are left to the user. */
  readonly undecided: readonly { readonly from: string; readonly to: string; readonly reason: string }[];
}

type Ends = Readonly<Record<"from" | "to", AbsResourceInstance>>;

/** Find and prove the blocks for `runs`, which share a root module. Undefined if no resource has changed its type. */
export async function proveTypeChanges(
  runs: readonly RetypingRun[],
  scope: EnvironmentOptions,
): Promise<FoundTypeChanges | undefined> {
  const bases = await planEach(runs, []);
  if (runs[0] === undefined || typeof bases === "string") return undefined;
  const all = retypedIn(bases);
  if (all.length === 0) return undefined;
  const file = path.join(runs[0].first.project.directory, "changed-types.tf");
  const refusal = await refusalOf(runs, file, scope);
  const reasons = new Map(all.map((each) => [each, refusal ?? objectionBeforePlan(each, bases)]));
  let best = bases;
  const open = all.filter((each) => reasons.get(each) === undefined);
  const { kept } = await bisectCandidates(open, async (batch, earlier) => {
    const tried = await planEach(runs, [...earlier, ...batch]);
    if (typeof tried === "string") {
      for (const each of batch) reasons.set(each, tried);
      return false;
    }
    for (const each of batch)
      reasons.set(
        each,
        firstReason(tried, ({ plan }, at) => objectionToImports(plan, changesOf(each, at))),
      );
    const culprits = batch.filter((each) => reasons.get(each) !== undefined);
    if (culprits.length > 0) return { culprits };
    const other = firstReason(tried, ({ plan }, at) => objectionToOthers(bases[at]?.plan ?? plan, plan));
    for (const each of batch) reasons.set(each, other);
    if (other === undefined) best = tried;
    return other === undefined;
  });
  return {
    text: blocksText(kept),
    file,
    runs: best.map(({ plan }, at) => ({
      pairs: kept
        .flatMap((each) => changesOf(each, at))
        .map(({ from, to }) => ({ from: from.address, to: to.address })),
      destroyed: plan.changes.flatMap((each) =>
        each.change.action === "delete" && !each.deposedKey ? each.address : [],
      ),
      replaced: plan.changes.flatMap(({ change, address }) => (isReplace(change.action) ? address : [])),
    })),
    undecided: [...reasons].flatMap(([{ resource, environments }, reason]) => {
      const successors = new Set(environments.flatMap(({ changes }) => changes.map(({ to }) => resourceOf(to))));
      return reason === undefined ? [] : { from: resource, to: [...successors].join(", "), reason };
    }),
  };
}

export function writeTypeChanges({ file, text }: FoundTypeChanges): Promise<readonly Diagnostic[]> {
  const note = "# Delete these blocks once every environment has applied them, and before you add an environment.\n";
  return writeDraft(withBlocksPlannedEverywhere(file, note + text));
}

interface PlannedRun {
  readonly run: RetypingRun;
  readonly plan: Plan;
}

/** Or else the reason for failing. The providers' messages are left out, because they may quote secrets. */
async function planEach(
  runs: readonly RetypingRun[],
  all: readonly Retyped[],
): Promise<readonly PlannedRun[] | string> {
  const plans: PlannedRun[] = [];
  for (const run of runs) {
    const text = movedBlocksText(run.moved) + blocksText(all);
    const { value: plan, diagnostics } = await planWithBlocks(run.first.project, run.state, run.options, text);
    if (plan === undefined || hasErrors(diagnostics)) return inRun(run, "a plan that imports it fails");
    plans.push({ run, plan });
  }
  return plans;
}

function retypedIn(bases: readonly PlannedRun[]): readonly Retyped[] {
  const found = bases.map(({ run, plan }) => ({
    workspace: run.first.project.workspace,
    byResource: Map.groupBy(typeChangesIn(plan), ({ from }) => resourceOf(from)),
  }));
  return [...new Set(found.flatMap(({ byResource }) => [...byResource.keys()]))].sort().map((resource) => ({
    resource,
    environments: found.map(({ workspace, byResource }) => ({ workspace, changes: byResource.get(resource) ?? [] })),
  }));
}

/** A `removed` block would make an environment that was not planned forget its objects. */
async function refusalOf(
  runs: readonly RetypingRun[],
  file: string,
  scope: EnvironmentOptions,
): Promise<string | undefined> {
  for (const { first } of runs) {
    if (directoryOf(first) !== path.resolve(first.project.directory)) return "this unit runs in a copy of its source";
    const objection = await objectionToRoot(first.project);
    if (objection !== undefined) return objection;
  }
  const others = await new OtherEnvironments(runs, Draft.empty(), scope).using([path.resolve(file)], runs);
  if (others.length === 0) return undefined;
  return `the blocks would also reach ${abridge(namesOf(others), 5).join(", ")}, whose IDs are not known. Declare every environment in landform.roots.hcl, and run "moves -all"`;
}

function objectionBeforePlan(retyped: Retyped, bases: readonly PlannedRun[]): string | undefined {
  return (
    firstReason(bases, ({ run, plan }, at) =>
      objectionToObjects(run.first.project, plan, retyped.resource, changesOf(retyped, at)),
    ) ?? objectionToIds(retyped)
  );
}

function firstReason(
  plans: readonly PlannedRun[],
  judge: (planned: PlannedRun, at: number) => string | undefined,
): string | undefined {
  for (const [at, planned] of plans.entries()) {
    const reason = judge(planned, at);
    if (reason !== undefined) return inRun(planned.run, reason);
  }
  return undefined;
}

function inRun({ name, first }: RetypingRun, reason: string): string {
  return hideKeys(name === undefined ? reason : `in ${name}, ${reason}`, first.project);
}

function changesOf({ environments }: Retyped, at: number): readonly TypeChange[] {
  return environments[at]?.changes ?? [];
}

function resourceOf({ address }: TypeChange["from"]): string {
  return formatConfigResource(configResourceOf(address));
}
