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
 * Finds the old objects of conditional replacements that are in the way of another change. Each method takes the new `values`
 * of that change: the planned ones while planning, and the final ones while applying.
 */
export class BlockingObjects {
  readonly #blocks: ChangedBlocks;
  readonly #oldObjects: readonly Change[];
  readonly #oldByType: ReadonlyMap<string, readonly Change[]>;
  /** The old objects, by each present value that may force their replacement. */
  readonly #oldByForcingValue = new Map<string, Change[]>();
  readonly #inputs: ChangedInputs;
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
    this.#oldByType = Map.groupBy(this.#oldObjects, typeOf);
    for (const old of this.#oldObjects)
      for (const text of forcingValuesOf(old)) addToGroup(this.#oldByForcingValue, text, old);
    this.#inputs = new ChangedInputs(this.#oldObjects, blocks);
  }

  /** The old objects whose name or place the object of `change` takes. */
  ofCreation(change: Change, values: Value): readonly Change[] {
    return (this.#oldByType.get(typeOf(change)) ?? []).filter((old) => old !== change && this.#losesPlace(old, values));
  }

  /**
   * The old objects of its type that may give up a value which `change` takes. The value may be unique, which is a reason
   * to wait for their decision, but none to replace them.
   */
  possibleBlockersOf(change: Change, values: Value): readonly Change[] {
    const wanted = argumentScalars(values, this.#blocks.schemaOf(change));
    // The values of its predecessor have existed beside all old objects.
    const { before } = (this.#deletedPredecessor(change, wanted) ?? change).change;
    const found = wanted.flatMap((argument) => {
      const { path } = argument;
      const holders = this.#holdersOf(change, argument);
      const [first] = holders;
      const isName = first !== undefined && this.#namesOf(first).some((name) => pathsEqual(name.path, path));
      if (!isName && equalAt(path, before, values) === true) return [];
      return holders.filter(
        (old) => old.condition !== undefined && (isName ? this.#losesPlace(old, values) : mayChangeAt(path, old)),
      );
    });
    return found.filter((old) => old !== change);
  }

  /**
   * The old objects of other types that may give up a forcing value which a creation newly takes. Two types can manage
   * the same remote object, so the late deletion of the old one could remove the new one.
   */
  possibleBlockersOfOtherTypes(change: Change, values: Value): readonly Change[] {
    return argumentScalars(values, this.#blocks.schemaOf(change))
      .filter(({ path }) => equalAt(path, change.change.before, values) !== true)
      .flatMap(({ text }) => this.#oldByForcingValue.get(text) ?? [])
      .filter((old) => typeOf(old) !== typeOf(change));
  }

  /**
   * The old dependents that have the name which an update gives up, or whose replacement it forces.
   * After the update, a provider might not find them any more.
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

  #losesPlace(old: Change, values: Value): boolean {
    const isTaken = (path: Path): boolean => equalAt(path, old.change.before, values) === true;
    const names = this.#namesOf(old).map(({ path }) => path);
    if (!names.every(isTaken)) return false;
    // What the old object surely passes on to its own successor cannot be unique.
    return old.requiredReplace.some(isTaken) || names.some((path) => mayChangeAt(path, old));
  }

  /** A new object succeeds a deleted one if it takes a value that only that one has, as after a rename without `moved`. */
  #deletedPredecessor(change: Change, wanted: readonly ArgumentText[]): Change | undefined {
    if (change.change.action !== "create") return undefined;
    const holders = wanted.map((argument) => this.#holdersOf(change, argument));
    return holders.flatMap((each) => (each.length === 1 ? each : [])).find((only) => only.change.action === "delete");
  }

  /** The changing objects of the type of `change` that have this value now. */
  #holdersOf(change: Change, argument: ArgumentText): readonly Change[] {
    if (!this.#oldByType.has(typeOf(change))) return [];
    return this.#byValue(this.#blocks.changesOfType(change)).get(valueKey(argument)) ?? [];
  }

  readonly #byValue = memoize((changes: readonly Change[]): ReadonlyMap<string, readonly Change[]> => {
    const holders = new Map<string, Change[]>();
    for (const each of changes) {
      const values = argumentScalars(each.change.before, this.#blocks.schemaOf(each));
      for (const key of new Set(values.map(valueKey))) addToGroup(holders, key, each);
    }
    return holders;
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

/** Whether the plan shows that the provider changes an argument in place, as with the owner of a database. */
function isUpdatable(path: Path, old: Change): boolean {
  const forcing = argumentsAt(old.requiredReplace);
  return mayChangeAt(path, old) && !argumentsAt([path]).some((name) => forcing.includes(name));
}
