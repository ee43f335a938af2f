import path from "node:path";
import { formatMoveEndpoint } from "@landform/addrs";
import type { Diagnostic, SourceLookup } from "@landform/diagnostics";
import { moduleLocksName, SharedDownloads, withTemporaryDirectory } from "@landform/installer";
import { hideKeys, operationCanceled } from "@landform/project";
import { withSlashes } from "@landform/system";
import type { Draft } from "../files/draft.js";
import { writeDraft } from "../files/write-draft.js";
import { earlierFiles } from "./earlier-files.js";
import type { Trial } from "./keep/trials.js";
import { verdictOf } from "./plan-difference.js";
import { type PlannedUpgrade, planUpgrade } from "./plan-upgrade.js";
import { type RaisedVersions, raiseVersions } from "./raise/raise-versions.js";
import { changedDefaults, describeChanges } from "./report/describe-changes.js";
import { errorRepairs, interfaceRepairs } from "./report/find-repairs.js";
import { listReleases } from "./report/list-releases.js";
import { otherReaders } from "./report/other-readers.js";
import type { SnapshotOptions, UpgradeSnapshot } from "./scratch/snapshot.js";
import { Snapshots } from "./scratch/snapshots.js";
import type { UpgradeRoot } from "./scratch/upgrade-root.js";
import type { MovedAddresses, Repair, Upgrade } from "./upgrade.js";
import { type UpgradedModule, upgradedModules } from "./upgraded-modules.js";

export interface UpgradeOptions extends Pick<SnapshotOptions, "parallelism" | "originalDirectory" | "signal"> {
  /** Each is `NAME` or `NAME=VERSION`. */
  readonly names: readonly string[];
  /** The Git revision that has the files from before the upgrade. */
  readonly since?: string | undefined;
  readonly write: boolean;
}

export interface TriedUpgrade {
  /** Undefined after errors. No file has then been changed. */
  readonly value: Upgrade | undefined;
  /** Their file names are relative to the root's directory. */
  readonly diagnostics: readonly Diagnostic[];
  readonly sources: SourceLookup;
}

/**
 * Try an upgrade in a temporary directory, and with `write` make its edits. The state is only read, and what `init` has
 * installed stays as it is.
 *
 *     raise the versions -> list what is gone -> plan -> compare with the plan before -> keep objects -> write
 */
export function tryUpgrade(root: UpgradeRoot, options: UpgradeOptions): Promise<TriedUpgrade> {
  return withTemporaryDirectory(async (temporary) => {
    const downloads = new SharedDownloads(path.join(temporary, "providers"));
    const snapshots = new Snapshots({ ...options, root, temporary, downloads });
    const { diags, sources } = snapshots;
    const tried = await tryAside(options, snapshots).finally(() => snapshots.close());
    if (options.signal?.aborted) return { value: undefined, diagnostics: [operationCanceled], sources };
    if (tried !== undefined && options.write && !diags.hasErrors) diags.addAll(await writeDraft(tried.draft));
    return { value: diags.hasErrors ? undefined : tried?.upgrade, diagnostics: diags.items, sources };
  });
}

