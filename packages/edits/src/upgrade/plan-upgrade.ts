import { type Diagnostic, DiagnosticList, hasErrors } from "@landform/diagnostics";
import { validateProject } from "@landform/project";
import { type KeptObjects, keepObjects } from "./keep/keep-objects.js";
import { Baseline, verdictOf } from "./plan-difference.js";
import type { RaisedVersions } from "./raise/raise-versions.js";
import { errorRepairs } from "./report/find-repairs.js";
import type { UpgradeSnapshot } from "./scratch/snapshot.js";
import type { Snapshots } from "./scratch/snapshots.js";
import type { Repair } from "./upgrade.js";
import type { UpgradedModule } from "./upgraded-modules.js";

export type PlannedUpgrade =
  | ({ readonly kind: "planned"; readonly baseline: Baseline } & KeptObjects)
  | { readonly kind: "unplanned"; readonly repairs: readonly Repair[] };

export interface UpgradeToPlan extends Pick<RaisedVersions, "after" | "draft"> {
  /** Undefined if the files from before the upgrade are not known. */
  readonly before: UpgradeSnapshot | undefined;
  readonly modules: readonly UpgradedModule[];
  readonly hasNewProvider: boolean;
}

/** Plan the upgrade, compare that with the plan before it, and keep the objects that it would lose. Undefined after errors or an interrupt. */
export async function planUpgrade(upgrade: UpgradeToPlan, snapshots: Snapshots): Promise<PlannedUpgrade | undefined> {
  const { before, after: snapshot, draft } = upgrade;
  const { signal } = snapshots.options;
  const watched = await snapshot.plan(draft.files);
  if (watched === undefined) return undefined;
  const { project, plan, diagnostics } = watched;
  if (project === undefined || plan === undefined) {
    const isInvalid = project !== undefined && hasErrors((await validateProject(project)).diagnostics);
    await snapshot.stopProviders();
    const isRepairable = diagnostics.every(hasPlace) && (isInvalid || (await baselineOf(before)).isKnown);
    if (isRepairable) return { kind: "unplanned", repairs: errorRepairs(diagnostics, snapshot) };
    snapshots.report(diagnostics, snapshot);
    return undefined;
  }
  const verdict = verdictOf(plan);
  // Only the search for edits plans again. Otherwise one set of providers runs at a time.
  if (verdict !== "at_risk") await snapshot.stopProviders();
  const baseline = verdict === "no_change" ? new Baseline(before && plan) : await baselineOf(before);
  const first = {
    draft,
    candidates: [],
    moved: [],
    undecided: [],
    project,
    plan,
    diagnostics,
    sources: snapshot.sources,
    losses: baseline.newLosses(plan),
  };
  const kept = await keepObjects(first, {
    ...upgrade,
    snapshot,
    project,
    plan,
    baseline,
    isCompared: baseline.isKnown,
    signal,
  });
  if (signal?.aborted) return undefined;
  snapshots.report(kept.trial.diagnostics, {
    sources: kept.trial.sources,
    shownName: (file) => snapshot.shownName(file),
  });
  return { kind: "planned", baseline, ...kept };
}

function hasPlace({ severity, subject }: Diagnostic): boolean {
  return severity !== "error" || subject !== undefined;
}

/** The earlier files may not plan, as when the user has already repaired them for the new release. */
async function baselineOf(before: UpgradeSnapshot | undefined): Promise<Baseline> {
  const isReady = before?.project.loadErrors.length === 0 && (await before.installProviders([], new DiagnosticList()));
  const watched = isReady ? await before?.plan(before.files) : undefined;
  await before?.stopProviders();
  return new Baseline(watched?.plan);
}
