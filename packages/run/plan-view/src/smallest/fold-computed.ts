// Shortens what a provider computes, so that it does not bury what the user wrote.
import type { BlockSchema } from "@landform/schema";
import type { DiffNode } from "../diff/diff-node.js";
import { foldCopy, isCopyOf } from "./fold-copy.js";
import { actionOfParts, changedParts, isBulky, mapParts, partsOf, withParts } from "./sides.js";

/** A read-only attribute that becomes unknown loses its bulky old value, and a copy loses the changes that it repeats. */
export function foldComputed(block: DiffNode, schema: BlockSchema | undefined): DiffNode {
  if (schema === undefined || block.kind !== "block" || block.action === "no-op") return block;
  const written = changedParts(block).filter(([name]) => schema.attributes.get(name)?.computed !== true);
  return mapParts(block, (part, name) => {
    const [attribute, nested] = [schema.attributes.get(name), schema.blockTypes.get(name)];
    if (part.action === "no-op") return part;
    if (nested) return foldNested(part, nested.block);
    if (attribute?.computed !== true) return part;
    const { action, forcesReplacement } = part;
    const original = written.find(([, other]) => isCopyOf(part, other));
    const isDerived = attribute.optional !== true || (original !== undefined && part.kind === "unknown");
    if (isDerived && onlyBecomesUnknown(part) && isBulky(part))
      return { kind: "unknown", action, forcesReplacement, isComputed: true };
    return original && partsOf(part).size > 0 ? foldCopy(part, ...original) : { isComputed: true, ...part };
  });
}

function foldNested(blocks: DiffNode, schema: BlockSchema): DiffNode {
  const hasInsertion = blocks.kind === "list" && blocks.elements.some(({ action }) => action === "create");
  return mapParts(blocks, (block) => {
    if (block.kind === "unknown") return { ...block, isComputed: true };
    const folded = foldComputed(block, schema);
    return hasInsertion && block.kind === "block" && block.action === "update" ? withoutLostDefaults(folded) : folded;
  });
}

/** The legacy SDK keeps computed values by index, so a block that is pushed to a new index seems to lose them. */
function withoutLostDefaults(block: DiffNode): DiffNode {
  const isLost = ({ isComputed, action, forcesReplacement }: DiffNode) =>
    isComputed && action === "delete" && !forcesReplacement;
  const parts = new Map([...partsOf(block)].filter(([, part]) => !isLost(part)));
  return {
    ...withParts(block, parts),
    action: block.movedFrom === undefined ? actionOfParts(parts.values()) : "update",
  };
}

function onlyBecomesUnknown(node: DiffNode): boolean {
  const changed = changedParts(node);
  return node.kind === "unknown" || (changed.length > 0 && changed.every(([, part]) => onlyBecomesUnknown(part)));
}
