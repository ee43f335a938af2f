import type { StateLocation } from "@landform/backends";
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

/** A warning if one of the `chosen` roots and another agree in all known parts of their states, and either is only partly known. */
export async function sharedStateWarnings(
  picture: Picture,
  chosen: ReadonlySet<string>,
): Promise<readonly Diagnostic[]> {
  const unlocated = chosen.size > 0 && picture.roots.size > 1 ? await picture.withUnknownState() : [];
  if (unlocated.length === 0 || picture.scanner === undefined) return [];
  const { agreesInKnownParts, partialStateOf } = await import("../states/partial-state.js");
  const partial = new Map<string, StateLocation>();
  for (const root of unlocated.flatMap((name) => picture.roots.get(name) ?? [])) {
    const state = isInUse(root) ? await partialStateOf(root, picture.scanner) : undefined;
    if (state !== undefined) partial.set(root.name, state);
  }
  const lists = new Set<string>();
  for (const name of chosen) {
    const own = (await picture.load(name))?.location ?? partial.get(name);
    if (own === undefined) continue;
    const partlyKnown = [...partial].filter(([, state]) => agreesInKnownParts(state, own)).map(([other]) => other);
    const known = partial.has(name) ? await picture.ownersWhere((state) => agreesInKnownParts(own, state)) : [];
    // A chosen root with a known state finds this one in its own turn.
    const unchosen = known.filter((other) => !chosen.has(other) && isInUse(picture.roots.get(other)));
    const names = new Set([name, ...partlyKnown, ...unchosen]);
    if (names.size > 1) lists.add(abbreviatedNameList([...names].sort()));
  }
  return [...lists].map((list) => ({
    severity: "warning",
    summary: "Two roots may share one state",
    detail: `${list} agree in all known parts of their backend settings. If the rest is equal too, they would destroy each other's objects. Give each its own key, or write out the settings that differ.`,
  }));
}

function isInUse(root: RootSource | undefined): boolean {
  return !root?.unit?.isExcluded && !root?.former;
}