async function tryAside(
  { names, since, write }: UpgradeOptions,
  snapshots: Snapshots,
): Promise<{ upgrade: Upgrade; draft: Draft } | undefined> {
  const { root, temporary } = snapshots.options;
  const earlier = since === undefined ? undefined : await earlierFiles(since, root, temporary, snapshots.diags);
  const raised = snapshots.diags.hasErrors ? undefined : await raiseVersions(names, snapshots);
  if (raised === undefined) return undefined;
  const { current, after, selections } = raised;
  const before = earlier ? await snapshots.open(earlier, { isOptional: true }) : raised.isRaised ? current : undefined;
  const modules = await upgradedModules(raised.names, before, after);
  const releases = listReleases(raised, before ?? current, modules);
  const repairs = repairsBeforePlan(raised, modules);
  const hasNewProvider = releases.some(({ kind }) => kind === "provider");
  const planned: PlannedUpgrade | undefined =
    repairs.length > 0
      ? { kind: "unplanned", repairs }
      : await planUpgrade({ ...raised, before, modules, hasNewProvider }, snapshots);
  if (planned === undefined) return undefined;

  const { draft } = planned.kind === "planned" ? planned.trial : raised;
  const relative = (file: string): string => withSlashes(path.relative(root.directory, file));
  const files = draft.changes().map((change) => change.path);
  const outcome =
    planned.kind === "planned"
      ? await plannedOutcome(planned, modules, after, relative)
      : unplannedOutcome(planned.repairs, after);
  // Files that have the new versions can be merged as they are, and then would not get the plan that has these edits.
  const isInFiles =
    since !== undefined || !raised.isRaised || modules.some((each) => each.installedVersion !== undefined);
  const moduleLocks = files.filter((file) => path.basename(file) === moduleLocksName);
  const hasEdits = [raised.listed, selections, moduleLocks, outcome.keptArguments, outcome.movedBlocks].some(
    ({ length }) => length > 0,
  );
  const upgrade: Upgrade = {
    ...outcome,
    verdict: isInFiles && hasEdits && !write ? "needs_edits" : outcome.verdict,
    releases,
    versionEdits: raised.listed.map((edit) => ({ ...edit, file: relative(edit.file) })),
    files: files.map(relative),
    otherReaders: await otherReaders(files, root),
    isWritten: write && files.length > 0,
  };
  return { upgrade, draft };
}

/** The loader's errors follow from the others, if there are any. */
function repairsBeforePlan(
  { after, draft, repairs }: RaisedVersions,
  modules: readonly UpgradedModule[],
): readonly Repair[] {
  const found = [...repairs, ...interfaceRepairs(modules, after, draft)];
  return found.length > 0 ? found : errorRepairs(after.project.loadErrors, after);
}

type Outcome = Omit<Upgrade, "releases" | "versionEdits" | "files" | "otherReaders" | "isWritten">;

function unplannedOutcome(repairs: readonly Repair[], snapshot: UpgradeSnapshot): Outcome {
  const placed = repairs.map((each) =>
    each.file === undefined ? each : { ...each, file: snapshot.shownName(each.file) },
  );
  const different = [...new Map(placed.map((each) => [JSON.stringify(each), each])).values()];
  const byPlace = (a: Repair, b: Repair): number =>
    (a.file ?? "").localeCompare(b.file ?? "", "en") || (a.line ?? 0) - (b.line ?? 0);
  const nothing = {
    keptArguments: [],
    movedBlocks: [],
    undecidedMoves: [],
    changes: [],
    pendingChanges: [],
    changedDefaults: [],
  };
  return { ...nothing, verdict: "needs_edits", repairs: different.sort(byPlace), isCompared: false };
}

async function plannedOutcome(
  { trial, keeps, baseline }: PlannedUpgrade & { readonly kind: "planned" },
  modules: readonly UpgradedModule[],
  snapshot: UpgradeSnapshot,
  relative: (file: string) => string,
): Promise<Outcome> {
  const shown = (address: string): string => hideKeys(address, trial.project);
  const addressesOf = ({ from, to }: Trial["moved"][number]): MovedAddresses => ({
    from: shown(formatMoveEndpoint(from)),
    to: shown(formatMoveEndpoint(to)),
  });
  return {
    verdict: verdictOf(trial.plan),
    keptArguments: trial.candidates.map((candidate) => {
      const { block, header, name, text: value } = candidate;
      const file = relative(header?.filename ?? snapshot.root.unit?.file ?? "");
      return { block, name, value, file, line: header?.start.line ?? 1, keeps: keeps.get(candidate)?.map(shown) ?? [] };
    }),
    movedBlocks: trial.moved.map(addressesOf),
    undecidedMoves: trial.undecided.map(addressesOf),
    repairs: [],
    ...(await describeChanges(trial, baseline, snapshot)),
    isCompared: baseline.isKnown,
    changedDefaults: changedDefaults(trial, baseline, modules),
  };
}
