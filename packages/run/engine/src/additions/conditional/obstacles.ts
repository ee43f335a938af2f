import type { Path, Value } from "@landform/cty";
import { pathsEqual } from "@landform/cty";
import { addToGroup, groupBy, memoize } from "@landform/diagnostics";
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
  unmarked,
} from "../common/object-names.js";
import { ChangedInputs } from "./changed-inputs.js";

type Change = ResourceInstanceChange;

/**
 * Finds the old objects of conditional replacements that are in the way of another change. Each method takes the new `values`
 * of that change: the planned ones while planning, and the final ones while applying.
 */
export class Obstacles {
  readonly #blocks: ChangedBlocks;
  readonly #oldObjects: readonly Change[];
  readonly #oldByType: ReadonlyMap<string, readonly Change[]>;
  readonly #inputs: ChangedInputs;
  #oldByClaim: Map<string, Change[]> | undefined;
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
  rivalsOf(change: Change, values: Value): readonly Change[] {
    const found = argumentScalars(values, this.#blocks.schemaOf(change)).flatMap((argument) => {
      const { path } = argument;
      const holders = this.#holdersOf(claimOf(change, argument));
      const isNew = equalAt(path, change.change.before, values) !== true;
      const isName = (old: Change): boolean => this.#namesOf(old).some((name) => pathsEqual(name.path, path));
      const [first] = holders;
      if (first !== undefined && isName(first)) return holders.filter((old) => this.#losesPlace(old, values));
      return isNew ? holders : [];
    });
    return found.filter((old) => old !== change);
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

  #holdersOf(claim: string): readonly Change[] {
    if (this.#oldByClaim === undefined) {
      this.#oldByClaim = new Map();
      for (const old of this.#oldObjects) {
        const given = argumentScalars(old.change.before, this.#blocks.schemaOf(old)).filter(({ path }) =>
          mayChangeAt(path, old),
        );
        const claims = new Set([...this.#namesOf(old), ...given].map((each) => claimOf(old, each)));
        for (const each of claims) addToGroup(this.#oldByClaim, each, old);
      }
    }
    return this.#oldByClaim.get(claim) ?? [];
  }
}

/** Equal for two objects of a type that have the same value in one argument. */
function claimOf(change: Change, { path, text }: ArgumentText): string {
  return `${typeOf(change)} ${argumentsAt([path]).join()} ${text}`;
}

function mayChangeAt(path: Path, { change }: Change): boolean {
  return equalAt(path, change.before, change.after) !== true;
}

/** Whether the plan shows that the provider changes an argument in place, as with the owner of a database. */
function isUpdatable(path: Path, old: Change): boolean {
  const forcing = argumentsAt(old.requiredReplace);
  return mayChangeAt(path, old) && !argumentsAt([path]).some((name) => forcing.includes(name));
}
