import type { Path, Value } from "@landform/cty";
import { addToGroup, groupBy, memoize } from "@landform/diagnostics";
import type { ResourceInstanceChange } from "@landform/plan";
import { valueAt } from "../../resource/value-at.js";
import { argumentsAt, blockNameOf, type ChangedBlocks, typeOf } from "../common/changed-blocks.js";
import {
  type ArgumentText,
  argumentTexts,
  delimited,
  equalAt,
  isChangedIn,
  isInId,
  namesOf,
  textOf,
  unmarked,
} from "../common/object-names.js";

type Change = ResourceInstanceChange;

/**
 * Finds the old objects of conditional replacements that are in the way of another change. Each method takes the new `values`
 * of that change: the planned ones while planning, and the final ones while applying.
 */
export class Obstacles {
  readonly #blocks: ChangedBlocks;
  readonly #oldObjects: readonly Change[];
  readonly #oldByType: ReadonlyMap<string, readonly Change[]>;
  /** By each present text that forces the replacement. */
  readonly #oldByForcingText = new Map<string | undefined, Change[]>();
  readonly #namesOf = memoize((each: Change) => namesOf(each.change.before, this.#blocks.schemaOf(each)));
  readonly #textsOf = memoize((each: Change) => argumentTexts(each.change.before, this.#blocks.schemaOf(each)));
  /** The arguments by which a provider may look for the object. */
  readonly #searchTextOf = memoize((each: Change) =>
    this.#textsOf(each)
      .filter(({ path, text }) => !isUpdatable(path, each) || isInId(each.change.before, text))
      .map(({ text }) => delimited(text))
      .join(" "),
  );

  constructor(replacements: Iterable<Change>, blocks: ChangedBlocks) {
    this.#blocks = blocks;
    this.#oldObjects = [...replacements].filter(({ change }) => change.action === "delete-then-create");
    this.#oldByType = groupBy(this.#oldObjects, typeOf);
    for (const old of this.#oldObjects) {
      for (const path of old.requiredReplace)
        addToGroup(this.#oldByForcingText, textOf(valueAt(unmarked(old.change.before), path)), old);
    }
  }

  /** The old objects whose name or place the object of `change` takes. */
  ofCreation(change: Change, values: Value): readonly Change[] {
    const takesPlaceOf = (old: Change): boolean => {
      const isTaken = (path: Path): boolean => equalAt(path, old.change.before, values) === true;
      const names = this.#namesOf(old).map(({ path }) => path);
      if (!names.every(isTaken)) return false;
      // What the old object surely passes on to its own successor cannot be unique.
      return old.requiredReplace.some(isTaken) || names.some((path) => mayChangeAt(path, old));
    };
    return (this.#oldByType.get(typeOf(change)) ?? []).filter((old) => old !== change && takesPlaceOf(old));
  }

  /**
   * The old dependents that have the name which an update gives up, or whose replacement it forces.
   * After the update, a provider might not find them any more.
   */
  ofUpdate(change: Change, values: Value): readonly Change[] {
    const given = this.#textsOf(change).filter((text) => isChangedIn(values, text));
    if (given.length === 0) return [];
    const names = this.#namesOf(change).filter((name) => isChangedIn(values, name));
    const mentioning = ({ text }: ArgumentText): readonly Change[] => {
      const wanted = delimited(text);
      return this.#oldObjects.filter((old) => this.#searchTextOf(old).includes(wanted));
    };
    const affected = [...names.flatMap(mentioning), ...given.flatMap((text) => this.#forcedBy(change, text))];
    const dependents = affected.filter((old) => this.#blocks.dependenciesOf(old).includes(blockNameOf(change)));
    return names.length === 0 ? dependents : [...dependents, ...this.ofCreation(change, values)];
  }

  /** Whether an object that stayed would be renamed, while names may pass between the objects of its type, as in a shifted list. */
  exchangesName(change: Change, values: Value): boolean {
    const others = this.#blocks.changesOfType(change);
    return this.#namesOf(change).some((name) => {
      const exchanges = (other: Change): boolean =>
        equalAt(name.path, other.change.before, values) === true ||
        (mayChangeAt(name.path, other) && equalAt(name.path, other.change.after, change.change.before) !== false);
      return isChangedIn(values, name) && others.some((other) => other !== change && exchanges(other));
    });
  }

  /** Whether `values` leave the name of one of several changing `count` instances unknown, so that a shift would not show. */
  mayHideShift(change: Change, values: Value): boolean {
    const isInList = typeof change.address.key === "number" && this.#blocks.changesOf(blockNameOf(change)).length > 1;
    return isInList && this.#namesOf(change).some(({ path }) => valueAt(unmarked(values), path)?.kind === "unknown");
  }

  /** Whether an old object may name something, such as its owner, that `ofUpdate` allows to be renamed first. */
  mayBeOutdated(old: Change): boolean {
    return this.#textsOf(old).some(({ path }) => isUpdatable(path, old));
  }

  #forcedBy(source: Change, { path: [step, ...rest], text }: ArgumentText): readonly Change[] {
    const block = this.#blocks.blockOf(source);
    if (block === undefined || step?.kind !== "attribute" || rest.length > 0) return [];
    return (this.#oldByForcingText.get(text) ?? []).filter((old) =>
      this.#blocks.forcingSourcesOf(old).some(({ attributes }) => attributes.get(block)?.has(step.name)),
    );
  }
}

function mayChangeAt(path: Path, { change }: Change): boolean {
  return equalAt(path, change.before, change.after) !== true;
}

/** Whether the plan shows that the provider changes an argument in place, as with the owner of a database. */
function isUpdatable(path: Path, old: Change): boolean {
  const forcing = argumentsAt(old.requiredReplace);
  return mayChangeAt(path, old) && !argumentsAt([path]).some((name) => forcing.includes(name));
}
