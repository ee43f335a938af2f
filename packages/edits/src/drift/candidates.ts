import { addToGroup } from "@landform/diagnostics";
import type { Draft } from "../files/draft.js";
import type { DriftedRoot, Progress } from "./drifted-root.js";
import { editId } from "./text/apply-edits.js";
import type { Edit } from "./text/edit.js";
import { PlanTracer } from "./trace/plan-tracer.js";
import { editsIn } from "./trace/site.js";

/** Edits that stand or fall together, and the values that ask for them. */
export interface Candidate {
  readonly edits: readonly Edit[];
  readonly claims: readonly Claim[];
}

export interface Claim {
  readonly root: DriftedRoot;
  readonly progress: Progress;
  /** The place of the edits among the ways of this value. */
  readonly rank: number;
}

/** No value gets more trials. */
const mostTrials = 6;

/**
 * The next edits to try: at most one candidate for each value that is still undone. What many values ask for comes first,
 * so that a shared value is edited if all that it reaches have drifted alike.
 */
export async function nextCandidates(roots: readonly DriftedRoot[], draft: Draft): Promise<readonly Candidate[]> {
  const groups = new Map<string, (Claim & Pick<Candidate, "edits">)[]>();
  for (const root of roots) {
    const open = root
      .leavesOf(root.current)
      .filter(({ change, outside }) => outside.fate === "undone" && !root.secrets.forbids("write", change, outside));
    if (open.length === 0) continue;
    const tracer = await PlanTracer.open(root, draft);
    for (const { id, change, outside } of open) {
      const progress = root.progress.get(id);
      if (progress === undefined || progress.tried.size >= mostTrials) continue;
      const ways = editsIn(tracer.waysFor(change, outside)).filter(({ edits }) => edits.length > 0);
      const distinct = new Map(ways.map(({ edits }) => [[...new Set(edits.map(editId))].join("\n"), edits]));
      for (const [rank, [key, edits]] of [...distinct].entries())
        if (!progress.tried.has(rank)) addToGroup(groups, key, { root, progress, rank, edits });
    }
  }
  const best = (claims: readonly Claim[]): number =>
    claims.reduce((least, { rank }) => Math.min(least, rank), Infinity);
  const claimed = new Set<Progress>();
  return [...groups.values()]
    .sort((a, b) => b.length - a.length || best(a) - best(b))
    .flatMap((claims): readonly Candidate[] => {
      if (claims.some(({ progress }) => claimed.has(progress))) return [];
      for (const { progress } of claims) claimed.add(progress);
      return [{ edits: claims[0]?.edits ?? [], claims }];
    });
}
