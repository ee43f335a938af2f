// Finds the prose in a resource block that still states a value which an edit has changed. It is never rewritten: a new
// description would be a change of the object, and nobody has made that change.

import { contentOf } from "@landform/analysis";
import type { ResourceConfig } from "@landform/config";
import { isSameValue, type OutsideChange } from "@landform/plan";
import type { StaleComment } from "./result.js";
import type { OwnCode } from "./trace/own-code.js";
import { decodedJson, primitiveText, valueAtPath } from "./values/parts.js";
import { patchesBetween } from "./values/patch.js";

const commentLine = /^\s*(?:#|\/\/)/;
const descriptionInJson = /^\s*"description"\s*:/i;
const interpolation = /\$\{[^}]*\}/g;

/**
 * The comment lines and descriptions of `block` that name an old value of `change`. If that value is a number, every
 * description with a number counts, since "1 minute" may describe a period of 60.
 */
export function staleDescriptions(
  block: ResourceConfig,
  change: OutsideChange,
  code: OwnCode,
): readonly StaleComment[] {
  const { filename, start } = block.body.range;
  const ownership = code.ownership(filename);
  if (!("file" in ownership)) return [];
  const { file } = ownership;
  const oldValues = replacedTexts(change);
  const namesOldValue = (text: string): boolean =>
    oldValues.some((old) => spacePaddedWords(text).includes(spacePaddedWords(old)));
  const mayConvertUnits = (text: string): boolean => oldValues.some(isNumber) && wordsOf(text).some(isNumber);
  const inLines = code
    .textAt(block.body.range)
    .split("\n")
    .flatMap((text, index) => {
      const isDescription = descriptionInJson.test(text);
      const isStale = (isDescription || commentLine.test(text)) && namesOldValue(text);
      return isStale ? { file, line: start.line + index, ...(isDescription && { isDescription }) } : [];
    });
  const [changed] = change.path;
  const inDescriptions = contentOf(block.body)
    .attributes.filter(({ name, expression }) => name.endsWith("description") && expression.range.filename === filename)
    // A description that has itself changed outside gets its new text from the edit.
    .filter(({ name }) => changed?.kind !== "attribute" || changed.name !== name)
    .filter(({ expression }) => {
      const text = code.textAt(expression.range).replace(interpolation, "");
      return expression.kind !== "call" && (namesOldValue(text) || mayConvertUnits(text));
    })
    .map(({ expression }) => ({ file, line: expression.range.start.line, isDescription: true }));
  return [...inLines, ...inDescriptions].sort((a, b) => a.line - b.line);
}

/** The strings and numbers that the change replaces or removes, also inside a JSON document. */
function replacedTexts({ planned, wanted }: OutsideChange): readonly string[] {
  const from = decodedJson(planned) ?? planned;
  return patchesBetween(from, decodedJson(wanted) ?? wanted, isSameValue).flatMap(({ path }) => {
    const old = valueAtPath(from, path);
    const text = primitiveText(old) ?? "";
    return old?.type.kind === "bool" || wordsOf(text).length === 0 ? [] : text;
  });
}

/** A number is a word of its own in "90%" and "5-minute", but not in "5xx" or "p99". */
function wordsOf(text: string): readonly string[] {
  return text.match(/\w+(?:\.\d+)*/g) ?? [];
}

/** Join a text's words with a space around each, so that `includes` matches only whole words. */
function spacePaddedWords(text: string): string {
  return ` ${wordsOf(text).join(" ")} `;
}

function isNumber(text: string): boolean {
  return /^\d+(?:\.\d+)?$/.test(text);
}
