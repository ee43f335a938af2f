import { formatProvider } from "@landform/addrs";
import { DiagnosticList, hasErrors, quoted } from "@landform/diagnostics";
import type { LockFile } from "@landform/installer";
import { Draft } from "../../files/draft.js";
import { packageName, type ReleaseFinder, type RootDependencies } from "../releases/index.js";
import type { Selection } from "../scratch/install-providers.js";
import { UpgradeSnapshot } from "../scratch/snapshot.js";
import type { Snapshots } from "../scratch/snapshots.js";
import type { MissingSource } from "../scratch/upgrade-root.js";
import type { Repair, UpgradedEnvironment, UpgradedRelease, VersionEdit } from "../upgrade.js";
import { failedEnvironment, runSettingOf, type UpgradeScope, type UpgradeTarget } from "../upgrade-scope.js";
import { withLockFiles } from "./lock-files.js";
import { dependenciesOfSnapshot, releasesOrReport, type WantedUpgrade } from "./named-dependencies.js";
import { type CallPlaces, raiseModuleVersion, wantedRelease } from "./raise-module.js";
import { raiseProviders } from "./raise-providers.js";
import { mergeVersionEdits, nothingRaised, type RaisedEdits } from "./raised.js";

/** The files with the new versions, and the environments that use them. */
export interface RaisedVersions {
  readonly draft: Draft;
  /** The version edits for the report, with absolute file names. */
  readonly listed: readonly VersionEdit[];
  readonly environments: readonly RaisedEnvironment[];
  /** The environments that could not be opened. */
  readonly unchecked: readonly UpgradedEnvironment[];
  readonly repairs: readonly Repair[];
  /** The module releases that the edits select, including those of environments that could not be opened. */
  readonly releases: readonly UpgradedRelease[];
  /** The units whose source names a directory that its package lacks, both with and without the edits. */
  readonly misplaced: readonly { readonly target: UpgradeTarget; readonly missing: MissingSource }[];
  /**
   * The files that contain the versions: edited ones, those of the named dependencies, and those that the branch
   * changed.
   */
  readonly versionFiles: readonly string[];
  /** Whether any named dependency had an older version in the files. */
  readonly isRaised: boolean;
}

export interface RaisedEnvironment {
  readonly target: UpgradeTarget;
  readonly wanted: readonly WantedUpgrade[];
  /** The root with its files as they are on disk, or with the new versions if a unit only opens with those. */
  readonly current: UpgradeSnapshot;
  /** The root with the new versions. The same as `current` if no edit was needed. */
  after: UpgradeSnapshot;
  /** The files from which `after` was loaded. */
  draft: Draft;
  readonly modules: RaisedEdits;
  /**
   * Set if the new release lacks the directory that the unit's source names. `after` then still has the old release.
   */
  missing?: MissingSource;
  /** The edits of provider constraints. Undefined until the providers for `after` have been chosen. */
  providers?: RaisedEdits | undefined;
  /** The providers that get another release than the lock file has. */
  selections: readonly Selection[];
  /** The locks of the installed providers. Undefined if manual repairs are needed first. */
  locks?: LockFile | undefined;
}

export interface RaiseOptions {
  readonly scope: UpgradeScope;
  readonly snapshots: Snapshots;
  readonly finder: ReleaseFinder;
  /** The files that a branch has changed. */
  readonly changedFiles: readonly string[];
}

/**
 * Raise the versions of the named modules and providers, and of providers that the new modules need. Undefined after
 * errors.
 */
export function raiseVersions(options: RaiseOptions): Promise<RaisedVersions | undefined> {
  return new VersionRaiser(options).run();
}

/**
 * Raises the versions of all environments in one shared draft, because they may share the files that have the versions.
 */
class VersionRaiser {
  readonly #options: RaiseOptions;
  readonly #diags: DiagnosticList;
  readonly #names = new Set<string>();
  readonly #environments: RaisedEnvironment[] = [];
  readonly #unchecked: UpgradedEnvironment[] = [];
  /** The module version edits for the environments that could not be opened. */
  readonly #editsOfUnopened: RaisedEdits[] = [];
  readonly #listed: VersionEdit[] = [];
  readonly #releases: UpgradedRelease[] = [];
  readonly #misplaced = new Map<UpgradeTarget, MissingSource>();
  #draft = Draft.empty();

  constructor(options: RaiseOptions) {
    this.#options = options;
    this.#diags = options.snapshots.diags;
  }

