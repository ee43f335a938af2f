import path from "node:path";
import type { Diagnostic, SourceLookup } from "@landform/diagnostics";
import { moduleLocksName, SharedDownloads, withTemporaryDirectory } from "@landform/installer";
import type { Root } from "@landform/multi-root";
import type { ReviewedPlan } from "@landform/plan-view/review";
import { operationCanceled } from "@landform/project";
import { withSlashes } from "@landform/system";
import type { Draft } from "../files/draft.js";
import { type ProvedDraft, writeDraft } from "../files/write-draft.js";
import { nameUncheckedUsers } from "../proof/name-unchecked.js";
import { OtherEnvironments } from "../proof/other-environments.js";
import type { Reached } from "../proof/reached.js";
import { checkEnvironments } from "./check-environments.js";
import { earlierFiles } from "./earlier-files.js";
import { findEditsPreventingDestruction } from "./keep/keep-objects.js";
import { verdictOf, worstVerdict } from "./plan-difference.js";
import { namedDependencies } from "./raise/named-dependencies.js";
import { raiseVersions } from "./raise/raise-versions.js";
import { ReleaseFinder, readDependencies } from "./releases/index.js";
import { changedDefaults, describeChanges } from "./report/describe-changes.js";
import { describeEdits } from "./report/describe-edits.js";
import { withRaisedReleases } from "./report/list-releases.js";
import type { SnapshotOptions } from "./scratch/snapshot.js";
import { Snapshots } from "./scratch/snapshots.js";
import type { UpgradeRoot } from "./scratch/upgrade-root.js";
import type { Repair, Upgrade, UpgradedEnvironment } from "./upgrade.js";
import { runSettingOf, type UpgradeScope, type UpgradeTarget } from "./upgrade-scope.js";

export interface UpgradeOptions extends Pick<SnapshotOptions, "parallelism" | "originalDirectory" | "signal"> {
  /** The dependencies to upgrade, each as `NAME` or `NAME=VERSION`. */
  readonly names: readonly string[];
  /** The Git revision that has the files from before the upgrade. */
  readonly since?: string | undefined;
  readonly write: boolean;
  /** How many environments may have running providers at once. */
  readonly rootParallelism?: number;
}

export interface TriedUpgrade {
  /** The result. Undefined after errors, in which case no file was changed. */
  readonly value: Upgrade | undefined;
  /** For each environment, the part of its plan that the upgrade causes. */
  readonly reviews: readonly ReviewedPlan[];
  /** The diagnostics, with file names relative to the command's directory. */
  readonly diagnostics: readonly Diagnostic[];
  readonly sources: SourceLookup;
}

/**
 * Try an upgrade in one environment. Other environments that use an edited file are reported as unchecked. `described`
 * returns a unit's static description, so that its versions can be raised even if it cannot be opened.
 */
export function tryUpgrade(
  root: UpgradeRoot,
  options: UpgradeOptions,
  described?: () => Promise<Root | undefined>,
): Promise<TriedUpgrade> {
  const findScope: FindScope = async (_, { options: { temporary, downloads, signal } }) => {
    const outline = async () => {
      const unit = await described?.();
      return unit && readDependencies(unit, { scratch: path.join(temporary, "outline"), downloads, signal });
    };
    const target: UpgradeTarget = {
      name: ".",
      root,
      outline,
      wanted: (...found) => namedDependencies(options.names, ...found),
    };
    return { directory: root.directory, env: root.env, targets: [target] };
  };
  return tryUpgradeInScratchDirectory(root, findScope, options);
}

/** Finds the environments to upgrade, given the files that the branch has changed. Returns undefined after errors. */
export type FindScope = (changedFiles: readonly string[], snapshots: Snapshots) => Promise<UpgradeScope | undefined>;

/**
 * Try an upgrade in a temporary directory: raise the versions, list the needed repairs, plan, compare with the earlier
 * plans, search for edits that keep objects, and with `write` save the edits. States and installed packages are not
 * changed.
 */
export function tryUpgradeInScratchDirectory(
  place: Pick<UpgradeScope, "directory" | "env">,
  findScope: FindScope,
  options: UpgradeOptions,
): Promise<TriedUpgrade> {
  return withTemporaryDirectory(async (temporary) => {
    const downloads = new SharedDownloads(path.join(temporary, "providers"));
    const snapshots = new Snapshots({ ...options, directory: place.directory, temporary, downloads });
    const { diags, sources } = snapshots;
    const search = async (): Promise<FoundUpgrade | undefined> => {
      const earlier =
        options.since === undefined ? undefined : await earlierFiles(options.since, place, temporary, diags);
      const scope = diags.hasErrors ? undefined : await findScope([...(earlier?.keys() ?? [])], snapshots);
      return scope && findUpgrade(scope, earlier, snapshots, options);
    };
    const found = await search().finally(() => snapshots.close());
    if (options.signal?.aborted) return { value: undefined, reviews: [], diagnostics: [operationCanceled], sources };
    if (found !== undefined && options.write && !diags.hasErrors) diags.addAll(await writeDraft(found.draft));
    const value = diags.hasErrors ? undefined : found?.upgrade;
    return { value, reviews: found?.reviews ?? [], diagnostics: diags.items, sources };
  });
}

