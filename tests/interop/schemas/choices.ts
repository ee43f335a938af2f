import { createHash } from "node:crypto";
import { invariant } from "@landform/diagnostics";

/**
 * Random choices that depend only on their names. Each revision redraws a few and keeps the others, so generating
 * the same thing with the next revision gives an edited version of it.
 */
export interface Choices {
  /** The choices for one part. */
  readonly at: (name: string | number) => Choices;
  readonly chance: (name: string, probability: number) => boolean;
  readonly pick: <T>(name: string, items: readonly T[]) => T;
}

const redrawnPerRevision = 0.2;

export function createChoices(path: string, revision = 0): Choices {
  const draw = (name: string): number => {
    let drawnIn = revision;
    while (drawnIn > 0 && fraction(`${path} ${name} redrawn ${drawnIn}`) >= redrawnPerRevision) drawnIn--;
    return fraction(`${path} ${name} ${drawnIn}`);
  };
  return {
    at: (name) => createChoices(`${path}/${name}`, revision),
    chance: (name, probability) => draw(name) < probability,
    pick(name, items) {
      const item = items[Math.floor(draw(name) * items.length)];
      invariant(item !== undefined, "there is something to pick");
      return item;
    },
  };
}

const fraction = (text: string): number => createHash("sha256").update(text).digest().readUInt32BE() / 2 ** 32;
