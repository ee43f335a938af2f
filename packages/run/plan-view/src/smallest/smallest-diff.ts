import { memoize } from "@landform/diagnostics";
import { type Json, jsonEqual } from "@landform/json-output";
import { commonSubsequence } from "../diff/common-subsequence.js";
import { diffLines } from "../diff/diff-lines.js";
import type { DiffNode, TextDiff } from "../diff/diff-node.js";
import { diffJson } from "../diff/diff-value.js";
import { decodeBase64, decodeJson, decodeYaml, longestDecoded } from "./decode-text.js";
import { matchElements } from "./match-elements.js";
import { isProse, movesBetweenHeadings } from "./prose.js";
import { screenDecoded } from "./screen-decoded.js";
import {
  actionOfParts,
  isBlank,
  isBulky,
  isHidden,
  isKubernetesSecret,
  isZero,
  mapParts,
  partsOf,
  primitiveOf,
  sideOf,
  withParts,
} from "./sides.js";

/**
 * The diff that reviews show in place of Terraform's: elements are paired by name or likeness, and texts are compared by
 * what they encode. It starts from the diff tree, so whatever that hides stays hidden.
 */
export const smallestDiff = memoize((diff: DiffNode): DiffNode => {
  const mayReveal = (text: string): boolean => !hiddenTexts(diff).some((secret) => text.includes(secret));
  return refine(diff, { ignoresBlanks: false, mayReveal });
});

interface Comparing {
  /** Inside an element of a set or a block that has shifted, a blank value equals an absent one. */
  readonly ignoresBlanks: boolean;
  /** Whether a text that base64 encodes may be shown. */
  readonly mayReveal: (text: string) => boolean;
}

function refine(node: DiffNode, outer: Comparing): DiffNode {
  if (node.action !== "update") return node;
  const comparing = within(node, outer);
  if (node.kind === "primitive") return withTextDiff(node, comparing);
  if (node.kind !== "list" && node.kind !== "set") return mapParts(node, (part) => refine(part, comparing));
  return withElements(node, refineElements(node, comparing));
}

type Sequence = Extract<DiffNode, { readonly kind: "list" | "set" }>;

/** The unchanged neighbours of a change are shown only if each takes one line. */
function withElements(node: Sequence, elements: readonly DiffNode[]): DiffNode {
  return node.kind === "list" && elements.some(isBulky) ? { ...node, elements, context: false } : { ...node, elements };
}

function refineElements(node: Sequence, comparing: Comparing): readonly DiffNode[] {
  const changed = node.elements.filter(({ action }) => action !== "no-op");
  if (changed.length === 1 || changed.some(({ kind }) => kind === "unknown"))
    return node.elements.map((each) => refine(each, comparing));
  const isSet = node.kind === "set";
  const sides = (action: "delete" | "create") =>
    (isSet ? changed : node.elements).flatMap((each) => sideOf(each, action) ?? []);
  const compared = compareElements(sides("delete"), sides("create"), isSet, comparing);
  const kept = isSet ? node.elements.filter(({ action }) => action === "no-op") : [];
  // If nothing but blanks differs, that is the change.
  return actionOfParts(compared) === "no-op" ? node.elements : [...compared, ...kept];
}

/** The data of a Kubernetes secret is base64 without a mark. */
function within(node: DiffNode, outer: Comparing): Comparing {
  return isKubernetesSecret(node) ? { ...outer, mayReveal: () => false } : outer;
}

/** Join an old and a new side into one diff. */
function compare(old: DiffNode, next: DiffNode, comparing: Comparing): DiffNode {
  const forcesReplacement = old.forcesReplacement || next.forcesReplacement;
  const joined = compareShapes(old, next, comparing);
  return { ...joined, forcesReplacement: forcesReplacement && joined.action !== "no-op" };
}

function compareShapes(old: DiffNode, next: DiffNode, comparing: Comparing): DiffNode {
  const hidden = [next, old].find(isHidden);
  if (hidden) {
    const inner = compare(isHidden(old) ? old.inner : old, isHidden(next) ? next.inner : next, comparing);
    const [wasSensitive, isSensitive] = [isHidden(old) && old.wasSensitive, isHidden(next) && next.isSensitive];
    return {
      ...hidden,
      inner,
      wasSensitive,
      isSensitive,
      action: wasSensitive === isSensitive ? inner.action : "update",
    };
  }
  if (next.kind === "unknown") return { ...next, action: "update", before: old };
  if (old.kind === "primitive" && next.kind === "primitive") {
    const action = jsonEqual(old.before, next.after) ? "no-op" : "update";
    return withTextDiff({ ...next, action, before: old.before, isString: old.isString || next.isString }, comparing);
  }
  if ((old.kind === "list" || old.kind === "set") && (next.kind === "list" || next.kind === "set")) {
    const elements = compareElements(old.elements, next.elements, next.kind === "set", comparing);
    return { ...withElements(next, elements), action: actionOfParts(elements) };
  }
  if (old.kind === next.kind) return compareMembers(old, next, within(old, within(next, comparing)));
  // Nested blocks of which there are none look like a list, also if they have keys.
  if (old.kind === "map" && isBlank(next)) return old;
  if (next.kind === "map" && isBlank(old)) return next;
  return { kind: "typeChange", action: "update", forcesReplacement: false, before: old, after: next };
}

