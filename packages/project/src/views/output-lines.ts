import { createSecretMasker, showsSecret, textOf } from "@landform/plan";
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
  options: OutputLinesOptions,
  secrets: readonly string[] = [],
): string {
  const isHidden = hiddenOutputs(outputs, options, secrets);
  return [...outputs]
    .sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0))
    .map(([name, output]) => `${name} = ${isHidden(output) ? "<sensitive>" : formatValue(output.value)}\n`)
    .join("");
}

/** A test for those of `outputs` that are sensitive or contain a secret. */
export function hiddenOutputs(
  outputs: ReadonlyMap<string, OutputState>,
  { showSensitive, showCopies = false }: OutputLinesOptions,
  secrets: readonly string[],
): (output: OutputState) => boolean {
  const isMarked = ({ sensitive, concealed }: OutputState): boolean => sensitive || concealed === true;
  const own = [...outputs.values()].filter(isMarked).map(({ value }) => textOf(value));
  const masker = createSecretMasker(showCopies ? [] : [...own, ...secrets]);
  return (output) => !showSensitive && (isMarked(output) || showsSecret(output.value, masker));
}
