// The test that edits must pass: the plans with them no longer undo the drifted values, and change nothing else.

import type { Value } from "@landform/cty";
import { abridge } from "@landform/diagnostics";
import type { WatchedPlan } from "@landform/project/watch";
import type { Draft } from "../files/draft.js";
import type { OtherEnvironments } from "../proof/other-environments.js";
import { isPlanned, type Planned } from "../proof/planned.js";
import type { Objection, Trial } from "../proof/prove.js";
import { doubtSentences, namesOf, type Reached } from "../proof/reached.js";
import type { SharedCandidate } from "./candidates.js";
import type { DriftedRoot } from "./drifted-root.js";
import { changesHiddenByUnknowns } from "./hidden-changes.js";
import { changedOutputs, otherChanges } from "./other-changes.js";
import { isEquivalent, pathsWhere } from "./values/parts.js";

export type PlanObjection = Objection<SharedCandidate> &
  (
    | { readonly kind: "unproved"; readonly detail: string }
    /** The edits keep the drifted values, but also change other objects or environments. */
    | ({ readonly kind: "wider" } & SideEffects)
  );

/** What an edit changes besides the value that it is for. */
export interface SideEffects {
  readonly objects: readonly string[];
  /** The objects that the edit may change, because it affects an argument that is unknown in the plan. */
  readonly hidden: readonly string[];
  /** The other environments, including those that read a changed output. */
  readonly environments: readonly Reached[];
}

/** Thrown when a plan is needed after the user has interrupted the command. */
export class Interrupted extends Error {}

export async function planDraft(root: DriftedRoot, draft: Draft): Promise<WatchedPlan> {
  const planned = await root.watch.plan(draft.files);
  if (planned === undefined) throw new Interrupted();
  return planned;
}

/**
 * Check the plans made with the edits of `batch`. Returns the reason to reject those edits, or undefined if they pass.
 */
export async function judgePlans(
  { batch, kept, plans }: Trial<SharedCandidate, DriftedRoot, WatchedPlan>,
  others: OtherEnvironments<DriftedRoot>,
): Promise<PlanObjection | undefined> {
  const open = new Map<DriftedRoot, ReadonlySet<string>>();
  const objects: string[] = [];
  const hidden: string[] = [];
  const environments: Reached[] = [];
  const suspects: SharedCandidate[] = [];
  let changesOwnObject = false;
  for (const [root, planned] of plans) {
    const error = [...planned.diagnostics, ...newPolicyFindings(root, planned)].find(
      ({ severity }) => severity === "error",
    );
    if (!isPlanned(planned) || error) return failedVerification(`With the edit, the plan fails: ${error?.summary}.`);
    const changes = otherChanges(root.current.plan, planned.plan, root.schemas);
    const ids = batch.flatMap(({ requests }) =>
      requests.flatMap((request) => (request.root === root ? request.progress.drifted.id : [])),
    );
    const foreign = changes.filter(({ address }) => !ids.some((id) => id.startsWith(`${address} `)));
    changesOwnObject ||= foreign.length < changes.length;
    const unseen = changesHiddenByUnknowns(root.current, planned, root.schemas);
    if (ids.length > 0) {
      objects.push(...foreign.map(({ address, loss }) => (loss ? `${address} (${loss})` : address)));
      hidden.push(...unseen.objects.filter((address) => !changes.some((change) => change.address === address)));
    } else if (changes.length + unseen.objects.length > 0) environments.push({ name: root.name ?? "" });
    const outputs = [...new Set([...changedOutputs(root.current.plan, planned.plan), ...unseen.outputs])];
    if (outputs.length > 0) environments.push(...(await others.readersOfOutputs(root, outputs)));
    const values = changes.flatMap((change) => change.values);
    suspects.push(...batch.filter((candidate) => values.some((value) => editsWritePartOfValue(candidate, value))));
    open.set(root, new Set(root.driftedValuesUndoneBy(planned).map(({ id }) => id)));
  }
  const failed = [...kept, ...batch].filter(({ requests }) =>
    requests.every(({ root, progress }) => open.get(root)?.has(progress.drifted.id)),
  );
  if (changesOwnObject)
    return {
      ...failedVerification("With the edit, the plan changes the object in another way."),
      suspects: [...suspects, ...failed],
    };
  if (failed.length > 0)
    return {
      ...failedVerification("With the edit, the plan still changes the value."),
      suspects: [...suspects, ...failed],
    };
  const isWider = objects.length + hidden.length + environments.length > 0;
  return isWider ? { kind: "wider", objects, hidden, environments, suspects } : undefined;
}

export function describeSideEffects({ objects, hidden, environments }: SideEffects): string {
  const listed = (names: readonly string[]): string => abridge(names, 3).join(", ");
  const changed = [...objects, ...namesOf(environments.filter(({ doubt }) => doubt === undefined))];
  const sentences = changed.length > 0 ? [`An edit here would also change ${listed(changed)}.`] : [];
  sentences.push(...doubtSentences("An edit here", environments));
  if (hidden.length > 0)
    sentences.push(
      `A plan cannot verify the edit, because it affects an argument of ${listed(hidden)} that is known only after apply.`,
      "Keep, ignore or apply the plan's other changes first, and run drift again.",
    );
  return sentences.join(" ");
}

function failedVerification(detail: string): PlanObjection {
  return { kind: "unproved", detail };
}

function editsWritePartOfValue({ edits }: SharedCandidate, value: Value): boolean {
  return edits.some(
    ({ patch }) => "value" in patch && pathsWhere(value, (part) => isEquivalent(part, patch.value)).length > 0,
  );
}

function newPolicyFindings({ first }: DriftedRoot, { findings }: Pick<Planned, "findings">): Planned["findings"] {
  return findings.filter(
    ({ summary, detail }) => !first.findings.some((old) => old.summary === summary && old.detail === detail),
  );
}