function compareMembers(old: DiffNode, next: DiffNode, comparing: Comparing): DiffNode {
  const parts = new Map<string, DiffNode>();
  const ignoresBlanks = comparing.ignoresBlanks && next.kind !== "map";
  for (const [key, part] of new Map([...partsOf(old), ...partsOf(next)])) {
    const [before, after] = [partsOf(old).get(key), partsOf(next).get(key)];
    if (ignoresBlanks && isBlank(part) && isBlank(before ?? part)) continue;
    if (ignoresBlanks && next.kind === "block" && after === undefined && isZero(part)) continue;
    parts.set(key, before && after ? compare(before, after, comparing) : part);
  }
  const shape =
    old.kind === "block" && next.kind === "block"
      ? { ...next, blocks: new Map([...old.blocks, ...next.blocks]) }
      : next;
  return { ...withParts(shape, parts), action: actionOfParts(parts.values()) };
}

/** The result has the order of `after`, with each removed element where it was. */
function compareElements(
  before: readonly DiffNode[],
  after: readonly DiffNode[],
  isSet: boolean,
  outer: Comparing,
): readonly DiffNode[] {
  const comparing = isSet ? { ...outer, ignoresBlanks: true } : outer;
  const matches = matchElements(before, after, !isSet);
  const order = after.flatMap((_, to) => matches.get(to) ?? []);
  const kept = new Set(order);
  const inPlace = new Set<Json>(
    isSet
      ? order
      : commonSubsequence(
          order.toSorted((a, b) => a - b),
          order,
        ),
  );
  let passed = 0;
  const removedUpTo = (end: number): readonly DiffNode[] => {
    const start = passed;
    passed = Math.max(passed, end);
    return before.slice(start, passed).filter((_, at) => !kept.has(start + at));
  };
  const elements = after.flatMap((next, to): readonly DiffNode[] => {
    const from = matches.get(to) ?? -1;
    const old = before[from];
    if (old === undefined) return [withoutBlanks(next)];
    const hasShifted = from !== to && next.kind === "block";
    const element = compare(old, next, hasShifted ? { ...comparing, ignoresBlanks: true } : comparing);
    return inPlace.has(from) ? [...removedUpTo(from), element] : [{ ...element, action: "update", movedFrom: from }];
  });
  return [...elements, ...removedUpTo(before.length)];
}

/** An inserted block inherits blank values from the block that had its index. */
function withoutBlanks(side: DiffNode): DiffNode {
  const hasSchema = side.kind === "block" || (side.kind === "object" && side.nested);
  if (!hasSchema) return side;
  return { ...side, attributes: new Map([...side.attributes].filter(([, part]) => primitiveOf(part) !== null)) };
}

function withTextDiff(node: Extract<DiffNode, { readonly kind: "primitive" }>, comparing: Comparing): DiffNode {
  const { before, after } = node;
  if (typeof before !== "string" || typeof after !== "string" || before === after) return node;
  const text = compareTexts(before, after, { ...comparing, ignoresBlanks: false });
  return text ? { ...node, text } : node;
}

/** A first line such as `#cloud-config` is a comment to YAML, but not to the program that reads it. */
const directive = /^#+ ?(?:cloud-|template:|include).*/;

function compareTexts(before: string, after: string, comparing: Comparing): TextDiff | undefined {
  const lines = () => diffLines(before.split("\n"), after.split("\n"));
  const both = <T>(decode: (text: string) => T | undefined): readonly [T, T] | undefined => {
    const old = Math.max(before.length, after.length) > longestDecoded ? undefined : decode(before);
    const next = old === undefined ? undefined : decode(after);
    return old === undefined || next === undefined ? undefined : [old, next];
  };
  const asData = (encoding: "JSON" | "YAML", [old, next]: readonly (Json | undefined)[]): TextDiff => {
    if (jsonEqual(old, next))
      return { kind: "lines", encodings: [], lines: lines(), isFormatting: !movesBetweenHeadings(before, after) };
    return { kind: "data", encodings: [encoding], data: refine(diffData(old, next), comparing) };
  };
  const json = both(decodeJson);
  if (json) return asData("JSON", json);
  const yaml = directive.exec(before)?.[0] === directive.exec(after)?.[0] && both(decodeYaml);
  if (yaml && !yaml.flat().every(isProse))
    return asData("YAML", yaml.every(({ length }) => length === 1) ? yaml.map(([only]) => only) : yaml);
  const plain = both(decodeBase64);
  const inner = plain?.every(comparing.mayReveal) && compareTexts(plain[0], plain[1], comparing);
  if (inner) return { ...screenDecoded(inner), encodings: ["base64", ...inner.encodings] };
  if (!before.includes("\n") && !after.includes("\n")) return undefined;
  return { kind: "lines", encodings: [], lines: lines(), isFormatting: false };
}

export function diffData(before: Json | undefined, after: Json | undefined): DiffNode {
  const view = { before, after, unknown: false, beforeSensitive: false, afterSensitive: false, replacePaths: [] };
  return diffJson(view, { sequences: "positional", writeOnlyFollow: "object", blanks: "asText" });
}

/** The strings that a diff hides. A provider may have encoded a copy of one in another attribute. */
const hiddenTexts = memoize((diff: DiffNode): readonly string[] => textsIn(diff, false));

function textsIn(node: DiffNode, isSecret: boolean): readonly string[] {
  if (isHidden(node)) return textsIn(node.inner, true);
  if (node.kind !== "primitive") return [...partsOf(node).values()].flatMap((part) => textsIn(part, isSecret));
  return [node.before, node.after].flatMap((side) => (isSecret && typeof side === "string" && side) || []);
}
