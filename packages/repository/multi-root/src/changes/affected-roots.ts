import { findPossibleOutputUsers } from "@landform/repository/picture";
import { RemoteModules } from "@landform/repository/states";
import { RootLoader } from "../link/root-loader.js";
import type { RootSet, RootsRun } from "../root.js";
import type { ChangedRoots } from "./changed-roots.js";

export interface AffectedRoots extends ChangedRoots {
  /** The other roots that may be dependents too, because some of their modules cannot be searched. */
  readonly unlinked?: readonly string[];
}

export interface DependentSearch {
  /** Whether the roots in doubt count, and so do their dependents. */
  readonly followsDoubt: boolean;
  /** Download the modules that are not installed, to see whether they read a state. The sources of units always are. */
  readonly fetchesAllModules: boolean;
}

/** Add to `changed` every root that depends on a changed one, directly or not, wherever it is in the checkout. */
export async function withDependentRoots(
  set: RootSet,
  changed: ChangedRoots,
  { followsDoubt, fetchesAllModules }: DependentSearch,
  { signal, rootParallelism }: RootsRun,
): Promise<AffectedRoots> {
  const reasons = new Map(changed.reasons);
  const doubts = new Map(changed.doubts);
  const certain = new Set(changed.names);
  if (certain.size + doubts.size === 0) return changed;
  const remote = set.isOffline && !fetchesAllModules ? undefined : new RemoteModules(signal, set.downloads);
  try {
    const loader = await RootLoader.open(set, { purpose: "graph", remote, fetchesAllModules, rootParallelism });
    const { picture } = loader;
    const isComplete = (): boolean => [...set.roots.keys()].every((name) => certain.has(name));
    const dependentsOf = async (name: string): Promise<readonly string[]> =>
      (await picture.dependentsOf(name)).flatMap((each) => (each.waits && !certain.has(each.name) ? each.name : []));
    for (const name of isComplete() ? [] : certain)
      for (const dependent of await dependentsOf(name)) {
        certain.add(dependent);
        reasons.set(dependent, `of a dependency on ${name}`);
        doubts.delete(dependent);
      }
    if (isComplete()) return { ...changed, names: [...certain], reasons, doubts };

    const reached = new Set([...certain, ...(followsDoubt ? doubts.keys() : [])]);
    const addDoubt = (name: string, reason: string): void => {
      if (!reached.has(name) && !doubts.has(name)) doubts.set(name, reason);
      if (followsDoubt) reached.add(name);
    };
    for (const name of reached) {
      for (const dependent of certain.has(name) ? [] : await dependentsOf(name))
        addDoubt(dependent, `it depends on ${name}`);
      for (const user of await findPossibleOutputUsers(picture, name))
        addDoubt(user.name, `it could read an output of ${name}: ${user.doubt}`);
    }
    const unlinked = (await picture.withUnknownUpstream()).filter(
      (name) => !reached.has(name) && loader.isMember(name),
    );
    return { ...changed, names: [...certain], reasons, doubts, unlinked };
  } finally {
    await remote?.close();
  }
}
