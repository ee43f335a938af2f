import type { Path, Value } from "@landform/cty";
import { pathsEqual } from "@landform/cty";
import { addToGroup, memoize } from "@landform/diagnostics";
import type { ResourceInstanceChange } from "@landform/plan";
import { valueAt } from "../../resource/value-at.js";
import { argumentsAt, blockNameOf, type ChangedBlocks, typeOf } from "../common/changed-blocks.js";
import {
  type ArgumentText,
  argumentScalars,
  argumentTexts,
  delimited,
  equalAt,
  isChangedIn,
  isInId,
  namesOf,
  scalarOf,
  unmarked,
} from "../common/object-names.js";
import { ChangedInputs } from "./changed-inputs.js";

type Change = ResourceInstanceChange;

/**
 * Finds the old objects that block another change, for example because they still have a name that the change needs.
 *
 * An "old object" is the existing object of a conditional replacement. Terraform would have destroyed it early, but
 * landform keeps it until it knows whether the replacement is needed.
 *
 * The methods take the new `values` of the other change: the planned values during a plan, and the final ones during an
 * apply.
 */
export class BlockingObjects {
  readonly #blocks: ChangedBlocks;
  readonly #oldObjects: readonly Change[];
  readonly #oldByType: ReadonlyMap<string, readonly Change[]>;
  /** The objects that may be replaced, indexed by the current value of each argument that may force the replacement. */
  readonly #oldByForcingValue = new Map<string, Change[]>();
  readonly #inputs: ChangedInputs;
  readonly #namesOf = memoize((each: Change) => namesOf(each.change.before, this.#blocks.schemaOf(each)));
  readonly #textsOf = memoize((each: Change) => argumentTexts(each.change.before, this.#blocks.schemaOf(each)));
  /**
   * The argument values by which a provider may look the object up, joined into one string. These are the arguments
   * that are not updated in place, and those that are part of the ID.
   */
  readonly #searchTextOf = memoize((each: Change) =>
    this.#textsOf(each)
      .filter(({ path, text }) => !isUpdatable(path, each) || isInId(each.change.before, text))
      .map(({ text }) => delimited(text))
      .join(" "),
  );

  constructor(replacements: Iterable<Change>, blocks: ChangedBlocks) {
    this.#blocks = blocks;
    this.#oldObjects = [...replacements].filter(({ change }) => change.action === "delete-then-create");
    this.#oldByType = Map.groupBy(this.#oldObjects, typeOf);
    for (const old of this.#oldObjects)
      for (const text of forcingValuesOf(old)) addToGroup(this.#oldByForcingValue, text, old);
    this.#inputs = new ChangedInputs(this.#oldObjects, blocks);
  }

  /**
   * The objects awaiting a possible replacement that block a creation, because the new object takes their name or
   * another identifying value.
   */
  ofCreation(change: Change, values: Value): readonly Change[] {
    return (this.#oldByType.get(typeOf(change)) ?? []).filter((old) => old !== change && this.#losesPlace(old, values));
  }

  /**
   * The objects of the same type that await a possible replacement, and currently have a value that `change` is about
   * to take. The value might have to be unique, like a port. That is a reason for `change` to wait until those
   * replacements are decided, but no reason to force them.
   */
  possibleBlockersOf(change: Change, values: Value): readonly Change[] {
    const wanted = argumentScalars(values, this.#blocks.schemaOf(change));
    // Ignore the values that the object, or the deleted object that it replaces, had before. They have existed
    // alongside all the other objects, so they cause no conflict.
    const { before } = (this.#deletedPredecessor(change, wanted) ?? change).change;
    const found = wanted.flatMap((argument) => {
      const { path } = argument;
      const withValue = this.#objectsWithValue(change, argument);
      const [first] = withValue;
      const isName = first !== undefined && this.#namesOf(first).some((name) => pathsEqual(name.path, path));
      if (!isName && equalAt(path, before, values) === true) return [];
      return withValue.filter(
        (old) => old.condition !== undefined && (isName ? this.#losesPlace(old, values) : mayChangeAt(path, old)),
      );
    });
    return found.filter((old) => old !== change);
  }

  /**
   * The objects of other types that await a possible replacement, and whose replacement is forced by a value that the
   * creation `change` is about to take. Two resource types can manage the same remote object, so deleting the old
   * object afterwards could delete the new one.
   */
  possibleBlockersOfOtherTypes(change: Change, values: Value): readonly Change[] {
    return argumentScalars(values, this.#blocks.schemaOf(change))
      .filter(({ path }) => equalAt(path, change.change.before, values) !== true)
      .flatMap(({ text }) => this.#oldByForcingValue.get(text) ?? [])
      .filter((old) => typeOf(old) !== typeOf(change));
  }

  /**
   * The objects awaiting a possible replacement that block an update. These are the dependents that refer to a name
   * which the update changes, or whose replacement the update forces: afterwards, their provider might not find them to
   * destroy them. An object whose name the update takes blocks it too.
   */
  ofUpdate(change: Change, values: Value): readonly Change[] {
    const names = this.#namesOf(change).filter((name) => isChangedIn(values, name));
    const mentioning = ({ text }: ArgumentText): readonly Change[] => {
      const wanted = delimited(text);
      return this.#oldObjects.filter((old) => this.#searchTextOf(old).includes(wanted));
    };
    const affected = [...names.flatMap(mentioning), ...this.#inputs.forcedBy(change, values)];
    const dependents = affected.filter((old) => this.#blocks.dependenciesOf(old).includes(blockNameOf(change)));
    return names.length === 0 ? dependents : [...dependents, ...this.ofCreation(change, values)];
  }

  /**
   * Whether keeping the object would rename it to or from the name of another object of its type. That happens when the
   * items of a `count` list shift by one index.
   */
  exchangesName(change: Change, values: Value): boolean {
    const others = this.#blocks.changesOfType(change);
    return this.#namesOf(change).some((name) => {
      const exchanges = (other: Change): boolean =>
        equalAt(name.path, other.change.before, values) === true ||
        (mayChangeAt(name.path, other) && equalAt(name.path, other.change.after, change.change.before) !== false);
      return isChangedIn(values, name) && others.some((other) => other !== change && exchanges(other));
    });
  }

  /**
   * Whether `change` is one of several changing `count` instances, and its name in `values` is unknown. The instance
   * might then take a neighbour's name without `exchangesName` detecting it.
   */
  mayHideShift(change: Change, values: Value): boolean {
    const isInList = typeof change.address.key === "number" && this.#blocks.changesOf(blockNameOf(change)).length > 1;
    return isInList && this.#namesOf(change).some(({ path }) => valueAt(unmarked(values), path)?.kind === "unknown");
  }

  /**
   * Whether the stored values of `old` may be out of date by the time it is destroyed. For example, the owner of a
   * database may have been renamed in the meantime, which `ofUpdate` allows.
   */
  mayBeOutdated(old: Change): boolean {
    return this.#textsOf(old).some(({ path }) => isUpdatable(path, old));
  }

  #losesPlace(old: Change, values: Value): boolean {
    const isTaken = (path: Path): boolean => equalAt(path, old.change.before, values) === true;
    const names = this.#namesOf(old).map(({ path }) => path);
    if (!names.every(isTaken)) return false;
    // A value that the old object's own replacement is known to keep is not being taken over. So only a value that may
    // change in that replacement counts as a conflict.
    return old.requiredReplace.some(isTaken) || names.some((path) => mayChangeAt(path, old));
  }

  /**
   * The deleted object that a new object replaces, as when a block is renamed without `moved`. It is recognized by a
   * value of the new object that no other changing object of the type has.
   */
  #deletedPredecessor(change: Change, wanted: readonly ArgumentText[]): Change | undefined {
    if (change.change.action !== "create") return undefined;
    const withValue = wanted.map((argument) => this.#objectsWithValue(change, argument));
    return withValue.flatMap((each) => (each.length === 1 ? each : [])).find((only) => only.change.action === "delete");
  }

  /** The objects that currently have the value `argument`, among the changing objects of the same type as `change`. */
  #objectsWithValue(change: Change, argument: ArgumentText): readonly Change[] {
    if (!this.#oldByType.has(typeOf(change))) return [];
    return this.#byValue(this.#blocks.changesOfType(change)).get(valueKey(argument)) ?? [];
  }

  readonly #byValue = memoize((changes: readonly Change[]): ReadonlyMap<string, readonly Change[]> => {
    const withValue = new Map<string, Change[]>();
    for (const each of changes) {
      const values = argumentScalars(each.change.before, this.#blocks.schemaOf(each));
      for (const key of new Set(values.map(valueKey))) addToGroup(withValue, key, each);
    }
    return withValue;
  });
}

function valueKey({ path, text }: ArgumentText): string {
  return `${argumentsAt([path]).join()} ${text}`;
}

function forcingValuesOf({ requiredReplace, change }: Change): readonly string[] {
  return requiredReplace.flatMap((path) => scalarOf(valueAt(unmarked(change.before), path)) ?? []);
}

function mayChangeAt(path: Path, { change }: Change): boolean {
  return equalAt(path, change.before, change.after) !== true;
}

/**
 * Whether the argument at `path` may change without forcing the replacement, so that the provider can update it in
 * place. The owner of a database is an example.
 */
function isUpdatable(path: Path, old: Change): boolean {
  const forcing = argumentsAt(old.requiredReplace);
  return mayChangeAt(path, old) && !argumentsAt([path]).some((name) => forcing.includes(name));
}
