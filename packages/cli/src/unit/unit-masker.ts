import { stripVTControlCharacters } from "node:util";
import { createSecretMasker, isPlainWord, sensitiveTexts } from "@landform/plan";
import type { ReviewedPlan } from "@landform/plan-view/review";
import type { ProjectPlan } from "@landform/project";
import { createKeyMask, maskKeys, type OpenUnit, withoutKeys } from "@landform/stacks";
import type { Terminal } from "../terminal.js";

/** Keeps the secrets of other units out of what a command in one unit prints. */
export interface UnitMasker {
  readonly mask: (text: string) => string;
  /** Print a masked text. Only the plan tells which stored keys and ids are secret, so some progress lines wait for it. */
  readonly out: (text: string) => void;
  readonly shownPlan: (plan: ProjectPlan) => ProjectPlan;
  /** Call this after `shownPlan`. A page or a comment escapes the quotes around a key, so `mask` would not find it. */
  readonly shownReview: (reviewed: ReviewedPlan) => ReviewedPlan;
  /** Print the lines that still wait, without any key. */
  readonly flush: () => void;
}

const refreshLine = /^(.+?)(?: \(deposed object \w+\))?: Refreshing state\.\.\./;
const idInProgress = /(?<=\[(?:id|name)=).*?(?=(?:, \w+ elapsed)?\](?:\W\[\d+m)*$)/gm;

export function createUnitMasker(unit: OpenUnit, { out: print, err }: Pick<Terminal, "out" | "err">): UnitMasker {
  let { maskMessage } = createSecretMasker(unit.secrets);
  let maskId = (id: string): string => id;
  // A saved plan is shown without its state, and has its own copy of the marks.
  let hasSecretsInPlan = false;
  const planKeys = new Set<string>();
  const maskKey = createKeyMask(unit.secrets, (block, key) => planKeys.has(key) || unit.isSecretKey(block, key));
  const mask = (text: string): string =>
    hasSecretsInPlan || unit.hasSecrets() ? maskKeys(maskMessage(text), maskKey).replace(idInProgress, maskId) : text;
  const printed = new Set<string>();
  const printOnce = (note: string): void => {
    if (!printed.has(note)) err(`\n${note}\n`);
    printed.add(note);
  };
  const held: string[] = [];
  const flush = (): void => {
    const maskAll = createKeyMask([], () => true);
    for (const line of held.splice(0)) print(maskKeys(maskMessage(line), maskAll).replace(idInProgress, maskId));
  };
  return {
    mask,
    flush,
    shownReview: (reviewed) => withoutKeys(reviewed, [...planKeys]),
    out(text) {
      const mayWait = unit.hasSecrets() && text.includes("Refreshing");
      const [, address] = mayWait ? (refreshLine.exec(stripVTControlCharacters(text)) ?? []) : [];
      if (address !== undefined && unit.awaitsPlan(address)) held.push(text);
      else print(mask(text));
    },
    shownPlan(plan) {
      const { shown, keys, notes } = unit.hide(plan);
      if (shown === plan && notes.length === 0 && !unit.hasSecrets()) return plan;
      hasSecretsInPlan = true;
      for (const key of keys) planKeys.add(key);
      // Findings and errors can have a key outside an address.
      ({ maskMessage } = createSecretMasker([...unit.secrets, ...keys.filter((key) => !isPlainWord(key))]));
      maskId = idMasker(sensitiveTexts(shown, () => undefined, []));
      if (plan.errored) flush();
      for (const line of held.splice(0)) print(mask(line));
      for (const note of notes) printOnce(note);
      return shown;
    },
  };
}

/** A progress line leaves out the middle of a long id, so no search finds a secret that is the whole id. */
function idMasker(secrets: readonly string[]): (id: string) => string {
  const { maskValue } = createSecretMasker(secrets);
  return (id) => {
    const [start = "", end] = id.split("...");
    const isCut = end !== undefined && secrets.some((each) => each.startsWith(start) || each.endsWith(end));
    return isCut ? "(sensitive value)" : maskValue(id);
  };
}
