// Sorts the backend files of a root into those of each environment, and those that all environments get.

import { groupByName, nameFiles, sharingWords } from "./file-names.js";

/** Equal for two lists of backend files that lead to the same states. Undefined if their arguments are not complete. */
export type PlaceOf = (files: readonly string[]) => Promise<string | undefined>;

export interface BackendGroup {
  readonly files: readonly string[];
  /** The name of the files, such as `prod-eu`, and then its parts. Empty if they have none. */
  readonly names: readonly string[];
}

export interface GroupedFiles {
  readonly groups: readonly BackendGroup[];
  readonly shared: readonly string[];
}

export async function groupBackendFiles(
  files: readonly string[],
  { directory, top }: { readonly directory: string; readonly top: string },
  placeOf: PlaceOf,
): Promise<GroupedFiles> {
  const named = nameFiles(files, directory, top);
  const unnamed = named.flatMap(({ file, steps }) => (steps.length === 0 ? file : []));
  const groups = [...groupByName(named.filter(({ steps }) => steps.length > 0))].map(([name, group]) => ({
    files: group.map(({ file }) => file),
    names: [name, ...group.flatMap(({ steps }) => steps)],
  }));
  const separate: string[] = [];
  for (const file of unnamed) {
    const others = unnamed.filter((each) => each !== file);
    if (await hasOwnState(file, others, groups, placeOf)) separate.push(file);
  }
  const further = nameFiles(separate, directory, top, sharingWords).map(({ file, steps }) => ({
    files: [file],
    names: steps,
  }));
  return { groups: [...groups, ...further], shared: unnamed.filter((file) => !separate.includes(file)) };
}

/**
 * Whether a file is an environment's although its name says none, as `backend.hcl` can be beside `backend-prod.hcl`.
 * Such a file leads to a state that no other leads to, and has no effect on which states the others lead to.
 */
async function hasOwnState(
  file: string,
  otherUnnamed: readonly string[],
  groups: readonly BackendGroup[],
  placeOf: PlaceOf,
): Promise<boolean> {
  const own = await placeOf([...otherUnnamed, file]);
  if (own === undefined || own === (await placeOf(otherUnnamed))) return false;
  const rivals = groups.length > 0 ? groups.map(({ files }) => [...otherUnnamed, ...files]) : [otherUnnamed];
  for (const rival of rivals) {
    const place = await placeOf(rival);
    if (place === own || place !== (await placeOf([file, ...rival]))) return false;
  }
  return true;
}
