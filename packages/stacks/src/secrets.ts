import type { Value } from "@landform/cty";
import type { Diagnostic } from "@landform/diagnostics";
import { createSecretMasker, maskDiagnostic, stateSecrets, textsIn } from "@landform/plan";
import { maskEvent } from "@landform/project";
import type { State } from "@landform/state";
import type { Outputs } from "./load-root.js";
import type { RootsRun } from "./root.js";

/** The texts in the sensitive outputs of other roots. */
export type Secrets = ReadonlySet<string>;

export function secretsOf(outputs: Outputs): readonly string[] {
  return [...outputs.values()].flatMap(({ value, sensitive }) => (sensitive ? textsIn(value) : []));
}

export function redactDiagnostics(diagnostics: readonly Diagnostic[], secrets: Secrets): readonly Diagnostic[] {
  if (secrets.size === 0 || diagnostics.length === 0) return diagnostics;
  const masker = createSecretMasker(secrets);
  return diagnostics.map((each) => maskDiagnostic(each, masker));
}

/** A root's `own` secrets, if one of them has been copied to an output. Otherwise no other root can come across them. */
export function passedOn(own: readonly string[], outputs: readonly Value[]): readonly string[] {
  return own.length > 0 && outputs.flatMap(textsIn).some(createSecretMasker(own).hasSecret) ? own : [];
}

/** A run whose diagnostics and events do not show these secrets. */
export function redactingRun(run: RootsRun, secrets: Secrets): RootsRun {
  if (secrets.size === 0) return run;
  const masker = createSecretMasker(secrets);
  return {
    ...run,
    report: (root, diagnostics, sources) => run.report(root, redactDiagnostics(diagnostics, secrets), sources),
    onEvent: (root, event) => run.onEvent?.(root, maskEvent(event, masker)),
  };
}

/** The secrets of a state that its ordinary outputs may repeat. */
export function copiedSecrets(state: State): readonly string[] {
  const ordinary = [...state.outputs.values()].flatMap(({ value, sensitive }) => (sensitive ? [] : [value]));
  return ordinary.length === 0 ? [] : passedOn(stateSecrets(state), ordinary);
}
