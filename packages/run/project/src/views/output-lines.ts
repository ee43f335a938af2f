import { givenSecret, secretPaths } from "@landform/plan";
import type { OutputState, State } from "@landform/state";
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

/** Conceal each visible output for which `labelOf` names a secret. */
export function concealOutputs(
  outputs: Outputs,
  labelOf: (name: string, output: OutputState) => string | undefined,
): Outputs {
  return new Map(
    Array.from(outputs, ([name, output]) => {
      const secretLabel = output.sensitive || output.concealed ? undefined : labelOf(name, output);
      return [name, secretLabel === undefined ? output : { ...output, concealed: true, secretLabels: [secretLabel] }];
    }),
  );
}

/** The labels of the outputs that are hidden although they are not sensitive. */
export function secretLabelsInOutputs(outputs: Outputs): readonly string[] {
  return [...outputs.values()].flatMap(({ sensitive, secretLabels = [] }) => (sensitive ? [] : secretLabels));
}
