import { formatAbsResource, formatConfigResource } from "@landform/addrs";
import {
  attributeStep,
  dynamic,
  dynamicNull,
  formatPath,
  isWhollyKnown,
  type Path,
  tupleValue,
  type Value,
  valueToJson,
} from "@landform/cty";
import type { ApplyVertex, DestroyVertex } from "../../graph/vertex.js";
import { valueAt } from "../../resource/value-at.js";
import { argumentsAt, blocksIn, type ChangedBlocks } from "../common/changed-blocks.js";
import { isChangedIn, namesOf, unmarked } from "../common/object-names.js";
import { possibleNames, scopeOf } from "./name-and-scope.js";

/** A step that may free a name: a destruction, or an update that may rename its object. */
export type Leaving = ApplyVertex | DestroyVertex;

/**
 * A group of steps in which the `nameReusers` take a name that the `leaving` objects free, and so must wait for them.
 * All are of one resource type.
 */
export interface Succession {
  readonly leaving: readonly Leaving[];
  readonly nameReusers: readonly ApplyVertex[];
}

/**
 * Pair the steps that free a name with the steps that take the same name in the same scope, such as the same database.
 */
export function successionsByName(
  leaving: readonly Leaving[],
  nameReusers: readonly ApplyVertex[],
  blocks: ChangedBlocks,
): readonly Succession[] {
  const givenUp = leaving.flatMap((step) => {
    const { before, after } = step.change.change;
    return possibleNames(before, blocks.schemaOf(step.change))
      .filter((name) => step.kind === "destroy" || isChangedIn(after, name))
      .map(({ path }) => ({ step, path }));
  });
  return groupByPaths(givenUp, ({ path }) => [path]).flatMap(({ paths, members }) =>
    matchAt(paths, { leaving: members.map(({ step }) => step), nameReusers: changedAt(paths, nameReusers) }).flatMap(
      (namesakes) => [...splitByScope(namesakes, paths, blocks), ...shiftsIn(namesakes)],
    ),
  );
}

/**
 * Guess further pairs of a destroyed object and one that may reuse its name, for a plan that may follow an earlier
 * round of `apply -rounds`. Here any argument that forces a replacement in the same resource type counts as a name.
 */
export function likelySuccessions(
  leaving: readonly Leaving[],
  nameReusers: readonly ApplyVertex[],
  blocks: ChangedBlocks,
): readonly Succession[] {
  const destroyed = leaving.filter(({ kind }) => kind === "destroy");
  const forcing = ({ change }: Leaving): readonly Path[] =>
    argumentsAt(change.requiredReplace).map((name) => [attributeStep(name)]);
  const byForcing = groupByPaths(destroyed, forcing).flatMap(({ paths }) =>
    matchAt(paths, { leaving: destroyed, nameReusers: changedAt(paths, nameReusers) }),
  );
  const names = ({ change }: Leaving): readonly Path[] =>
    namesOf(change.change.before, blocks.schemaOf(change)).map(({ path }) => path);
  const deleted = destroyed.filter(({ change }) => change.change.action === "delete");
  const created = nameReusers.filter(({ change }) => change.change.action === "create");
  // A new object whose name is still unknown may reuse the name of any deleted object.
  const nameless = groupByPaths(deleted, names).map(({ paths, members }) => ({
    leaving: members,
    nameReusers: created.filter(({ change }) => keyAt(paths, change.change.after) === undefined),
  }));
  return [...byForcing, ...nameless];
}

/**
 * Keep only the pairs whose names may be in the same scope, such as the same database. An unknown scope may equal the
 * old object's, unless its value comes from an object that the plan creates.
 */
function splitByScope(
  { leaving, nameReusers }: Succession,
  namePaths: readonly Path[],
  blocks: ChangedBlocks,
): readonly Succession[] {
  const scope = ({ change }: Leaving): readonly Path[] =>
    scopeOf(change.change.before, namePaths, blocks.schemaOf(change)).map(({ path }) => path);
  const isSettled = ({ change }: ApplyVertex, path: Path): boolean =>
    valueAt(unmarked(change.change.after), path)?.kind === "known" ||
    blocksIn(blocks.sourcesOf(change, argumentsAt([path]))).some(({ address }) =>
      blocks.changesOf(formatConfigResource(address)).some((source) => source.change.action === "create"),
    );
  return groupByPaths(leaving, scope).flatMap((old) =>
    groupByPaths(nameReusers, (nameReuser) => old.paths.filter((path) => isSettled(nameReuser, path))).flatMap(
      ({ paths, members }) => {
        const succession = { leaving: old.members, nameReusers: members };
        return paths.length === 0 ? [succession] : matchAt(paths, succession);
      },
    ),
  );
}

/**
 * Pair the instances of a `count` list that pass names to each other, as when its items shift by one index. They wait
 * for each other even if their scopes differ.
 */
function shiftsIn({ leaving, nameReusers }: Succession): readonly Succession[] {
  const listOf = ({ change }: Leaving): string => formatAbsResource(change.address);
  const renamed = leaving.filter(({ kind, change }) => kind === "apply" && typeof change.address.key === "number");
  const nameReusersByList = Map.groupBy(nameReusers, listOf);
  return Array.from(Map.groupBy(renamed, listOf), ([list, old]) => ({
    leaving: old,
    nameReusers: nameReusersByList.get(list) ?? [],
  }));
}

/** Pair each leaving object with the objects whose planned values at `paths` equal its current ones. */
function matchAt(paths: readonly Path[], { leaving, nameReusers }: Succession): readonly Succession[] {
  const byKey = Map.groupBy(nameReusers, ({ change }) => keyAt(paths, change.change.after));
  return [...Map.groupBy(leaving, ({ change }) => keyAt(paths, change.change.before))].flatMap(([key, old]) => {
    const matching = key === undefined ? undefined : byKey.get(key);
    return matching === undefined ? [] : [{ leaving: old, nameReusers: matching }];
  });
}

function changedAt(paths: readonly Path[], nameReusers: readonly ApplyVertex[]): readonly ApplyVertex[] {
  return nameReusers.filter(({ change: { change } }) => keyAt(paths, change.after) !== keyAt(paths, change.before));
}

/**
 * The values of `object` at `paths`, as one string for comparison. Undefined if any of them is unknown, or if all are
 * null.
 */
function keyAt(paths: readonly Path[], object: Value): string | undefined {
  const parts = paths.map((path) => valueAt(unmarked(object), path) ?? dynamicNull);
  if (parts.every(({ kind }) => kind === "null") || !parts.every((part) => isWhollyKnown(part))) return undefined;
  const json = valueToJson(tupleValue(parts), dynamic);
  return typeof json === "string" ? json : undefined;
}

interface PathGroup<Step> {
  readonly paths: readonly Path[];
  readonly members: Step[];
}

function groupByPaths<Step>(
  steps: readonly Step[],
  pathsOf: (step: Step) => readonly Path[],
): readonly PathGroup<Step>[] {
  const groups = new Map<string, PathGroup<Step>>();
  for (const step of steps) {
    const paths = pathsOf(step);
    const key = paths.map((path) => formatPath(path)).join();
    const group = groups.get(key) ?? { paths, members: [] };
    groups.set(key, group);
    group.members.push(step);
  }
  return [...groups.values()];
}
