// Keeps a block from pinning what changes in ordinary use, and from stating what follows from its other arguments.

import type { FoundObject } from "../objects/found-object.js";
import { matchesAtPaths, textValuesAtPath } from "../objects/value-paths.js";
import { type Changing, resourceTypeFacts } from "../type-facts.js";
import { type BlockChoices, type Body, type Item, itemsAtAllDepths } from "./items.js";

/** The arguments to leave out if the plan allows that: a group's members, and what follows from another argument. */
export function derivedMembers({ type, data }: FoundObject): readonly string[] {
  const { followsFrom = {}, changing = [] } = resourceTypeFacts(type);
  return [
    ...Object.entries(followsFrom).flatMap(([name, path]) => (textValuesAtPath(data, path).length > 0 ? name : [])),
    ...changing.flatMap(({ paths, isUnwritten }) => (isUnwritten ? paths : [])),
  ];
}

/** What the block must ignore because something else changes it, with the paths as `ignore_changes` takes them. */
export function changingMembers(
  { type, data }: FoundObject,
  body: Body,
  { omitted }: BlockChoices,
): readonly Changing[] {
  return (resourceTypeFacts(type).changing ?? []).flatMap((fact) => {
    if (!matchesAtPaths(data, fact.where)) return [];
    // An omitted argument is reset by an apply unless it is computed, as when a service has been scaled up from 0.
    const isPinned = (item: Item): boolean => !omitted.has(item) || (item.kind === "argument" && !item.computed);
    const items = itemsAtAllDepths(body, omitted).filter(
      (item) => fact.paths.includes(item.names.join(".")) && (fact.isUnwritten || isPinned(item)),
    );
    const paths = [...new Set(items.map(({ names }) => names.join("[0].")))];
    return paths.length > 0 ? { ...fact, paths } : [];
  });
}
