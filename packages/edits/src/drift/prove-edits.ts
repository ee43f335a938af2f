import { abridge } from "@landform/diagnostics";
import type { WatchedPlan } from "@landform/project/watch";
import type { Draft } from "../files/draft.js";
import type { OtherEnvironments } from "../proof/other-environments.js";
import { isPlanned, type Planned } from "../proof/planned.js";
import { type Objection, prove, type Rejection, type Trial } from "../proof/prove.js";
import { type Candidate, nextCandidates } from "./candidates.js";
import type { DriftedRoot, Refusal } from "./drifted-root.js";
import { changedOutputs, otherChanges } from "./other-changes.js";
import type { DriftPlace } from "./result.js";
import { withEdits } from "./text/apply-edits.js";
import { editedLines } from "./text/edited-lines.js";
import { isAlike, pathsWhere } from "./values/parts.js";

type Failure = Omit<Refusal, "place"> & Objection<Candidate>;

/** The roots' watches have been closed. */
export class Interrupted extends Error {}

/**
 * Add to `base` the edits that the plans of `roots` prove. Each round traces the plans of the round before, so a value that
 * was unknown while another was being undone gets its turn. The roots record the outcome for each value.
 */
export async function proveEdits(
  roots: readonly DriftedRoot[],
  base: Draft,
  environments: OtherEnvironments<DriftedRoot>,
): Promise<Draft> {
  let draft = base;
  for (;;) {
    const candidates = await nextCandidates(roots, draft);
    if (candidates.length === 0) return draft;
    const start = draft;
    const proved = await prove({
      environments,
      base: start,
      candidates,
      draftWith: (chosen) =>
        withEdits(
          start,
          chosen.flatMap(({ edits }) => edits),
        ),
      runsOf: ({ claims }) => claims.map(({ root }) => root),
      plan: planOf,
      judge: (trial) => judge(trial, environments),
    });
    for (const rejection of proved.rejected) recordRejected(rejection);
    recordKept(roots, start, proved.kept);
    for (const [root, planned] of proved.plans) if (isPlanned(planned)) root.advance(planned);
    draft = proved.draft;
  }
}

async function planOf(root: DriftedRoot, draft: Draft): Promise<WatchedPlan> {
  const planned = await root.watch.plan(draft.files);
  if (planned === undefined) throw new Interrupted();
  return planned;
}

/** The places are those in the edited files, so those that are already recorded move. */
function recordKept(roots: readonly DriftedRoot[], start: Draft, kept: readonly Candidate[]): void {
  const lines = editedLines(
    start,
    kept.flatMap(({ edits }) => edits),
  );
  const moved = (place: DriftPlace | undefined): DriftPlace | undefined =>
    place && { ...place, line: lines.moved(place.file, place.line) };
  for (const progress of roots.flatMap((root) => [...root.progress.values()])) {
    progress.editedAt = moved(progress.editedAt);
    for (const [at, refusal] of progress.refusals.entries())
      progress.refusals[at] = { ...refusal, place: moved(refusal.place) };
  }
  for (const {
    claims,
    edits: [edit],
  } of kept)
    for (const { progress, rank } of claims) {
      progress.tried.add(rank);
      progress.editedAt = edit && { file: edit.file, line: lines.of(edit) };
    }
}

function placeOf({ edits: [edit] }: Candidate): DriftPlace | undefined {
  return edit && { file: edit.file, line: edit.line };
}

function recordRejected(rejection: Rejection<Candidate, Failure>): void {
  // An edit that only overlaps a kept one gets another turn in the next round.
  if (rejection.kind === "overlap") return;
  const { candidate } = rejection;
  const refusal = refusalOf(rejection);
  for (const { progress, rank } of candidate.claims) {
    progress.tried.add(rank);
    if (refusal) progress.refusals.push({ reason: refusal.reason, detail: refusal.detail, place: placeOf(candidate) });
  }
}

function refusalOf(rejection: Rejection<Candidate, Failure>): Failure | undefined {
  if (rejection.kind !== "tried") return undefined;
  const { otherEnvironments, objection } = rejection;
  return otherEnvironments.length > 0 ? { reason: "environment", detail: alsoChanges(otherEnvironments) } : objection;
}

async function judge(
  { batch, kept, plans }: Trial<Candidate, DriftedRoot, WatchedPlan>,
  environments: OtherEnvironments<DriftedRoot>,
): Promise<Failure | undefined> {
  const open = new Map<DriftedRoot, ReadonlySet<string>>();
  for (const [root, planned] of plans) {
    const errors = [...planned.diagnostics, ...newFindings(root, planned)].filter(
      ({ severity }) => severity === "error",
    );
    if (!isPlanned(planned) || errors.length > 0)
      return { reason: "unproved", detail: `With the edit, the plan fails: ${errors[0]?.summary}.` };
    const failure = harmIn(root, planned, batch) ?? (await readersOfOutputs(root, planned, environments));
    if (failure) return failure;
    open.set(root, new Set(root.leavesOf(planned).map(({ id }) => id)));
  }
  const suspects = [...kept, ...batch].filter(({ claims }) =>
    claims.every(({ root, progress }) => open.get(root)?.has(progress.leaf.id)),
  );
  if (suspects.length === 0) return undefined;
  return { reason: "unproved", detail: "With the edit, the plan still changes the value.", suspects };
}

function newFindings({ first }: DriftedRoot, { findings }: Pick<Planned, "findings">): Planned["findings"] {
  return findings.filter(
    ({ summary, detail }) => !first.findings.some((old) => old.summary === summary && old.detail === detail),
  );
}

function harmIn(root: DriftedRoot, planned: Planned, batch: readonly Candidate[]): Failure | undefined {
  const others = otherChanges(root.current.plan, planned.plan, root.schemas);
  if (others.length === 0) return undefined;
  const values = others.flatMap((other) => other.values);
  const suspects = batch.filter(({ edits }) =>
    edits.some(
      ({ wish }) =>
        "value" in wish && values.some((value) => pathsWhere(value, (part) => isAlike(part, wish.value)).length > 0),
    ),
  );
  const claims = batch.flatMap((candidate) => candidate.claims).filter((claim) => claim.root === root);
  if (claims.length === 0) return { reason: "environment", detail: alsoChanges([root.name ?? ""]), suspects };
  const isClaimed = (address: string): boolean =>
    claims.some(({ progress }) => progress.leaf.id.startsWith(`${address} `));
  const addresses = others.map(({ address }) => address).filter((address) => !isClaimed(address));
  if (addresses.length > 0) return { reason: "object", detail: alsoChanges(addresses), suspects };
  return { reason: "unproved", detail: "With the edit, the plan changes the object in another way.", suspects };
}

async function readersOfOutputs(root: DriftedRoot, { plan }: Planned, environments: OtherEnvironments<DriftedRoot>) {
  const outputs = changedOutputs(root.current.plan, plan);
  const names = outputs.length === 0 ? [] : await environments.readersOfOutputs(root, outputs);
  const detail = `An edit here would change an output that is read by ${abridge(names, 3).join(", ")}.`;
  return names.length === 0 ? undefined : ({ reason: "environment", detail } satisfies Failure);
}

function alsoChanges(names: readonly string[]): string {
  return `An edit here would also change ${abridge(names, 3).join(", ")}.`;
}
