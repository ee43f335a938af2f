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

/** Joins many changes to many others, without an edge for each pair. If one of `causes` is made, all `effects` must be. */
interface LinkRule {
  readonly kind: LinkKind;
  readonly causes: Change[];
  readonly effects: Change[];
}

/**
 * - `parent`: an object is destroyed before those that it depends on, and may vanish with them.
 * - `source`: a new object needs the new values of others. See `blocksNeededBy`.
 * - `ephemeral`: each apply has another ephemeral value, so an object that stays would keep another password.
 */
type LinkKind = "parent" | "source" | "ephemeral";

/** Which conditional replacements become certain once another object is replaced, destroyed or created. */
export class LinkedReplacements {
  /** The changes that must be made as planned. */
  readonly certain = new Set<Change>();
  readonly #rules = new Map<string, LinkRule>();
  readonly #byCause = new Map<Change, LinkRule[]>();
  readonly #byEffect = new Map<Change, LinkRule[]>();
  readonly #followed = new Set<LinkRule>();

  /** `previous` finds the object that a change's address had before the plan's refresh. */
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
      // An object that was deleted outside and is made again counts as replaced.
      const endsObject = action === "create" ? previous(planned) !== undefined : action !== "update";
      if (endsObject) cause("parent", ownPlaces(planned));
      if (action === "update") cause("source", placesOf(blocksInUnknownName(planned, blocks), planned));
      if (action !== "create" && !isReplace(action)) continue;
      cause("ephemeral", ephemeralPlaces(planned, "causes", blocks));
      if (action !== "create") cause("source", placesOf(blocksNeededBy(planned, blocks), planned));
      // A block that is renamed without `moved` is the successor of the deleted one.
      else if (typesDeletedLate.has(planned.address.resource.type))
        cause("source", placesOf(blocksInNameOf(planned, blocks), planned));
    }
    // An update counts only once the apply finds that it exchanges names with another object.
    const isOpen = (each: Change): boolean =>
      replacements.has(each) || each.condition !== undefined || each.change.action === "update";
    this.makeCertain(managed.filter((each) => !isOpen(each)));
  }

  /** Record that `changes` are made as planned. Returns them with the others that have become certain. */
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

  /** Whether a change that may be decided later than `change` can make it certain. */
  needsJointDecision(change: Change): boolean {
    return this.#backwardRules(change).some(({ causes }) => causes.some((cause) => cause !== change));
  }

  /** `changes`, and those that must be decided together with them. A partner brings its parents that are still open. */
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

  /** The graph has a parent decided before its children, but does not order the other ties so. */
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

/** A block in the module of `seenFrom` stands for its objects in that module instance. Another stands for all its objects. */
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
 * A cause and an effect that use one ephemeral block have a place in common, unless each reads only its own instance of it:
 * that of its key, or that of the module instance around it.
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
