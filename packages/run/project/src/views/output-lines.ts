import { givenSecret, secretPaths } from "@landform/plan";
import type { State } from "@landform/state";
import { concealOutputs } from "../shown-state/conceal-outputs.js";
import { formatValue } from "./format-value.js";

type Outputs = State["outputs"];

/** `name = value` lines. Sensitive and concealed outputs are hidden. */
export function outputLines(outputs: Outputs, { showSensitive }: { readonly showSensitive: boolean }): string {
  return [...outputs]
    .sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0))
    .map(([name, { value, sensitive, concealed }]) => {
      const isHidden = !showSensitive && (sensitive || concealed === true);
      return `${name} = ${isHidden ? "<sensitive>" : formatValue(value)}\n`;
    })
    .join("");
}

/** Conceal the outputs that contain one of the caller's `secrets`. */
export function concealSecretOutputs(outputs: Outputs, secrets: readonly string[]): Outputs {
  if (secrets.length === 0) return outputs;
  const pathsIn = secretPaths(secrets);
  return concealOutputs(outputs, (_, { value }) => (pathsIn(value).length > 0 ? givenSecret : undefined));
}

/** The labels of the outputs that are hidden although they are not sensitive. */
export function secretLabelsInOutputs(outputs: Outputs): readonly string[] {
  return [...outputs.values()].flatMap(({ sensitive, secretLabels = [] }) => (sensitive ? [] : secretLabels));
}