interface FoundUpgrade extends Pick<TriedUpgrade, "reviews"> {
  readonly upgrade: Upgrade;
  readonly draft: ProvedDraft;
}

async function findUpgrade(
  scope: UpgradeScope,
  earlier: Draft["files"] | undefined,
  snapshots: Snapshots,
  { write, signal, originalDirectory, rootParallelism: mostRunning = 1 }: UpgradeOptions,
): Promise<FoundUpgrade | undefined> {
  const finder = new ReleaseFinder(snapshots.options.downloads, {
    signal,
    launchDirectory: originalDirectory ?? scope.directory,
  });
  const raised = await raiseVersions({ scope, snapshots, finder, changedFiles: [...(earlier?.keys() ?? [])] });
  if (raised === undefined) return undefined;
  const checked = await checkEnvironments(raised, { snapshots, finder, earlier, mostRunning });
  if (snapshots.diags.hasErrors) return undefined;
  const { planned } = checked;
  const others = new OtherEnvironments(planned, raised.draft, scope);
  const kept = await findEditsPreventingDestruction({ environments: planned, others, draft: raised.draft, signal });
  if (signal?.aborted) return undefined;
  for (const { current, snapshot } of planned)
    snapshots.report(current.diagnostics, { sources: current.sources, shownName: (file) => snapshot.shownName(file) });

  const shownFile = (file: string): string => withSlashes(path.relative(scope.directory, file));
  const files = kept.draft.changes().map((change) => change.path);
  const environments: UpgradedEnvironment[] = [
    ...planned.map(({ name, current }) => ({ name, verdict: verdictOf(current.plan) })),
    ...checked.unplanned,
    ...raised.unchecked,
    ...(scope.unchecked ?? []),
  ].sort((a, b) => a.name.localeCompare(b.name, "en"));
  const runs = raised.environments.map(({ target, after }) => ({
    name: target.rootName ?? target.name,
    first: runSettingOf(after),
  }));
  const { draft, unchecked } = await nameUncheckedUsers(kept.draft, raised.versionFiles, runs, scope);
  const unlisted = unchecked.filter(({ name }) => !environments.some((each) => each.name === name));
  environments.push(...unlisted.map(uncheckedEnvironment));
  // If the files already have the new versions, they could be merged as they are, so the verdict must fail while edits
  // are missing. Outdated module locks on a branch do not count: bots cannot update them, and `init` does.
  const isInFiles =
    earlier !== undefined || !raised.isRaised || checked.modules.some((each) => each.installedVersion !== undefined);
  const hasProviderEdits = raised.environments.some(({ selections }) => selections.length > 0);
  const hasModuleLocks = earlier === undefined && files.some((file) => path.basename(file) === moduleLocksName);
  const lacksEdits =
    isInFiles && !write && (raised.listed.length + kept.edits.length > 0 || hasProviderEdits || hasModuleLocks);
  const described = await Promise.all(planned.map(describeChanges));
  const edits = describeEdits(kept, planned, shownFile);
  const blindRepairs = raised.repairs.map((each) => (each.file ? { ...each, file: shownFile(each.file) } : each));
  const upgrade: Upgrade = {
    verdict: lacksEdits ? "needs_edits" : worstVerdict(environments.map(({ verdict }) => verdict)),
    environments,
    releases: withoutDuplicates(withRaisedReleases(checked.releases, raised.releases)),
    versionEdits: raised.listed.map((edit) => ({ ...edit, file: shownFile(edit.file) })),
    ...edits,
    suggestedArguments: withoutDuplicates(edits.suggestedArguments),
    undecidedMoves: withoutDuplicates(edits.undecidedMoves),
    repairs: withoutDuplicates([...checked.repairs, ...blindRepairs]).toSorted(byFileAndLine),
    changes: described.flatMap(({ changes }) => changes),
    pendingChanges: described.flatMap(({ pendingChanges }) => pendingChanges),
    isCompared: planned.length > 0 && planned.every(({ baseline }) => baseline.isKnown),
    changedDefaults: withoutDuplicates(planned.flatMap(changedDefaults)),
    files: files.map(shownFile),
    otherReaders: environments.filter(({ verdict }) => verdict === "unchecked").map(({ name }) => name),
    isWritten: write && files.length > 0,
  };
  return { upgrade, draft, reviews: described.map(({ review }) => review) };
}

function uncheckedEnvironment({ name, doubt, rootBlocks }: Reached): UpgradedEnvironment {
  return { name, verdict: "unchecked", ...(doubt && { doubt }), ...(rootBlocks?.length && { rootBlocks }) };
}

function withoutDuplicates<Item>(items: readonly Item[]): readonly Item[] {
  return [...new Map(items.map((item) => [JSON.stringify(item), item])).values()];
}

function byFileAndLine(a: Repair, b: Repair): number {
  return (a.file ?? "").localeCompare(b.file ?? "", "en") || (a.line ?? 0) - (b.line ?? 0);
}
