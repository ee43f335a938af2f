import { asMap, type Value } from "@landform/cty";
import { addToGroup } from "@landform/diagnostics";
import type { ResourceInstanceChange } from "@landform/plan";
import type { ResourceVertex } from "../../graph/vertex.js";
import { valueAt } from "../../resource/value-at.js";
import { argumentsAt, blockNameOf, blocksIn, type ChangedBlocks } from "../common/changed-blocks.js";
import {
  type ArgumentText,
  argumentScalars,
  delimited,
  equalAt,
  isChangedIn,
  scalarOf,
  textOf,
  unmarked,
} from "../common/object-names.js";
import type { Sources } from "../common/value-sources.js";

type Change = ResourceInstanceChange;

/** One present value that forces a replacement, and where its new value comes from. */
interface ForcingValue {
  readonly old: Change;
  readonly text: string;
  readonly sources: readonly Sources[];
}

/**
 * Finds the conditional replacements that an update forces: their forcing value holds a text that the update gives up, and is
 * made from that argument. The argument's name plays no part.
 */
export class ChangedInputs {
  readonly #blocks: ChangedBlocks;
  readonly #bySource = new Map<ResourceVertex, ForcingValue[]>();

  constructor(oldObjects: readonly Change[], blocks: ChangedBlocks) {
    this.#blocks = blocks;
    for (const old of oldObjects) {
      for (const path of old.requiredReplace) {
        const text = scalarOf(valueAt(unmarked(old.change.before), path));
        if (text === undefined) continue;
        const direct = [...blocks.sourcesOf(old, argumentsAt([path])), ...blocks.elementSourcesOf(old)];
        const value = { old, text: delimited(text), sources: blocks.withPassedOn(direct) };
        for (const block of new Set(blocksIn(value.sources))) addToGroup(this.#bySource, block, value);
      }
    }
  }

  forcedBy(update: Change, values: Value): readonly Change[] {
    const block = this.#blocks.blockOf(update);
    const readers = block && this.#bySource.get(block);
    if (block === undefined || readers === undefined) return [];
    const { before } = update.change;
    const texts = argumentScalars(before, this.#blocks.schemaOf(update));
    const kept = new Set(texts.filter((each) => !isChangedIn(values, each)).map(({ text }) => text));
    return texts
      .filter((each) => isChangedIn(values, each))
      .flatMap((given) => {
        const holds = holdsText(given.text);
        const carriers = carriersOf(given, before, kept.has(given.text));
        const hasOwnSource = (old: Change): boolean => {
          const sibling = this.#blocks.counterpartOf(old, blockNameOf(update)) ?? update;
          return sibling !== update && equalAt(given.path, sibling.change.before, before) === true;
        };
        return readers.filter(
          ({ old, text, sources }) => holds(text) && readsAny(sources, block, carriers) && !hasOwnSource(old),
        );
      })
      .map(({ old }) => old);
  }
}

/** Takes a `delimited` text. A small number is part of many texts by chance, such as IP addresses, so it must be the whole. */
function holdsText(part: string): (text: string) => boolean {
  const wanted = delimited(part);
  return /\p{L}|\d{4}/u.test(part) ? (text) => text.includes(wanted) : (text) => text === wanted;
}

/**
 * The attributes through which others can get the text of an argument. `undefined` is the whole object. If an unchanged argument
 * has the same text, only a reference to the changed one is evidence.
 */
function carriersOf(
  { path, text }: ArgumentText,
  object: Value,
  isAmbiguous: boolean,
): readonly (string | undefined)[] {
  if (isAmbiguous) return path.length === 1 ? argumentsAt([path]) : [];
  const holds = holdsText(text);
  const copies = [...asMap(unmarked(object))].filter(([, value]) => holds(delimited(textOf(value) ?? "")));
  return [...argumentsAt([path]), ...copies.map(([name]) => name), undefined];
}

/** A lookup of the same type has the block's attributes too. */
function readsAny(sources: readonly Sources[], block: ResourceVertex, names: readonly (string | undefined)[]): boolean {
  const standsForBlock = (other: ResourceVertex): boolean =>
    other === block || (other.config.mode === "data" && other.config.type === block.config.type);
  return sources.some(({ attributes }) =>
    [...attributes].some(([other, read]) => standsForBlock(other) && names.some((name) => read.has(name))),
  );
}
