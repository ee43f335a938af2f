import type { Diagnostic } from "@landform/diagnostics";
import { rootsFileName } from "../find/roots-file.js";
import { abbreviatedNameList, rootError } from "../root.js";
import type { RootSource } from "../root-source.js";
import type { Picture } from "./picture.js";

/** An error for each state that one of the `chosen` roots shares with any other. A unit that never runs does not count. */
export async function sharedStateErrors<Root extends RootSource>(
  picture: Picture<Root>,
  chosen: ReadonlySet<string>,
): Promise<readonly Diagnostic[]> {
  const runs = (name: string): boolean => chosen.has(name) || picture.roots.get(name)?.unit?.isExcluded !== true;
  const lists = new Set<string>();
  for (const name of chosen) {
    const names = (await picture.sharingStateWith(name)).filter(runs);
    if (names.length > 1) lists.add(abbreviatedNameList(names));
  }
  return [...lists].map((list) => {
    const detail = `${list} have the same backend settings and workspace, so they would destroy each other's objects. Give each its own state, or exclude all but one in ${rootsFileName}.`;
    return rootError("Two roots share one state", detail);
  });
}
