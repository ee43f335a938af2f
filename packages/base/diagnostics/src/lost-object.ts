import type { Diagnostic, LostObject } from "./diagnostic.js";
import { escapeLine } from "./escape-controls.js";
import { wrapParagraphs } from "./wrap.js";

/** Make `error` say that the object at `address` may exist. */
export function withLostObject(error: Diagnostic, address: string): Diagnostic {
  return { ...error, note: adviceFor(address), extra: { kind: "lostObject", object: { address } } };
}

/** Record the root of the object that `diagnostic` advises on, if there is one. */
export function withRootOfLostObject(diagnostic: Diagnostic, root: string): Diagnostic {
  const object = lostObjectOf(diagnostic);
  return object ? { ...diagnostic, extra: { kind: "lostObject", object: { ...object, root } } } : diagnostic;
}

/** The objects that the notes of `diagnostics` advise on. */
export function lostObjectsOf(diagnostics: readonly Diagnostic[]): readonly LostObject[] {
  return diagnostics.flatMap((diagnostic) => lostObjectOf(diagnostic) ?? []);
}

/** Remove the advice on a lost object, for a caller that lists the object itself. Other advice stays. */
export function withoutLostAdvice(diagnostic: Diagnostic): Diagnostic {
  const object = lostObjectOf(diagnostic);
  if (object === undefined) return diagnostic;
  const { note = "", ...rest } = diagnostic;
  const otherAdvice = note.replace(adviceFor(object.address), "").trim();
  return { ...rest, ...(otherAdvice !== "" && { note: otherAdvice }), extra: { kind: "lostObject" } };
}

/**
 * Give the advice on lost objects once. A single object keeps it in its error. For several, `list` is a paragraph to
 * print after the diagnostics, as `renderLostObjects` makes it.
 */
export function gatherLostObjects(
  diagnostics: readonly Diagnostic[],
  width: number,
): { readonly diagnostics: readonly Diagnostic[]; readonly list: string } {
  const objects = lostObjectsOf(diagnostics);
  if (objects.length < 2) return { diagnostics, list: "" };
  return { diagnostics: diagnostics.map(withoutLostAdvice), list: renderLostObjects(objects, width) };
}

/** `describeLostObjects` after an empty line, wrapped unless `width` is 0. Empty without objects. */
export function renderLostObjects(objects: readonly LostObject[], width: number): string {
  return objects.length === 0 ? "" : `\n${wrapParagraphs(describeLostObjects(objects), Math.max(0, width - 1))}\n`;
}

/** Name at least one object, and say what to do. */
export function describeLostObjects(objects: readonly LostObject[]): string {
  const [first, ...others] = objects;
  if (first !== undefined && others.length === 0)
    return escapeLine(`${first.root === undefined ? "" : `In ${first.root}: `}${adviceFor(first.address)}`);
  const lines = objects
    .map(({ address, root }) => `  - ${escapeLine(root === undefined ? address : `[${root}] ${address}`)}`)
    .sort(new Intl.Collator("en", { numeric: true }).compare);
  return `These objects may have been created, but are not in the state:\n${lines.join("\n")}\n\nLook for them before you apply again, and import them or delete them by hand.`;
}

function lostObjectOf({ extra }: Diagnostic): LostObject | undefined {
  return extra?.kind === "lostObject" ? extra.object : undefined;
}

function adviceFor(address: string): string {
  return `A new object for ${address} may have been created, but is not in the state. Look for it before you apply again, and import it or delete it by hand.`;
}
