import { type Value, walkValue } from "@landform/cty";
import { createSecretMasker, textOf, textsIn } from "@landform/plan";
import type { OutputState } from "@landform/state";
import { formatValue } from "./format-value.js";

export interface OutputLinesOptions {
  readonly showSensitive: boolean;
  /** Show the outputs that only contain the text of a secret. */
  readonly showCopies?: boolean;
}

/**
 * `name = value` lines. Sensitive outputs are hidden, and so are those that contain one of `secrets` or a sensitive output
 * that is a string or a number.
 */
export function outputLines(
  outputs: ReadonlyMap<string, OutputState>,
  { showSensitive, showCopies = false }: OutputLinesOptions,
  secrets: readonly string[] = [],
): string {
  const isMarked = ({ sensitive, concealed }: OutputState): boolean => sensitive || concealed === true;
  const own = [...outputs.values()].filter(isMarked).map(({ value }) => textOf(value));
  const { hasSecret, isSecretKey } = createSecretMasker(showCopies ? [] : [...own, ...secrets]);
  const isHidden = (output: OutputState): boolean =>
    !showSensitive &&
    (isMarked(output) || textsIn(output.value).some(hasSecret) || keysIn(output.value).some(isSecretKey));
  return [...outputs]
    .sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0))
    .map(([name, output]) => `${name} = ${isHidden(output) ? "<sensitive>" : formatValue(output.value)}\n`)
    .join("");
}

function keysIn(value: Value): readonly string[] {
  const keys: string[] = [];
  walkValue(value, (_, part) => {
    if (part.kind === "known" && part.raw instanceof Map) for (const key of part.raw.keys()) keys.push(key);
    return true;
  });
  return keys;
}
