import { formatConfigResource } from "@landform/addrs";
import type { Value } from "@landform/cty";
import type { ResourceInstanceChange } from "@landform/plan";
import type { ApplyGraphInput } from "../../graph/apply-graph-input.js";
import { objectBefore } from "../../graph/ordering/object-before.js";
import { type ApplyVertex, isConfigVertex, type ResourceVertex, type Vertex } from "../../graph/vertex.js";
import { indexState } from "../../state-index.js";
import { blockNameOf, blocksIn, ChangedBlocks } from "../common/changed-blocks.js";
import { hasParentInId, referenceTextsOf } from "../common/object-names.js";
import type { Sources } from "../common/value-sources.js";
import { breaksDeferredDependents, type WaitingChildren } from "../common/waiting-children.js";
import { BlockingObjects } from "./blocking-objects.js";
import { LinkedReplacements } from "./linked-replacements.js";
import type { InPlacePlan } from "./plan-in-place.js";

type Change = ResourceInstanceChange;

/**
 * Records, during an apply, which conditional replacements and creations have proved necessary, and which objects can
 * stay.
 */
export class Decisions {
  readonly replacements: ReadonlySet<Change>;
  readonly links: LinkedReplacements;
  readonly blockingObjects: BlockingObjects;
  readonly #blocks: ChangedBlocks;
  readonly #staying = new Map<Change, InPlacePlan>();
  readonly #onReplace: (change: Change) => void;
  readonly #waiting: WaitingChildren;
  #uses: Sources | undefined;

  /** `onReplace` is called once for each conditional replacement that proves necessary. */
  constructor(vertices: readonly Vertex[], input: ApplyGraphInput, onReplace: (change: Change) => void) {
    const { changes, deferred, previousRunState, priorState } = input.plan;
    this.#waiting = { deferred, state: indexState(priorState) };
    this.replacements = new Set(changes.filter(({ condition }) => condition === "valuesChange"));
    this.#blocks = new ChangedBlocks(changes, vertices.filter(isConfigVertex), input);
    this.links = new LinkedReplacements(this.replacements, this.#blocks, (change) =>
      objectBefore(previousRunState, change),
    );
    this.blockingObjects = new BlockingObjects(this.replacements, this.#blocks);
    this.#onReplace = onReplace;
    // A plan saved by release 0.6 may mark replacements as conditional that are not safe to skip. Make those as
    // planned.
    for (const change of this.replacements) if (this.links.certain.has(change)) onReplace(change);
  }

  isOpen(change: Change): boolean {
    return !this.links.certain.has(change) && !this.#staying.has(change);
  }

  keep(change: Change, plan: InPlacePlan): void {
    this.#staying.set(change, plan);
  }

  /**
   * The plan that keeps or updates the object, if the apply has decided not to replace it. The update itself may not
   * have run, if an earlier step failed.
   */
  planToKeep(change: Change): InPlacePlan | undefined {
    return this.#staying.get(change);
  }

  /**
   * Decide that `changes` are made as planned, along with all replacements that they force in turn. Returns false if
   * all of `changes` were already decided.
   */
  confirm(changes: readonly Change[]): boolean {
    const open = changes.filter((change) => this.isOpen(change));
    for (const change of this.links.makeCertain(open, (each) => !this.isOpen(each)))
      if (this.replacements.has(change)) this.#onReplace(change);
    return open.length > 0;
  }

  /**
   * Whether the ID of `object` contains the name of a dependency that this apply creates or replaces, as the schema
   * `shop.sales` contains the database `shop`.
   */
  hasNewParent(change: Change, object: Value): boolean {
    const blocks = this.#blocks;
    return blocks
      .dependenciesOf(change)
      .flatMap((block) => blocks.changesOf(block))
      .filter((parent) => this.links.certain.has(parent))
      .some((parent) => referenceTextsOf(parent.change.after).some((name) => hasParentInId(object, name)));
  }

  /**
   * Whether updating the object to `values` would rename it in a way that breaks other objects: by swapping names with
   * one, or by leaving a deferred dependent with the old name.
   */
  isHarmfulRename(change: Change, values: Value): boolean {
    return (
      this.blockingObjects.exchangesName(change, values) ||
      breaksDeferredDependents(change, values, this.#blocks.schemaOf(change), this.#waiting)
    );
  }

  dependsOn(change: Change, other: Change): boolean {
    return this.#blocks.dependenciesOf(change).includes(blockNameOf(other));
  }

  blocksReadBy(change: Change): readonly ResourceVertex[] {
    return blocksIn(this.#blocks.allSourcesOf(change));
  }

  /**
   * The random values (resources with `keepers`, such as `random_id`) that `change` reads, and whose planned
   * replacement the apply has skipped.
   */
  keptSuffixesOf(change: Change): readonly Change[] {
    return this.blocksReadBy(change)
      .flatMap(({ address }) => this.#blocks.changesOf(formatConfigResource(address)))
      .filter((each) => this.#staying.has(each) && this.#blocks.schemaOf(each).attributes.has("keepers"));
  }

  /** Whether any expression in the configuration may read this attribute of the resource. */
  isUsed({ resource }: ApplyVertex, attribute: string): boolean {
    if (resource.config.postconditions.length > 0) return true;
    this.#uses ??= this.#blocks.sources.ofEverything();
    const used = this.#uses.attributes.get(resource);
    return used !== undefined && (used.has(attribute) || used.has(undefined));
  }
}
