import {
  type ConfigResource,
  configResourceOf,
  formatConfigResource,
  formatModuleInstance,
  moduleOf,
  modulesEqual,
} from "@landform/addrs";
import { addToGroup, memoize } from "@landform/diagnostics";
import { isReplace, type ResourceInstanceChange } from "@landform/plan";
import type { StoredObject } from "@landform/state";
import { blockNameOf, type ChangedBlocks } from "../common/changed-blocks.js";
import { blocksInNameOf, blocksInUnknownName, blocksNeededBy, ephemeralsUsedBy } from "./needed-values.js";

type Change = ResourceInstanceChange;
type Side = "causes" | "effects";

/**
 * A rule that links replacements: if any change in `causes` is made as planned, all replacements in `effects` must be
 * made too. One rule joins many changes, which avoids an edge for each pair.
 */
interface LinkRule {
  readonly kind: LinkKind;
  readonly causes: Change[];
  readonly effects: Change[];
}

/**
 * Why one change forces another replacement:
 *
 * - `parent`: the cause destroys an object that the effect depends on. A dependent must be destroyed first, and may
 *   vanish with its parent.
 * - `source`: the cause needs a new value from the effect, such as a fresh random suffix for its name. See
 *   `blocksNeededBy`.
 * - `ephemeral`: both use one ephemeral value, such as a generated password. It differs in each apply, so an object
 *   that was kept would have the old one.
 */
type LinkKind = "parent" | "source" | "ephemeral";

/**
 * Tracks which conditional replacements can no longer be skipped, because another object is replaced, destroyed or
 * created.
 */
export class LinkedReplacements {
  /** The changes that must be made as planned, and cannot be skipped. */
  readonly certain = new Set<Change>();
  readonly #rules = new Map<string, LinkRule>();
  readonly #byCause = new Map<Change, LinkRule[]>();
  readonly #byEffect = new Map<Change, LinkRule[]>();
  readonly #followed = new Set<LinkRule>();

  /** `previous` returns the object that the state had at a change's address, before the plan's refresh. */
  constructor(
    replacements: ReadonlySet<Change>,
    blocks: ChangedBlocks,
    previous: (change: Change) => StoredObject | undefined,
  ) {
    for (const change of replacements) this.#addEffect(change, blocks);
    const managed = blocks.changes.filter(({ address }) => address.resource.mode === "managed");
    const isLateDeletion = (each: Change): boolean =>
      each.change.action === "delete" &&
      (each.deposedKey !== undefined || previous(each)?.createBeforeDestroy === true);
    const typesDeletedLate = new Set(managed.filter(isLateDeletion).map(({ address }) => address.resource.type));
    for (const planned of managed) {
      const { action } = planned.change;
      const cause = (kind: LinkKind, places: readonly string[]): void => this.#join(planned, "causes", kind, places);
      // If an object was deleted outside landform and is now created again, it counts as replaced.
      const endsObject = action === "create" ? previous(planned) !== undefined : action !== "update";
      if (endsObject) cause("parent", ownPlaces(planned));
      if (action === "update") cause("source", placesOf(blocksInUnknownName(planned, blocks), planned));
      if (action !== "create" && !isReplace(action)) continue;
      cause("ephemeral", ephemeralPlaces(planned, "causes", blocks));
      if (action !== "create") cause("source", placesOf(blocksNeededBy(planned, blocks), planned));
      // The new object may take over from one that is deleted only afterwards, as when a block with
      // `create_before_destroy` is renamed without `moved`. It then needs a new name.
      else if (typesDeletedLate.has(planned.address.resource.type))
        cause("source", placesOf(blocksInNameOf(planned, blocks), planned));
    }
    // An update forces no replacement yet. It does so only if the apply finds that it swaps names with another object.
    const isOpen = (each: Change): boolean =>
      replacements.has(each) || each.condition !== undefined || each.change.action === "update";
    this.makeCertain(managed.filter((each) => !isOpen(each)));
  }

