// A side is the old or the new half of a diff tree: a tree in which everything is deleted, or everything is created.
import { memoize } from "@landform/diagnostics";
import { formatJson, type Json } from "@landform/json-output";
import type { DiffNode, NestedBlockDiff } from "../diff/diff-node.js";

/** What `node` deletes or creates if it is taken apart. A value that is hidden stays hidden on both sides. */
export function sideOf(node: DiffNode, action: "delete" | "create"): DiffNode | undefined {
  if (node.action === action) return node;
  if (node.action === "create" || node.action === "delete") return undefined;
  const isOld = action === "delete";
  switch (node.kind) {
    case "primitive":
      return isOld ? { ...node, action, after: null } : { ...node, action, before: null };
    case "unknown":
      return isOld ? node.before : { kind: "unknown", action, forcesReplacement: node.forcesReplacement };
    case "typeChange":
      return isOld ? node.before : node.after;
    case "sensitive":
    case "sensitiveBlock":
      return { ...node, action, inner: sideOf(node.inner, action) ?? node.inner };
    default: {
      const parts = [...partsOf(node)].flatMap(([key, part]) => {
        const side = sideOf(part, action);
        return side ? [[key, side] as const] : [];
      });
      return { ...withParts(node, new Map(parts)), action };
    }
  }
}

/** The parts of a container by name or index. The nested blocks of one type are one part: a list, a set or a map. */
export function partsOf(node: DiffNode): ReadonlyMap<string, DiffNode> {
  switch (node.kind) {
    case "list":
    case "set":
      return byIndex(node.elements);
    case "map":
      return node.elements;
    case "object":
      return node.attributes;
    case "block":
      return node.blocks.size === 0 ? node.attributes : withNestedBlocks(node);
    default:
      return noParts;
  }
}

const noParts: ReadonlyMap<string, DiffNode> = new Map();

const byIndex = memoize(
  (elements: readonly DiffNode[]) => new Map(elements.map((element, index) => [String(index), element])),
);

const withNestedBlocks = memoize(
  ({ attributes, blocks }: Extract<DiffNode, { readonly kind: "block" }>) =>
    new Map([...attributes, ...Array.from(blocks, ([type, each]) => [type, asCollection(each)] as const)]),
);

/** The inverse of `partsOf`. */
export function withParts(node: DiffNode, parts: ReadonlyMap<string, DiffNode>): DiffNode {
  switch (node.kind) {
    case "list":
    case "set":
      return { ...node, elements: [...parts.values()] };
    case "map":
      return { ...node, elements: parts };
    case "object":
      return { ...node, attributes: parts };
    case "block": {
      if (node.blocks.size === 0) return { ...node, attributes: parts };
      const blocks = [...parts].filter(([name]) => node.blocks.has(name));
      return {
        ...node,
        attributes: new Map([...parts].filter(([name]) => !node.blocks.has(name))),
        blocks: new Map(blocks.map(([type, part]) => [type, asBlocks(part)])),
      };
    }
    default:
      return node;
  }
}

export function mapParts(node: DiffNode, change: (part: DiffNode, key: string) => DiffNode): DiffNode {
  const parts = new Map<string, DiffNode>();
  for (const [key, part] of partsOf(node)) parts.set(key, change(part, key));
  return withParts(node, parts);
}

export function changedParts(node: DiffNode): readonly (readonly [key: string, part: DiffNode])[] {
  return [...partsOf(node)].filter(([, { action }]) => action !== "no-op");
}

export function isSequence({ kind }: DiffNode): boolean {
  return kind === "list" || kind === "set";
}

/** Whether a value takes several lines in a diff. */
export function isBulky(node: DiffNode): boolean {
  if (node.kind === "unknown") return node.before !== undefined && isBulky(node.before);
  const text = primitiveOf(node);
  return typeof text === "string" ? /^[[{]|\n/.test(text) : partsOf(node).size > 0;
}

function asCollection(blocks: readonly NestedBlockDiff[]): DiffNode {
  const elements = blocks.map(({ diff }) => diff);
  const base = { action: actionOfParts(elements), forcesReplacement: false };
  if (blocks[0]?.key !== undefined)
    return { ...base, kind: "map", aligned: false, elements: new Map(blocks.map(({ key = "", diff }) => [key, diff])) };
  return blocks.some(({ isInSet }) => isInSet)
    ? { ...base, kind: "set", nested: true, elements }
    : { ...base, kind: "list", context: false, elements };
}

function asBlocks(collection: DiffNode): readonly NestedBlockDiff[] {
  return Array.from(partsOf(collection), ([key, diff]) =>
    collection.kind === "map" ? { key, diff } : { diff, isInSet: collection.kind === "set" },
  );
}

export function actionOfParts(parts: Iterable<DiffNode>): DiffNode["action"] {
  return [...parts].some(({ action }) => action !== "no-op") ? "update" : "no-op";
}

export function isHidden(node: DiffNode): node is Extract<DiffNode, { readonly inner: DiffNode }> {
  return node.kind === "sensitive" || node.kind === "sensitiveBlock";
}

/** The value of a primitive on its one side, or its new value. */
export function primitiveOf(node: DiffNode | undefined): Json | undefined {
  return node?.kind === "primitive" ? (node.after ?? node.before) : undefined;
}

/** Providers built on the legacy SDK turn these into null and back, in every element of a set that changes. */
export function isBlank(side: DiffNode): boolean {
  if (side.kind === "primitive") return (primitiveOf(side) ?? "") === "";
  return (side.kind === "list" || side.kind === "set" || side.kind === "map") && partsOf(side).size === 0;
}

/** What the legacy SDK stores for a number or a bool that is not set. */
export function isZero(side: DiffNode): boolean {
  return primitiveOf(side) === false || primitiveOf(side) === 0;
}

/** A text for each value of a side that is not blank, with its path but no indexes. Hidden values all look alike. */
export const traitsOf = memoize((side: DiffNode): readonly string[] => {
  if (isBlank(side)) return [];
  if (side.kind === "primitive") return [`=${formatJson(primitiveOf(side) ?? null)}`];
  if (partsOf(side).size === 0) return [`=${side.kind}`];
  return [...partsOf(side)].flatMap(([key, part]) =>
    isSequence(side) ? traitsOf(part) : traitsOf(part).map((trait) => `.${key}${trait}`),
  );
});

const namingKeys = ["name", "Name", "Sid", "sid", "key", "Key"];

/** The name by which people know an element, unless it is hidden. */
export function nameOf(element: DiffNode): string | undefined {
  if (element.kind === "primitive") return undefined;
  const parts = partsOf(element);
  const metadata = parts.get("metadata");
  const names = namingKeys.map((key) => primitiveOf(parts.get(key)));
  return (
    names.find((name): name is string => typeof name === "string" && name !== "") ?? (metadata && nameOf(metadata))
  );
}

export function isKubernetesSecret(node: DiffNode): boolean {
  return primitiveOf(partsOf(node).get("kind")) === "Secret";
}
