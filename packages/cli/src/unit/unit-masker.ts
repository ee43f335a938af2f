import { stripVTControlCharacters } from "node:util";
import { createSecretMasker, isPlainWord, sensitiveTexts } from "@landform/plan";
import type { ProjectPlan } from "@landform/project";
import { createKeyMask, maskKeys, type OpenUnit } from "@landform/stacks";

/** Keeps the secrets of other units out of what a command in one unit prints. */
export interface UnitMasker {
  readonly mask: (text: string) => string;
  /** Print a masked text. Only the plan tells which stored keys and ids are secret, so some progress lines wait for it. */
  readonly out: (text: string) => void;
  readonly shownPlan: (plan: ProjectPlan) => ProjectPlan;
  /** Print the lines that still wait, without any key. */
  readonly flush: () => void;
}

const refreshLine = /^(.+?)(?: \(deposed object \w+\))?: Refreshing state\.\.\./;

export function createUnitMasker(unit: OpenUnit, print: (text: string) => void): UnitMasker {
  let { maskMessage } = createSecretMasker(unit.secrets);
  const planKeys = new Set<string>();
  const maskKey = createKeyMask(
    unit.secrets,
    (block, key) => planKeys.has(key) || unit.keyBlocks?.(block, key) === true,
  );
  const mask = (text: string): string => maskKeys(maskMessage(text), maskKey);
  const held: string[] = [];
  const flush = (): void => {
    const maskAll = createKeyMask([], () => true);
    for (const line of held.splice(0)) print(maskKeys(maskMessage(line), maskAll));
  };
  return {
    mask,
    flush,
    out(text) {
      const [, address] = text.includes("Refreshing") ? (refreshLine.exec(stripVTControlCharacters(text)) ?? []) : [];
      if (address !== undefined && unit.awaitsPlan(address)) held.push(text);
      else print(mask(text));
    },
    shownPlan(plan) {
      const { shown, keys } = unit.hide(plan);
      for (const key of keys) planKeys.add(key);
      // A page or a comment escapes the quotes around a key, so only its text gives it away.
      ({ maskMessage } = createSecretMasker([...unit.secrets, ...keys.filter((key) => !isPlainWord(key))]));
      if (plan.errored) flush();
      const ids = createSecretMasker(held.length === 0 ? [] : sensitiveTexts(shown, () => undefined, []));
      for (const line of held.splice(0)) print(mask(ids.maskMessage(line)));
      return shown;
    },
  };
}
