import { formatProvider } from "@landform/addrs";
import { DiagnosticList, quoted } from "@landform/diagnostics";
import { formatLockFile, type LockFile, unitSourceKey } from "@landform/installer";
import { Draft } from "../../files/draft.js";
import { ReleaseFinder, withModuleLocks } from "../releases/index.js";
import type { Selection } from "../scratch/install-providers.js";
import type { UpgradeSnapshot } from "../scratch/snapshot.js";
import type { Snapshots } from "../scratch/snapshots.js";
import { dependenciesOfSnapshot, listedOrReport, namedDependencies, type Wanted } from "./named-dependencies.js";
import { raiseModule } from "./raise-module.js";
import { raiseProviders } from "./raise-providers.js";
import { joinRaised, type Raised } from "./raised.js";

/** The files with the new versions. */
export interface RaisedVersions extends Omit<Raised, "edits"> {
  /** The root as its files are now. */
  readonly current: UpgradeSnapshot;
  /** The root with `draft`. It is `current` if that needs no edit. With `locks`, it is ready to plan. */
  readonly after: UpgradeSnapshot;
  readonly draft: Draft;
  /** The full names of what the user has named. */
  readonly names: readonly string[];
  /** Undefined if repairs come first. */
  readonly locks: LockFile | undefined;
  /** The providers that get another release than the lock file has. */
  readonly selections: readonly Selection[];
  /** The files had an older version of something that was named. */
  readonly isRaised: boolean;
}

/** Raise the named modules, then the named providers and those that the new modules need. Undefined after errors. */
export async function raiseVersions(
  args: readonly string[],
  snapshots: Snapshots,
): Promise<RaisedVersions | undefined> {
  const { diags, options } = snapshots;
  const current = await snapshots.open(new Map());
  if (current === undefined) return undefined;
  snapshots.report(current.project.rootErrors, current);
  const wanted = diags.hasErrors ? [] : namedDependencies(args, current, diags);
  if (diags.hasErrors) return undefined;
  const launchDirectory = options.originalDirectory ?? options.root.directory;
  const finder = new ReleaseFinder({ signal: options.signal, launchDirectory });
  const unedited = Draft.empty();
  const modules = await raiseModules(wanted, { snapshot: current, draft: unedited, finder }, diags);
  const withModules = await withEdits({ snapshot: current, draft: unedited }, modules, snapshots);
  if (withModules === undefined) return undefined;
  if (modules.repairs.length === 0) checkRaised(modules, current, withModules.snapshot, diags);

  const isLoaded = modules.repairs.length === 0 && withModules.snapshot.project.loadErrors.length === 0;
  const providers = isLoaded ? await raiseProviders(wanted, { ...withModules, finder }, diags) : undefined;
  const raised = joinRaised([modules, ...(providers ? [providers] : [])]);
  const isReady = providers !== undefined && raised.repairs.length === 0;
  const isOther = ({ provider, version }: Selection): boolean =>
    current.project.lockFile.get(formatProvider(provider))?.version !== version;
  const selections = isReady ? providers.selections.filter(isOther) : [];
  // The current snapshot keeps its providers, for the plan from before.
  const needsOwnSnapshot = withModules.snapshot === current && selections.length > 0;
  const edited = isReady ? await withEdits(withModules, providers, snapshots, needsOwnSnapshot) : withModules;
  if (edited === undefined || diags.hasErrors) return undefined;

  const { snapshot: after } = edited;
  const draft = withChangedModuleLocks(edited);
  const installing = new DiagnosticList();
  const locks = isReady ? await after.installProviders(selections, installing) : undefined;
  snapshots.report(installing.items, after);
  if (diags.hasErrors) return undefined;
  const isNamed = ({ provider }: Selection): boolean =>
    wanted.some(
      ({ dependency: { origin } }) =>
        origin.kind === "provider" && formatProvider(origin.provider) === formatProvider(provider),
    );
  return {
    current,
    after,
    draft: locks ? withLockFile(draft, locks, selections, after) : draft,
    names: wanted.map(({ dependency }) => dependency.name),
    listed: isReady ? raised.listed : modules.listed,
    repairs: raised.repairs,
    locks,
    selections,
    isRaised: modules.edits.length > 0 || selections.some(isNamed),
  };
}

