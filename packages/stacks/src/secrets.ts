import type { InstanceKey } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import type { Value } from "@landform/cty";
import type { Diagnostic } from "@landform/diagnostics";
import type { EngineEvent } from "@landform/engine";
import { createSecretMasker, maskDiagnostic, showsSecret, stateSecrets, textsIn } from "@landform/plan";
import { knownAddresses, maskEvent } from "@landform/project";
import type { State } from "@landform/state";
import type { Outputs } from "./load-root.js";
import type { RootsRun } from "./root.js";

/** The texts in the sensitive outputs of other roots. */
export type Secrets = ReadonlySet<string>;

export function secretsOf(outputs: Outputs): readonly string[] {
  return [...outputs.values()].flatMap(({ value, sensitive }) => (sensitive ? textsIn(value) : []));
}

/** The addresses that `config` declares stay whole, but not their keys. */
export function redactDiagnostics(
  diagnostics: readonly Diagnostic[],
  secrets: Secrets,
  config: ModuleNode | undefined,
): readonly Diagnostic[] {
  if (secrets.size === 0 || diagnostics.length === 0) return diagnostics;
  const [masker, maskKey] = [
    createSecretMasker(secrets, config && knownAddresses(config)),
    createKeyMask([...secrets]),
  ];
  return diagnostics.map((each) => ({
    ...maskDiagnostic(each, masker),
    ...(each.address && { address: maskKeys(each.address, maskKey) }),
  }));
}

/** A string key in an address, with its brackets. */
export const quotedKey = /\["(?:[^"\\\n]|\\.)*"\]/g;

/** A shorter text is part of a secret by chance. */
const minPartLength = 8;

/** Whether a text is a long part of one of the secrets, in any case. */
export function isPartOf(secrets: Iterable<string>): (text: string) => boolean {
  const lowered = [...secrets].join("\0").toLowerCase();
  return (text) => text.length >= minPartLength && lowered.includes(text.toLowerCase());
}

/** Replaces an instance key that holds a secret, or a part of one. The placeholders are numbered to keep keys distinct. */
export function createKeyMask(secrets: readonly string[]): (key: string) => string {
  const [{ hasSecret }, isPart] = [createSecretMasker(secrets), isPartOf(secrets)];
  const placeholders = new Map<string, string>();
  return (key) => {
    if (!placeholders.has(key) && (hasSecret(key) || isPart(key)))
      placeholders.set(key, `(sensitive value ${placeholders.size + 1})`);
    return placeholders.get(key) ?? key;
  };
}

/** Apply `maskKey` to the addresses in a text. `maskMessage` keeps those whole. */
export function maskKeys(text: string, maskKey: (key: string) => string): string {
  return text.replace(quotedKey, (key) => `["${maskKey(key.slice(2, -2))}"]`);
}

function withMaskedKeys(event: EngineEvent, maskKey: (key: string) => string): EngineEvent {
  if (!("address" in event)) return event;
  const mask = <Step extends { readonly key: InstanceKey }>(step: Step): Step =>
    typeof step.key === "string" ? { ...step, key: maskKey(step.key) } : step;
  return { ...event, address: { ...mask(event.address), module: event.address.module.map(mask) } };
}

/** A root's `own` secrets, if one of them has been copied to an output. Otherwise no other root can come across them. */
export function passedOn(own: readonly string[], outputs: readonly Value[]): readonly string[] {
  if (own.length === 0) return [];
  const masker = createSecretMasker(own);
  return outputs.some((output) => showsSecret(output, masker)) ? own : [];
}

/** A run whose diagnostics and events do not show these secrets. */
export function redactingRun(run: RootsRun, secrets: Secrets, config: ModuleNode | undefined): RootsRun {
  if (secrets.size === 0) return run;
  const [masker, maskKey] = [createSecretMasker(secrets), createKeyMask([...secrets])];
  return {
    ...run,
    report: (root, diagnostics, sources) => run.report(root, redactDiagnostics(diagnostics, secrets, config), sources),
    onEvent: (root, event) => run.onEvent?.(root, withMaskedKeys(maskEvent(event, masker), maskKey)),
  };
}

/** The secrets of a state that its ordinary outputs may repeat. */
export function copiedSecrets(state: State): readonly string[] {
  const ordinary = [...state.outputs.values()].flatMap(({ value, sensitive }) => (sensitive ? [] : [value]));
  return ordinary.length === 0 ? [] : passedOn(stateSecrets(state), ordinary);
}
