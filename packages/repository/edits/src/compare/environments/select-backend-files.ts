// A backend file that is passed with `-backend-config` selects its environment, unless it is shared.

import type { BackendGroup, GroupedFiles, PlaceOf } from "./group-backend-files.js";

export interface SelectedFiles extends GroupedFiles {
  /** Those of `groups` that are selected. Empty if the passed files select nothing. */
  readonly selected: readonly BackendGroup[];
}

/** Find the groups that the `passed` files select. A passed file that only completes the others becomes a shared one. */
export async function selectBackendFiles(
  grouped: GroupedFiles,
  passed: readonly string[],
  placeOf: PlaceOf,
): Promise<SelectedFiles> {
  const named = grouped.groups.filter(({ files }) => files.some((file) => passed.includes(file)));
  const others = grouped.groups.filter((group) => !named.includes(group));
  const shared = [...grouped.shared];
  const own: BackendGroup[] = [];
  for (const group of named) {
    const base = [...grouped.shared, ...filesOf(named.filter((each) => each !== group))];
    const rivals = grouped.groups.filter((each) => each !== group);
    if (await isAlternativeTo(rivals, group, (files) => placeOf([...base, ...files]))) own.push(group);
    else shared.push(...group.files);
  }
  const areLayers = await completeEachOther(own, (files) => placeOf([...shared, ...files]));
  const selected = areLayers ? [merged(own)] : own;
  const groups = grouped.groups.filter((group) => others.includes(group) || selected.includes(group));
  return { groups: areLayers ? [...groups, ...selected] : groups, shared, selected };
}

/** The options of `init` for a selected group: those that were `passed`, in their order, over the files that were not. */
export function selectedBackendConfig(
  group: BackendGroup,
  { shared, selected }: SelectedFiles,
  passed: readonly string[],
): readonly string[] {
  const ofOthers = filesOf(selected.filter((each) => each !== group));
  const kept = passed.filter((each) => !ofOthers.includes(each));
  const isNew = (file: string): boolean => !passed.includes(file);
  const firstOwn = kept.findIndex((each) => group.files.includes(each));
  return [...shared.filter(isNew), ...kept.toSpliced(firstOwn, 0, ...group.files.filter(isNew))];
}

/** The files of two environments override each other's place, or else differ only in such things as a role. */
async function isAlternativeTo(
  rivals: readonly BackendGroup[],
  { files }: BackendGroup,
  placeOf: PlaceOf,
): Promise<boolean> {
  for (const rival of rivals)
    if ((await placeOf([...files, ...rival.files])) !== (await placeOf([...rival.files, ...files]))) return true;
  const place = await placeOf(files);
  for (const rival of rivals) if (place === undefined || place !== (await placeOf(rival.files))) return false;
  return true;
}

/** Whether the groups name one state together, as a file with a bucket and one with a key do. */
async function completeEachOther(groups: readonly BackendGroup[], placeOf: PlaceOf): Promise<boolean> {
  if (groups.length < 2) return false;
  const together = await placeOf(filesOf(groups));
  for (const { files } of groups) if ((await placeOf(files)) === together) return false;
  return together === (await placeOf(filesOf(groups.toReversed())));
}

function merged(groups: readonly BackendGroup[]): BackendGroup {
  const name = groups.flatMap(({ names }) => names.slice(0, 1)).join("-");
  return { files: filesOf(groups), names: [name, ...groups.flatMap(({ names }) => names)] };
}

function filesOf(groups: readonly BackendGroup[]): readonly string[] {
  return groups.flatMap(({ files }) => files);
}