interface Edited {
  readonly snapshot: UpgradeSnapshot;
  /** The files that it has read. */
  readonly draft: Draft;
}

async function raiseModules(
  wanted: readonly Wanted[],
  { snapshot, draft, finder }: Edited & { readonly finder: ReleaseFinder },
  diags: DiagnosticList,
): Promise<Raised> {
  const modules = wanted.filter(({ dependency }) => dependency.kind !== "provider");
  const answers = await Promise.all(modules.map(({ dependency }) => finder.releasesOf(dependency, snapshot.project)));
  return joinRaised(
    modules.flatMap((each, index) => {
      const answer = answers[index];
      // One registry that is down is one error.
      const releases = answer && !diags.hasErrors ? listedOrReport(each.dependency, answer, diags) : undefined;
      return releases ? raiseModule(each, releases, snapshot, draft, diags) : [];
    }),
  );
}

/** Undefined after errors, also of earlier steps. */
async function withEdits(
  earlier: Edited,
  { edits }: Raised,
  snapshots: Snapshots,
  needsOwnSnapshot = false,
): Promise<Edited | undefined> {
  if (snapshots.diags.hasErrors) return undefined;
  const draft = earlier.draft.edit(edits);
  if (draft === undefined) {
    const detail = "Two of the names share the place where their version is written, but get different ones.";
    snapshots.diags.add({ severity: "error", summary: "Invalid upgrade", detail });
    return undefined;
  }
  const snapshot = edits.length === 0 && !needsOwnSnapshot ? earlier.snapshot : await snapshots.open(draft.files);
  if (snapshot !== undefined) snapshots.report(snapshot.modules.fetchProblems, snapshot);
  return snapshot === undefined || snapshots.diags.hasErrors ? undefined : { snapshot, draft };
}

/** A version that is computed may come from another place than the one that has its text. */
function checkRaised(
  { listed }: Raised,
  current: UpgradeSnapshot,
  after: UpgradeSnapshot,
  diags: DiagnosticList,
): void {
  const [before, now] = [current, after].map(dependenciesOfSnapshot);
  for (const { name, to } of listed) {
    const [old, raised] = [before, now].map((all) => all?.find((each) => each.name === name)?.constraints[0]?.text);
    if (raised === undefined || old !== raised) continue;
    const detail = `The version of ${name} is computed. Change it to ${quoted(to)} where it is set, and run the command again.`;
    diags.add({ severity: "error", summary: "Version cannot be edited", detail });
  }
}

/** Without a module lock file, or with one that has these releases already, the draft stays as it is. */
function withChangedModuleLocks({ snapshot: { modules, root, project }, draft }: Edited): Draft {
  const source = root.sourceLock ? [[unitSourceKey, root.sourceLock] as const] : [];
  const locks = modules.locks && new Map([...modules.locks, ...source]);
  return withModuleLocks(draft, project.lockDirectory ?? root.usualDirectory, locks);
}

/** The file stays as it is, or absent, unless a provider is added or gets another release. */
function withLockFile(
  draft: Draft,
  locks: LockFile,
  selections: readonly Selection[],
  { root, project }: UpgradeSnapshot,
): Draft {
  const { lockFile: file } = root;
  if (file === undefined) return draft;
  const hasNew = draft.original(file) !== undefined && [...locks.keys()].some((name) => !project.lockFile.has(name));
  return selections.length > 0 || hasNew ? draft.replace(file, formatLockFile(locks, project.dialect.name)) : draft;
}
