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

/** Whether a key of `TYPE.NAME` or `module.NAME` is hidden, whatever secrets it holds. Undefined stands for none. */
export type KeyBlocks = ((block: string, key: string) => boolean) | undefined;

/** Hide these keys too, in any block. */
export function withKeys(blocks: KeyBlocks, keys: readonly string[]): KeyBlocks {
  const hidden = new Set(keys);
  return (block, key) => hidden.has(key) || blocks?.(block, key) === true;
}

/** Gives the text to show for an instance key of `block`. */
export type KeyMask = (key: string, block?: string) => string;

/** The addresses that `config` declares stay whole, but not their keys. */
export function redactDiagnostics(
  diagnostics: readonly Diagnostic[],
  secrets: Secrets,
  config: ModuleNode | undefined,
  blocks?: KeyBlocks,
): readonly Diagnostic[] {
  if ((secrets.size === 0 && !blocks) || diagnostics.length === 0) return diagnostics;
  const masker = createSecretMasker(secrets, config && knownAddresses(config));
  const maskKey = createKeyMask([...secrets], blocks);
  return diagnostics.map((each) => ({
    ...maskDiagnostic(each, masker),
    ...(each.address && { address: maskKeys(each.address, maskKey) }),
  }));
}

/** A string key in an address, with its brackets. */
export const quotedKey = /\["(?:[^"\\\n]|\\.)*"\]/g;

const keyAfterBlock = new RegExp(String.raw`((?<![\p{L}\d_-])[\p{L}\d_-]+\.[\p{L}\d_-]+)?(${quotedKey.source})`, "gu");
const isPlaceholder = /^\(sensitive value \d+\)$/;

/** A shorter text is part of a secret by chance. */
const minPartLength = 8;

/** Whether a text is a long part of one of the secrets, in any case. */
export function isPartOf(secrets: Iterable<string>): (text: string) => boolean {
  const lowered = [...secrets].join("\0").toLowerCase();
  return (text) => text.length >= minPartLength && lowered.includes(text.toLowerCase());
}

/** Replaces an instance key that holds a secret, or a part of one. The placeholders are numbered to keep keys distinct. */
export function createKeyMask(secrets: readonly string[], blocks?: KeyBlocks): KeyMask {
  const [{ hasSecret }, isPart] = [createSecretMasker(secrets), isPartOf(secrets)];
  const placeholders = new Map<string, string>();
  return (key, block = "") => {
    if (!placeholders.has(key) && !isPlaceholder.test(key) && (blocks?.(block, key) || hasSecret(key) || isPart(key)))
      placeholders.set(key, `(sensitive value ${placeholders.size + 1})`);
    return placeholders.get(key) ?? key;
  };
}

/** Apply `maskKey` to the addresses in a text. `maskMessage` keeps those whole. */
export function maskKeys(text: string, maskKey: KeyMask): string {
  return text.replace(
    keyAfterBlock,
    (_, block: string | undefined, key: string) => `${block ?? ""}["${maskKey(key.slice(2, -2), block)}"]`,
  );
}

function withMaskedKeys(event: EngineEvent, maskKey: KeyMask): EngineEvent {
  if (!("address" in event)) return event;
  const mask = <Step extends { readonly key: InstanceKey }>(step: Step, block: string): Step =>
    typeof step.key === "string" ? { ...step, key: maskKey(step.key, block) } : step;
  const { resource, module: calls } = event.address;
  const module = calls.map((call) => mask(call, `module.${call.name}`));
  return { ...event, address: { ...mask(event.address, `${resource.type}.${resource.name}`), module } };
}

/** A root's `own` secrets, if one of them has been copied to an output. Otherwise no other root can come across them. */
export function passedOn(own: readonly string[], outputs: readonly Value[]): readonly string[] {
  if (own.length === 0) return [];
  const masker = createSecretMasker(own);
  return outputs.some((output) => showsSecret(output, masker)) ? own : [];
}

/** A run whose diagnostics and events do not show these secrets. */
export function redactingRun(
  run: RootsRun,
  secrets: Secrets,
  config: ModuleNode | undefined,
  blocks?: KeyBlocks,
): RootsRun {
  if (secrets.size === 0 && !blocks) return run;
  const [masker, maskKey] = [createSecretMasker(secrets), createKeyMask([...secrets], blocks)];
  return {
    ...run,
    report: (root, diagnostics, sources) =>
      run.report(root, redactDiagnostics(diagnostics, secrets, config, blocks), sources),
    onEvent: (root, event) => run.onEvent?.(root, withMaskedKeys(maskEvent(event, masker), maskKey)),
  };
}

/** The secrets of a state that its ordinary outputs may repeat. */
export function copiedSecrets(state: State): readonly string[] {
  const ordinary = [...state.outputs.values()].flatMap(({ value, sensitive }) => (sensitive ? [] : [value]));
  return ordinary.length === 0 ? [] : passedOn(stateSecrets(state), ordinary);
}
