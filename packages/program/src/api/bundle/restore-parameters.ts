// esbuild numbers a parameter that hides another name. Dependency injection reads the names from the function's text.
import type * as t from "@babel/types";
import { childrenOf } from "@landform/typescript";
import { type Edit, edited, nameOf, type Syntax, spanOf } from "./syntax.js";

/** The compiled text with the parameters' names as in `original`, wherever that hides nothing that the function uses. */
export function restoreParameters(compiled: Syntax, original: string): string {
  const words = new Set(original.split(/[^\w$]+/));
  const edits: Edit[] = [];
  for (const node of compiled.parents.keys()) {
    if (!("params" in node)) continue;
    for (const name of node.params.flatMap(boundBy)) {
      const base = words.has(name) ? undefined : baseOf(name, words);
      if (base === undefined) continue;
      const variables = variablesIn(node);
      // Names from further out have lower numbers.
      const isOuter = (other: string): boolean =>
        other.startsWith(base) && Number(other.slice(base.length)) < Number(name.slice(base.length));
      if (variables.map(nameOf).some(isOuter)) continue;
      for (const each of variables) if (each.name === name) edits.push(renaming(each, base, compiled));
    }
  }
  return edited(compiled.text, edits);
}

/** The names that a pattern or declaration declares. */
export function boundBy(node: t.Node | null | undefined): readonly string[] {
  if (!node || node.type === "Identifier") return node ? [node.name] : [];
  if ("id" in node) return boundBy(node.id);
  if (node.type === "ObjectProperty") return boundBy(node.value);
  return node.type === "AssignmentPattern" ? boundBy(node.left) : childrenOf(node).flatMap(boundBy);
}

function baseOf(name: string, words: ReadonlySet<string>): string | undefined {
  if (!/\d$/.test(name)) return undefined;
  const shorter = name.slice(0, -1);
  return words.has(shorter) ? shorter : baseOf(shorter, words);
}

/** Without the names of members, and a function's own name. */
function variablesIn(node: t.Node, depth = 0): readonly t.Identifier[] {
  if (node.type === "Identifier") return [node];
  const { computed, key, property, value, id } = Object(node);
  const isName = (each: t.Node): boolean =>
    (!computed && each !== value && (each === key || each === property)) || (depth === 0 && each === id);
  return childrenOf(node).flatMap((each) => (isName(each) ? [] : variablesIn(each, depth + 1)));
}

/** `{ a: a2 }` becomes `{ a }` again. */
function renaming(node: t.Identifier, text: string, { parents }: Syntax): Edit {
  const parent = parents.get(node);
  const holder = parent?.type === "AssignmentPattern" && parent.left === node ? parents.get(parent) : parent;
  const isShort = holder?.type === "ObjectProperty" && !holder.computed && nameOf(holder.key) === text;
  return { ...spanOf(node), ...(isShort && { start: holder.start ?? 0 }), text };
}
