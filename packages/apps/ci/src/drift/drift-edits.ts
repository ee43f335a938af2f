import { realpath } from "node:fs/promises";
import path from "node:path";
import type { DriftChange, LeftDrift } from "@landform/edits/drift";
import { hasChanges, isUnplanned } from "@landform/multi-root";
import type { CiJob } from "../job/ci-job.js";
import { type AffectedPlan, credentialsOf, type RecordingRun } from "../roots/plan-affected.js";

/** The code edits that fix drift, limited to files that can be committed. */
export interface DriftEdits {
  /** The drifted values, with paths relative to the repository. Those with `left` have no edit. */
  readonly changes: readonly DriftChange[];
  /** The new content of each file, by its path from the top of the repository. */
  readonly files: ReadonlyMap<string, Uint8Array>;
}

/**
 * Find the edits that fix drift in the roots with changes. Reports errors to `run`. Returns undefined if interrupted.
 */
export async function findDriftEdits(
  job: CiJob,
  { set, linked, first }: AffectedPlan,
  run: RecordingRun,
): Promise<DriftEdits | undefined> {
  const { checkout, env } = job;
  const selected = first.roots.filter((root) => hasChanges(root) && !isUnplanned(root)).map(({ name }) => name);
  if (selected.length === 0) return { changes: [], files: new Map() };
  const { keepRootsDrift } = await import("@landform/edits/drift");
  // Report only errors, because the first plan has already reported the warnings.
  const report: RecordingRun["report"] = (root, found, sources) =>
    run.report(
      root,
      found.filter(({ severity }) => severity === "error"),
      sources,
    );
  const kept = await keepRootsDrift(
    set,
    { ...linked, selected },
    { ...run, report, secrets: credentialsOf(job) },
    { env },
  );
  if (kept === undefined) return undefined;

  const nameOf = (file: string): string => path.relative(checkout.top, file).replaceAll(path.sep, "/");
  const committed = await checkout.committedFiles();
  const files = new Map<string, Uint8Array>();
  const uncommitted = new Map<string, LeftDrift>();
  for (const { path: file, isIgnored } of kept.files) {
    const name = nameOf(await realpath(file).catch(() => file));
    const content = kept.draft.files.get(file);
    if (content !== undefined && committed.has(name)) files.set(name, content);
    else uncommitted.set(file, isIgnored ? ignoredByGit : notCommitted);
  }
  const changes = kept.changes.map((change): DriftChange => {
    const { place, comments } = change;
    const left = change.left ?? (place && uncommitted.get(place.file));
    const ignore = left?.ignore && { ...left.ignore, file: nameOf(left.ignore.file) };
    return {
      ...change,
      ...(place && { place: { ...place, file: nameOf(place.file) } }),
      ...(comments && { comments: comments.map((each) => ({ ...each, file: nameOf(each.file) })) }),
      ...(left && { left: { ...left, ...(ignore && { ignore }) } }),
    };
  });
  return { changes, files };
}

const ignoredByGit: LeftDrift = { reason: "generated", detail: "The value is set in a file that Git ignores." };

/** The reason for not editing a file that the pipeline has modified: it may now contain a password. */
const notCommitted: LeftDrift = {
  reason: "generated",
  detail: "The file in the job's checkout differs from the committed one, or it is in a submodule.",
};
