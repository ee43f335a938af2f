// A copy is a computed attribute that repeats an argument, as a manifest's `object` and `tags_all` do.
import { addToGroup } from "@landform/diagnostics";
import { formatJson, type Json } from "@landform/json-output";
import type { DiffNode } from "../diff/diff-node.js";
import { changedParts, isBlank, isSequence, partsOf, sideOf, traitsOf, withParts } from "./sides.js";

/** Whether `copy` has all keys of `original`, and at least half of its values. */
export function isCopyOf(copy: DiffNode, original: DiffNode): boolean {
  const value = (copy.kind === "unknown" && copy.before) || copy;
  const keys = [...partsOf(original).keys()];
  if (isSequence(original) || keys.length === 0 || !keys.every((key) => partsOf(value).has(key))) return false;
  const side = original.action === "create" ? "create" : "delete";
  const [own = [], copied] = [original, value].map((node) => traitsOf(sideOf(node, side) ?? node));
  const found = new Set(copied);
  return 2 * own.filter((trait) => found.has(trait)).length >= own.length;
}

/** Reduce `copy` to the known changes that the argument `name` lacks, such as those that undo an outside change. */
export function foldCopy(copy: DiffNode, name: string, original: DiffNode): DiffNode {
  const changes = new Map<string, DiffNode[]>();
  const collect = (node: DiffNode, path: string): void => {
    addToGroup(changes, path, node);
    for (const [key, part] of changedParts(node)) collect(part, path + stepTo(node, key, part));
  };
  collect(original, "");
  const rest = withoutRepeats(copy, "", changes);
  return { ...(changedParts(rest).length > 0 ? rest : emptied(copy)), copyOf: name, isComputed: true };
}

/** The two attributes can pair their elements differently, so a path has an element's action in place of its index. */
function stepTo(parent: DiffNode, key: string, part: DiffNode): string {
  return `\0${isSequence(parent) ? part.action : key}`;
}

type ChangesByPath = ReadonlyMap<string, readonly DiffNode[]>;

function withoutRepeats(node: DiffNode, path: string, changes: ChangesByPath): DiffNode {
  const parts = new Map<string, DiffNode>();
  for (const [key, part] of partsOf(node)) {
    const rest = part.action === "no-op" ? part : ownChange(part, path + stepTo(node, key, part), changes);
    if (rest) parts.set(key, rest);
    // The elements that remain keep their indexes.
    else if (isSequence(node) && part.action !== "delete")
      parts.set(key, { kind: "unknown", action: "no-op", forcesReplacement: false });
  }
  const rest = withParts(node, parts);
  return rest.kind === "list" ? { ...rest, context: false } : rest;
}

function ownChange(node: DiffNode, path: string, changes: ChangesByPath): DiffNode | undefined {
  const others = changes.get(path) ?? [];
  if (node.kind === "unknown" || (node.action !== "update" && isBlank(node))) return undefined;
  if (node.kind === "primitive") return others.some((other) => repeats(node, other)) ? undefined : node;
  if (node.action !== "update" || partsOf(node).size === 0)
    return others.length > 0 || hasNoValue(node) ? undefined : node;
  const rest = withoutRepeats(node, path, changes);
  const movesAlone = node.movedFrom !== undefined && others.length === 0;
  return movesAlone || changedParts(rest).length > 0 ? rest : undefined;
}

/** A provider fills in its whole schema, with unknown and null values. */
function hasNoValue(node: DiffNode): boolean {
  const sides = node.kind === "typeChange" ? [node.before, node.after] : [node];
  return sides.flatMap(traitsOf).every((trait) => trait.endsWith("=unknown"));
}

function repeats(node: Extract<DiffNode, { readonly kind: "primitive" }>, other: DiffNode): boolean {
  if (other.kind !== "primitive") return true;
  // A provider converts between numbers and strings.
  const text = (value: Json): string => (typeof value === "string" ? value : formatJson(value));
  return text(node.after) === text(other.after) && (other.before === null || text(node.before) === text(other.before));
}

function emptied(node: DiffNode): DiffNode {
  return withParts(node, new Map());
}