  /**
   * Record that `changes` are made as planned. Returns them together with all replacements that they force, directly or
   * indirectly.
   */
  makeCertain(changes: readonly Change[], isDecided = (_: Change): boolean => false): ReadonlySet<Change> {
    const added = new Set(changes);
    for (const change of added) {
      this.certain.add(change);
      for (const rule of this.#byCause.get(change) ?? []) {
        if (this.#followed.has(rule)) continue;
        this.#followed.add(rule);
        for (const effect of rule.effects) if (!isDecided(effect)) added.add(effect);
      }
    }
    return added;
  }

  /**
   * Whether the replacement `change` can be forced by another change that the apply may decide only later. The two must
   * then be decided together.
   */
  needsJointDecision(change: Change): boolean {
    return this.#backwardRules(change).some(({ causes }) => causes.some((cause) => cause !== change));
  }

  /**
   * `changes`, plus all changes that can force them, and so must be decided at the same time. Each added change also
   * brings in the undecided replacements that it depends on.
   */
  jointDecisionGroup(changes: readonly Change[], isOpen = (_: Change): boolean => true): ReadonlySet<Change> {
    const found = new Set(changes);
    const addCauses = memoize(({ kind, causes }: LinkRule) =>
      (kind === "parent" ? causes.filter(isOpen) : causes).map((cause) => found.add(cause)),
    );
    const own = new Set(changes);
    for (const change of found) {
      const rules = own.has(change) ? this.#backwardRules(change) : (this.#byEffect.get(change) ?? []);
      for (const rule of rules) addCauses(rule);
    }
    return found;
  }

  /**
   * The rules whose causes may be decided after `change`. That excludes `parent` rules, because the graph always
   * decides a dependency before its dependents.
   */
  #backwardRules(change: Change): readonly LinkRule[] {
    return (this.#byEffect.get(change) ?? []).filter(({ kind }) => kind !== "parent");
  }

  #addEffect(change: Change, blocks: ChangedBlocks): void {
    const parents = blocks.dependenciesOf(change).flatMap((block) => blocks.changesOf(block)[0] ?? []);
    const addresses = parents.map(({ address }) => ({ address: configResourceOf(address) }));
    this.#join(change, "effects", "parent", placesOf(addresses, change));
    this.#join(change, "effects", "source", ownPlaces(change));
    this.#join(change, "effects", "ephemeral", ephemeralPlaces(change, "effects", blocks));
  }

  #join(change: Change, side: Side, kind: LinkKind, places: readonly string[]): void {
    for (const place of places) {
      const key = `${kind} ${place}`;
      const rule = this.#rules.get(key) ?? { kind, causes: [], effects: [] };
      this.#rules.set(key, rule);
      rule[side].push(change);
      addToGroup(side === "causes" ? this.#byCause : this.#byEffect, change, rule);
    }
  }
}

/**
 * The keys under which a rule refers to `blocks`. If a block is in the same repeated module as `seenFrom`, its key
 * covers only that module instance. Otherwise the key covers all instances of the block.
 */
function placesOf(blocks: readonly { readonly address: ConfigResource }[], seenFrom: Change): readonly string[] {
  const { module } = seenFrom.address;
  const isRepeated = module.some(({ key }) => key !== undefined);
  return blocks.map(({ address }) =>
    isRepeated && modulesEqual(address.module, moduleOf(module))
      ? `${formatConfigResource(address)} in ${formatModuleInstance(module)}`
      : formatConfigResource(address),
  );
}

/**
 * The keys of the rules that link `change` to the other users of the same ephemeral resource. A cause and an effect
 * share a key unless they are known to read different instances: each reads the instance with its own `each.key` or
 * `count.index`, or the one in its own module instance.
 */
function ephemeralPlaces(change: Change, side: Side, blocks: ChangedBlocks): readonly string[] {
  const otherSide = side === "causes" ? "effects" : "causes";
  const parts = (own: string | undefined): readonly string[] => [own ?? `any of ${side}`, `any of ${otherSide}`];
  return ephemeralsUsedBy(change, blocks).flatMap((block) => {
    const around = change.address.module.slice(0, block.address.module.length);
    const isInside = modulesEqual(block.address.module, moduleOf(around));
    const isByKey = blocks.inputsOf(change)?.ephemeralsByOwnKey.includes(block);
    const modules = parts(isInside ? formatModuleInstance(around) : undefined);
    const keys = parts(isByKey ? `key ${change.address.key}` : undefined);
    return modules.flatMap((module) => keys.map((key) => `${formatConfigResource(block.address)} in ${module} ${key}`));
  });
}

function ownPlaces(change: Change): readonly string[] {
  return [blockNameOf(change), `${blockNameOf(change)} in ${formatModuleInstance(change.address.module)}`];
}
