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

/**
 * The current value (`text`) of an argument that may force the replacement of `old`, and the blocks that its new value
 * is computed from.
 */
interface ForcingValue {
  readonly old: Change;
  readonly text: string;
  readonly sources: readonly Sources[];
}

/**
 * Finds the conditional replacements that an update of another object is sure to force.
 *
 * For example, an update renames a database from `shop` to `store`, and a schema's `database` argument is `shop` and
 * refers to that database. The match is by value and by reference, so the argument may have any name.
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
        const containingAttributes = attributesContaining(given, before, kept.has(given.text));
        const hasOwnSource = (old: Change): boolean => {
          const sibling = this.#blocks.counterpartOf(old, blockNameOf(update)) ?? update;
          return sibling !== update && equalAt(given.path, sibling.change.before, before) === true;
        };
        return readers.filter(
          ({ old, text, sources }) =>
            holds(text) && readsAny(sources, block, containingAttributes) && !hasOwnSource(old),
        );
      })
      .map(({ old }) => old);
  }
}

/**
 * Returns a test for whether a text, as `delimited` returns it, contains `part`. A small number occurs in many texts by
 * chance, such as IP addresses, so it must equal the whole text.
 */
function holdsText(part: string): (text: string) => boolean {
  const wanted = delimited(part);
  return /\p{L}|\d{4}/u.test(part) ? (text) => text.includes(wanted) : (text) => text === wanted;
}

/**
 * The attributes of `object` through which another block can read the text of a changed argument: the argument itself,
 * and attributes such as `id` that contain it. `undefined` stands for a reference to the whole object.
 *
 * If an unchanged argument has the same text (`isAmbiguous`), only a reference to the changed argument counts.
 */
function attributesContaining(
  { path, text }: ArgumentText,
  object: Value,
  isAmbiguous: boolean,
): readonly (string | undefined)[] {
  if (isAmbiguous) return path.length === 1 ? argumentsAt([path]) : [];
  const holds = holdsText(text);
  const copies = [...asMap(unmarked(object))].filter(([, value]) => holds(delimited(textOf(value) ?? "")));
  return [...argumentsAt([path]), ...copies.map(([name]) => name), undefined];
}

/**
 * Whether `sources` read one of the attributes `names` of `block`. A data source of the same type counts too, because
 * it may look up the same object.
 */
function readsAny(sources: readonly Sources[], block: ResourceVertex, names: readonly (string | undefined)[]): boolean {
  const standsForBlock = (other: ResourceVertex): boolean =>
    other === block || (other.config.mode === "data" && other.config.type === block.config.type);
  return sources.some(({ attributes }) =>
    [...attributes].some(([other, read]) => standsForBlock(other) && names.some((name) => read.has(name))),
  );
}
