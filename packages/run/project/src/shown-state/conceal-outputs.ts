import type { OutputState, State } from "@landform/state";

/** Conceal each visible output for which `labelOf` names a secret. */
export function concealOutputs(
  outputs: State["outputs"],
  labelOf: (name: string, output: OutputState) => string | undefined,
): State["outputs"] {
  return new Map(
    Array.from(outputs, ([name, output]) => {
      const secretLabel = output.sensitive || output.concealed ? undefined : labelOf(name, output);
      return [name, secretLabel === undefined ? output : { ...output, concealed: true, secretLabels: [secretLabel] }];
    }),
  );
}