  get #hasStopped(): boolean {
    return this.#diags.hasErrors || this.#options.snapshots.options.signal?.aborted === true;
  }

  async run(): Promise<RaisedVersions | undefined> {
    const { scope } = this.#options;
    await this.#addTargets(scope.targets);
    const modules = mergeVersionEdits([...this.#environments.map((each) => each.modules), ...this.#editsOfUnopened]);
    this.#applyEdits(modules);
    // Retry the units whose directory was missing: the user may already have changed it for the new release.
    for (const target of modules.edits.length > 0 ? [...this.#misplaced.keys()] : [])
      await this.#open(target, this.#draft);
    // Repeat until nothing changes: an edited provider constraint may affect more roots, which may need other
    // providers.
    while (!this.#hasStopped) {
      await this.#addTargets((await scope.usersOf?.(this.#versionFiles())) ?? []);
      const open = this.#environments.filter((each) => each.providers === undefined || this.#isOutdated(each));
      if (open.length === 0) break;
      for (const environment of open) await this.#raiseProviders(environment);
    }
    for (const environment of this.#environments) await this.#installProviders(environment);
    if (this.#hasStopped) return undefined;
    return {
      draft: withLockFiles(this.#draft, this.#environments),
      listed: this.#listed,
      environments: this.#environments,
      unchecked: this.#unchecked,
      repairs: this.#editsOfUnopened.flatMap(({ repairs }) => repairs),
      releases: this.#releases,
      misplaced: Array.from(this.#misplaced, ([target, missing]) => ({ target, missing })),
      versionFiles: this.#versionFiles(),
      isRaised: modules.edits.length > 0 || this.#environments.some(selectsNamedProvider),
    };
  }

  /** Open the targets that have not been opened yet, and find the edits of their module versions. */
  async #addTargets(targets: readonly UpgradeTarget[]): Promise<void> {
    for (const target of targets) {
      if (this.#names.has(target.name)) continue;
      this.#names.add(target.name);
      await this.#open(target, Draft.empty());
      const hasEdits = this.#draft.files.size > 0;
      if (hasEdits && this.#misplaced.has(target)) await this.#open(target, this.#draft);
    }
  }

  async #open(target: UpgradeTarget, draft: Draft): Promise<void> {
    if (this.#hasStopped) return;
    const { snapshots } = this.#options;
    const isRetry = this.#misplaced.delete(target);
    const current = await snapshots.open(target.root, draft.files);
    if (!(current instanceof UpgradeSnapshot)) {
      const outline = isRetry ? undefined : await target.outline?.();
      if (outline !== undefined) this.#editsOfUnopened.push(await this.#raiseInUnopenedRoot(target, outline));
      if (current.missing !== undefined) {
        this.#misplaced.set(target, current.missing);
        return;
      }
      if (outline?.project === undefined && target.wanted && this.#isSingleRoot()) snapshots.reportInUserFiles(current);
      this.#unchecked.push(failedEnvironment(target.name, current.diagnostics, current));
    } else if (hasErrors(current.project.rootErrors)) {
      if (this.#isSingleRoot()) snapshots.report(current.project.rootErrors, current);
      this.#unchecked.push(failedEnvironment(target.name, current.project.rootErrors, current));
    } else {
      for (const each of (await target.workspaces?.(runSettingOf(current))) ?? [target]) {
        if (each.root === target.root) await this.#addOpenedEnvironment(each, current, draft);
        else await this.#open(each, draft);
      }
    }
  }

  #isSingleRoot(): boolean {
    return this.#options.scope.usersOf === undefined;
  }

  async #addOpenedEnvironment(target: UpgradeTarget, current: UpgradeSnapshot, draft: Draft): Promise<void> {
    const { project, root } = current;
    const wanted = target.wanted?.(dependenciesOfSnapshot(current), project.root, this.#diags) ?? [];
    const modules = await this.#raiseModules(wanted, project, { root: project.root, originalOf: root.originalOf });
    this.#environments.push({ target, wanted, current, after: current, draft, modules, selections: [] });
  }

  #raiseInUnopenedRoot(
    { wanted }: UpgradeTarget,
    { project, dependencies }: RootDependencies,
  ): Promise<RaisedEdits> | RaisedEdits {
    if (project === undefined || wanted === undefined) return nothingRaised;
    const constraints = dependencies.flatMap((each) => each.constraints);
    const originalOf: CallPlaces["originalOf"] = (range) => {
      const filename = constraints.find((each) => each.range === range)?.file;
      // `start` and `end` may be getters, which a spread would drop.
      const { start, end } = range;
      return filename === undefined ? undefined : { range: { filename, start, end }, isGenerated: false };
    };
    return this.#raiseModules(wanted(dependencies, project.root, this.#diags), project, {
      root: project.root,
      originalOf,
    });
  }

  async #raiseModules(
    wanted: readonly WantedUpgrade[],
    project: UpgradeSnapshot["project"],
    calls: CallPlaces,
  ): Promise<RaisedEdits> {
    const { finder, snapshots } = this.#options;
    const modules = this.#hasStopped ? [] : wanted.filter(({ dependency }) => dependency.kind !== "provider");
    const answers = await Promise.all(modules.map(({ dependency }) => finder.releasesOf(dependency, project)));
    const diags = new DiagnosticList();
    const parts = modules.flatMap((each, index) => {
      const answer = answers[index];
      // Stop after the first error, so that a registry that is down is reported only once.
      const releases = answer && !diags.hasErrors ? releasesOrReport(each.dependency, answer, diags) : undefined;
      if (releases === undefined) return [];
      const raised = raiseModuleVersion(each, releases, calls, this.#draft, diags);
      const { kind, name, fetchedFrom, present: from } = each.dependency;
      const written = raised.listed[0]?.to;
      const to = fetchedFrom.kind === "git" ? written : written && wantedRelease(each, releases)?.name;
      if (to !== undefined) this.#releases.push({ kind, name, from, to, source: packageName(each.dependency) });
      return raised;
    });
    snapshots.reportInUserFiles({ diagnostics: diags.items, sources: undefined });
    return mergeVersionEdits(parts);
  }

  #applyEdits({ edits, listed }: RaisedEdits): void {
    if (edits.length === 0) return;
    const isEditedAgain = listed.some(({ file, line, from }) =>
      this.#listed.some((earlier) => earlier.file === file && earlier.line === line && earlier.to === from),
    );
    const draft = isEditedAgain ? undefined : this.#draft.edit(edits);
    if (draft === undefined) {
      const detail =
        "Two calls or roots share the place where their version is written, but need different ones. Name the version to take, as in NAME=2.0.0.";
      this.#diags.add({ severity: "error", summary: "Invalid upgrade", detail });
      return;
    }
    this.#draft = draft;
    this.#listed.push(...listed);
  }

  #versionFiles(): readonly string[] {
    const files = this.#environments.flatMap(({ current, wanted }) => [
      ...this.#options.changedFiles.filter((file) => current.reads(file)),
      ...wanted
        .flatMap(({ dependency }) => (dependency.kind === "provider" ? [] : dependency.constraints))
        .map(({ range }) => current.root.originalOf(range)?.range.filename ?? range.filename),
    ]);
    return [...new Set([...this.#draft.files.keys(), ...files])];
  }

  #isOutdated({ after, draft }: RaisedEnvironment): boolean {
    return this.#draft.filesChangedSince(draft).some((file) => after.reads(file));
  }

  /**
   * Load the root again with the current draft. A failed download is an error of the command, not of the new release.
   */
  async #reopen(environment: RaisedEnvironment): Promise<void> {
    const { snapshots } = this.#options;
    const snapshot = await snapshots.open(environment.target.root, this.#draft.files);
    environment.draft = this.#draft;
    if (snapshot instanceof UpgradeSnapshot) environment.after = snapshot;
    else if (snapshot.missing !== undefined) environment.missing = snapshot.missing;
    else snapshots.reportInUserFiles(snapshot);
  }

  async #raiseProviders(environment: RaisedEnvironment): Promise<void> {
    const { snapshots, finder } = this.#options;
    if (!this.#hasStopped && this.#isOutdated(environment)) await this.#reopen(environment);
    const { after, current, modules, wanted } = environment;
    environment.providers = nothingRaised;
    snapshots.report(after.modules.fetchProblems, after);
    if (this.#hasStopped || modules.repairs.length > 0 || environment.missing) return;
    checkVersionsChanged(modules, current, after, this.#diags);
    if (after.project.loadErrors.length > 0) return;
    const diags = new DiagnosticList();
    const raised = await raiseProviders(wanted, { snapshot: after, draft: this.#draft, finder }, diags);
    snapshots.report(diags.items, after);
    environment.providers = raised;
    if (raised.repairs.length > 0) return;
    environment.selections = raised.selections.filter(
      ({ provider, version }) => current.project.lockFile.get(formatProvider(provider))?.version !== version,
    );
    this.#applyEdits(raised);
  }

  async #installProviders(environment: RaisedEnvironment): Promise<void> {
    const { modules, providers, selections, current } = environment;
    const needsRepairs = modules.repairs.length > 0 || providers?.repairs.length !== 0;
    if (this.#hasStopped || needsRepairs || environment.missing || environment.after.project.loadErrors.length > 0)
      return;
    // Install the new providers in a second snapshot, so that the current one keeps the old ones for the baseline plan.
    if (environment.after === current && selections.length > 0) await this.#reopen(environment);
    const diags = new DiagnosticList();
    environment.locks = await environment.after.installProviders(selections, diags);
    this.#options.snapshots.report(diags.items, environment.after);
  }
}

function selectsNamedProvider({ wanted, selections }: RaisedEnvironment): boolean {
  const named = wanted.flatMap(({ dependency: { fetchedFrom } }) =>
    fetchedFrom.kind === "provider" ? formatProvider(fetchedFrom.provider) : [],
  );
  return selections.some(({ provider }) => named.includes(formatProvider(provider)));
}

/**
 * Report an error if an edit did not change the effective version, as when the version is computed from another value.
 */
function checkVersionsChanged(
  { listed }: RaisedEdits,
  current: UpgradeSnapshot,
  after: UpgradeSnapshot,
  diags: DiagnosticList,
): void {
  const before = dependenciesOfSnapshot(current);
  const now = dependenciesOfSnapshot(after);
  for (const { name, to } of listed) {
    const old = before.find((each) => each.name === name)?.constraints[0]?.text;
    const raised = now.find((each) => each.name === name)?.constraints[0]?.text;
    if (raised === undefined || old !== raised) continue;
    const detail = `The version of ${name} is computed. Change it to ${quoted(to)} where it is set, and run the command again.`;
    diags.add({ severity: "error", summary: "Version cannot be edited", detail });
  }
}
