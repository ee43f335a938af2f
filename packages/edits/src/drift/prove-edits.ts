import { abridge } from "@landform/diagnostics";
import type { Draft } from "../files/draft.js";
import { keepProved, type Verdict } from "../proof/keep-proved.js";
import { type Candidate, nextCandidates } from "./candidates.js";
import type { DriftedRoot, Refusal } from "./drifted-root.js";
import { isPlanned, type Planned } from "./planned.js";
import { changedOutputs, otherChanges } from "./proof/other-changes.js";
import type { OtherEnvironments } from "./proof/other-environments.js";
import type { DriftPlace } from "./result.js";
import { withEdits } from "./text/apply-edits.js";
import { editedLines } from "./text/edited-lines.js";
import { isAlike, pathsWhere } from "./values/parts.js";

interface Success {
  readonly draft: Draft;
  readonly plans: ReadonlyMap<DriftedRoot, Planned>;
}

interface Failure {
  /** Absent if the edits overlap, which may not be so in the next round. */
  readonly refusal?: Omit<Refusal, "place">;
  readonly suspects?: readonly Candidate[];
}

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
    let plans: Success["plans"] = new Map();
    const holds = async (batch: readonly Candidate[], kept: readonly Candidate[]): Promise<Verdict<Candidate>> => {
      const outcome = await trial(start, batch, kept, environments);
      if ("draft" in outcome) ({ draft, plans } = outcome);
      else if (batch.length === 1 && batch[0] && (outcome.refusal || kept.length === 0))
        drop(batch[0], outcome.refusal);
      return "draft" in outcome || { suspects: outcome.suspects ?? [] };
    };
    const { kept } = await keepProved(candidates, holds);
    recordKept(roots, start, kept);
    for (const [root, planned] of plans) root.advance(planned);
  }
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

function drop(candidate: Candidate, refusal: Failure["refusal"]): void {
  for (const { progress, rank } of candidate.claims) {
    progress.tried.add(rank);
    if (refusal) progress.refusals.push({ ...refusal, place: placeOf(candidate) });
  }
}

async function trial(
  start: Draft,
  batch: readonly Candidate[],
  kept: readonly Candidate[],
  environments: OtherEnvironments<DriftedRoot>,
): Promise<Success | Failure> {
  const all = [...kept, ...batch];
  const edits = all.flatMap((candidate) => candidate.edits);
  const draft = withEdits(start, edits);
  if (draft === undefined) return {};
  const owners = [...new Set(all.flatMap(({ claims }) => claims.map(({ root }) => root)))];
  const files = [...new Set(edits.map(({ file }) => file))];
  const reached = await environments.reachedBy(draft, files, owners, batch.length === 1 ? Infinity : 1);
  if (reached.names.length > 0) return { refusal: { reason: "environment", detail: alsoChanges(reached.names) } };
  const plans = new Map<DriftedRoot, Planned>();
  for (const root of [...owners, ...reached.runs]) {
    const planned = await root.watch.plan(draft.files);
    if (planned === undefined) throw new Interrupted();
    const errors = [...planned.diagnostics, ...newFindings(root, planned)].filter(
      ({ severity }) => severity === "error",
    );
    if (!isPlanned(planned) || errors.length > 0)
      return { refusal: { reason: "unproved", detail: `With the edit, the plan fails: ${errors[0]?.summary}.` } };
    const failure = harmIn(root, planned, batch) ?? (await readersOfOutputs(root, planned, environments));
    if (failure) return failure;
    plans.set(root, planned);
  }
  const open = new Map(
    Array.from(plans, ([root, planned]) => [root, new Set(root.leavesOf(planned).map(({ id }) => id))]),
  );
  const suspects = all.filter(({ claims }) =>
    claims.every(({ root, progress }) => open.get(root)?.has(progress.leaf.id)),
  );
  if (suspects.length === 0) return { draft, plans };
  const detail = "With the edit, the plan still changes the value.";
  return { refusal: { reason: "unproved", detail }, suspects: suspects.filter((each) => batch.includes(each)) };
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
  if (claims.length === 0)
    return { refusal: { reason: "environment", detail: alsoChanges([root.name ?? ""]) }, suspects };
  const isClaimed = (address: string): boolean =>
    claims.some(({ progress }) => progress.leaf.id.startsWith(`${address} `));
  const addresses = others.map(({ address }) => address).filter((address) => !isClaimed(address));
  if (addresses.length > 0) return { refusal: { reason: "object", detail: alsoChanges(addresses) }, suspects };
  return {
    refusal: { reason: "unproved", detail: "With the edit, the plan changes the object in another way." },
    suspects,
  };
}

async function readersOfOutputs(root: DriftedRoot, { plan }: Planned, environments: OtherEnvironments<DriftedRoot>) {
  const outputs = changedOutputs(root.current.plan, plan);
  const names = outputs.length === 0 ? [] : await environments.readersOfOutputs(root, outputs);
  const detail = `An edit here would change an output that is read by ${abridge(names, 3).join(", ")}.`;
  return names.length === 0 ? undefined : ({ refusal: { reason: "environment", detail } } satisfies Failure);
}

function alsoChanges(names: readonly string[]): string {
  return `An edit here would also change ${abridge(names, 3).join(", ")}.`;
}
