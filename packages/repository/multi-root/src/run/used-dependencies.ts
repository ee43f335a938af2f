// A destroy keeps a root that only `withDependencies` has added, while a root that stays has objects and depends on it.
import { addToGroup, hasErrors, memoize } from "@landform/diagnostics";
import { Picture, type RootSource, sketchRoot } from "@landform/repository/picture";
import { abbreviatedNameList, pathOf, sampleSuffix, stagePrefixesOf } from "@landform/repository/roots";
import { RemoteModules } from "@landform/repository/states";
import { readOutputs } from "../link/load-root.js";
import type { StoredOutputs } from "../loaded-root.js";
import type { Root, RootsRun } from "../root.js";
import { dependentsOfRoots } from "../select/related-roots.js";
import type { SelectedRoots } from "../select/select-roots.js";
import { stagesLike } from "../stages/list-stages.js";

/** Remove from a destroy's selection the added dependencies that other roots still use, and report them. */
export async function withoutUsedDependencies(set: SelectedRoots, run: RootsRun): Promise<SelectedRoots> {
  const added = set.selected.filter((name) => set.addedDependencies.includes(name));
  if (added.length === 0) return set;
  const samples = await sampleStages(set);
  const reasonOf = memoize((root: RootSource): Promise<string | undefined> => {
    const sample = samples.get(root.name);
    return sample ? reasonOfStages(sample, set) : reasonOfRoot(root, set.allRoots.get(root.name)?.unit?.readStored);
  });
  const selected = new Set(set.selected);
  const kept = new Map<string, string[]>();
  for (const [name, dependents] of await dependentsOfEach(added, set, [...samples.values()], run)) {
    const staying = dependents.flatMap((each) =>
      selected.has(each) ? [] : (samples.get(each) ?? set.picture.roots.get(each) ?? []),
    );
    const reason = await firstReason(staying, reasonOf);
    if (reason !== undefined) addToGroup(kept, reason, name);
  }
  if (kept.size === 0) return set;
  const lines = [...kept].map(([reason, names]) => `${abbreviatedNameList(names)}: ${reason}.`);
  const detail = `These roots are not destroyed, because -root did not name them, and roots that are not selected depend on them:\n\n  ${lines.join("\n  ")}\n\nTo destroy one anyway, name it with -root.`;
  run.report(undefined, [{ severity: "warning", summary: "Dependencies in use are not destroyed", detail }]);
  const names = new Set([...kept.values()].flat());
  return { ...set, selected: set.selected.filter((name) => !names.has(name)) };
}

/** The direct and indirect dependents of each root. The set's picture lacks the stages, and modules that are not installed. */
async function dependentsOfEach(
  names: readonly string[],
  { picture }: SelectedRoots,
  samples: readonly Root[],
  { signal, rootParallelism: parallelism }: RootsRun,
): Promise<ReadonlyMap<string, readonly string[]>> {
  const remote = new RemoteModules(signal);
  try {
    const wider = new Picture([...picture.roots.values(), ...samples], {
      scanner: picture.scanner,
      remote,
      parallelism,
    });
    const dependents = new Map<string, readonly string[]>();
    for (const name of names) {
      const known = await dependentsOfRoots(picture, [name], { withIgnoring: true });
      dependents.set(name, [...known, ...(await dependentsOfRoots(wider, [name, ...known], { withIgnoring: true }))]);
    }
    return dependents;
  } finally {
    await remote.close();
  }
}

/** A stage with a made-up name for each pattern of each directory. It has the dependencies of the real ones. */
async function sampleStages(set: SelectedRoots): Promise<ReadonlyMap<string, Root>> {
  const samples = new Map<string, Root>();
  const present = [...set.allRoots.values()].filter(({ former }) => former === undefined);
  for (const [directory, roots] of Map.groupBy(present, pathOf))
    for (const prefix of stagePrefixesOf(roots)) {
      const sample = await openStage(`${directory}@${prefix}${sampleSuffix}`, set);
      if (sample) samples.set(sample.name, sample);
    }
  return samples;
}

async function openStage(name: string, { past }: SelectedRoots): Promise<Root | undefined> {
  return (await past?.openCopy(past.naming.base, name))?.value.roots.get(name);
}

/** Why the stages like `sample` keep their dependencies. Those of the set are left out, as it knows their own links. */
async function reasonOfStages(sample: Root, set: SelectedRoots): Promise<string | undefined> {
  const { value: stages, diagnostics } = await stagesLike(sample, [...set.allRoots.values()]);
  if (hasErrors(diagnostics)) return `the stages ${sample.name.slice(0, -sampleSuffix.length)}* cannot be listed`;
  const others = stages.flatMap(({ name }) => (set.allRoots.has(name) ? [] : name));
  return firstReason(others, async (name) => {
    const stage = await openStage(name, set);
    return stage ? reasonOfRoot(stage) : unreadable(name);
  });
}

/** Why a root keeps its dependencies. Undefined if its state is known to have no objects. */
async function reasonOfRoot(
  root: RootSource,
  read: () => Promise<StoredOutputs | undefined> = () => readWithoutInit(root),
): Promise<string | undefined> {
  const stored = await read();
  if (stored?.value === undefined) return unreadable(root.name);
  return stored.mayHaveObjects ? `${root.name} has objects` : undefined;
}

/** A unit outside the set must start no program, so its state is found only if `remote_state` is enough for that. */
async function readWithoutInit(root: RootSource): Promise<StoredOutputs | undefined> {
  const { project, hasBackend } = (await sketchRoot(root)) ?? {};
  if (project === undefined) return undefined;
  const hasSettings = project.root.module.backend !== undefined && project.backendAccess.override !== undefined;
  const isKnown = root.unit ? hasSettings && (await root.unit.draft()).remoteState?.whole !== undefined : hasBackend;
  return isKnown ? readOutputs({ name: root.name, project }, { report() {} }) : undefined;
}

function unreadable(name: string): string {
  return `the state of ${name} cannot be read`;
}

/** One reason is enough, so no further state is read after it. */
async function firstReason<User>(
  users: readonly User[],
  reasonOf: (user: User) => Promise<string | undefined>,
): Promise<string | undefined> {
  for (const user of users) {
    const reason = await reasonOf(user);
    if (reason !== undefined) return reason;
  }
  return undefined;
}
