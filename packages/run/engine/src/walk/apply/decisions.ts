import { addToGroup } from "@landform/diagnostics";
import type { ResourceInstanceChange } from "@landform/plan";
import type { ApplyGraphInput } from "../../graph/apply-graph-input.js";
import type { ChangeGroup } from "../../graph/ordering/change-groups.js";
import { conditionalParents } from "../../graph/ordering/connect-conditional.js";
import { type Sources, ValueSources } from "../../graph/value-sources.js";
import { type ApplyVertex, type DestroyVertex, isConfigVertex, type Vertex } from "../../graph/vertex.js";
import type { Findings } from "../../resource/findings.js";

/**
 * What an apply has decided about its conditional changes. The graph is that of the worst case. Where it would destroy the
 * old object of a conditional replacement first, that step is only postponed, and is taken when the object or one that it
 * depends on turns out to need replacing.
 */
export class Decisions {
  readonly #parents: ReadonlyMap<ApplyVertex, readonly ChangeGroup[]>;
  readonly #dependents = new Map<ChangeGroup, ApplyVertex[]>();
  readonly #groups = new Map<Vertex, ChangeGroup[]>();
  readonly #findUses: () => Sources;
  #uses: Sources | undefined;
  readonly #staying = new Set<Vertex>();
  readonly #postponed = new Map<ResourceInstanceChange, DestroyVertex>();
  readonly #destructions = new Map<ApplyVertex, Promise<Findings>>();

  constructor(vertices: readonly Vertex[], input: ApplyGraphInput) {
    this.#parents = conditionalParents(vertices, input);
    this.#findUses = () => new ValueSources(vertices.filter(isConfigVertex), input).ofEverything();
    for (const [vertex, groups] of this.#parents)
      for (const group of groups) addToGroup(this.#dependents, group, vertex);
    for (const group of this.#dependents.keys())
      for (const member of group.members) addToGroup(this.#groups, member, group);
  }

  /** Everything that must precede this destruction is done or postponed, and its provider is configured. */
  postpone(vertex: DestroyVertex): void {
    this.#postponed.set(vertex.change, vertex);
  }

  /** Undefined unless the walk has passed the step that destroys the old object before the new one is made. */
  postponedFor({ change }: ApplyVertex): DestroyVertex | undefined {
    return this.#postponed.get(change);
  }

  stays(vertex: ApplyVertex): void {
    this.#staying.add(vertex);
  }

  /** Whether all the conditional changes that `vertex` depends on have kept their objects. */
  haveParentsStayed(vertex: ApplyVertex): boolean {
    return (this.#parents.get(vertex) ?? []).every(({ members }) => members.every((each) => this.#staying.has(each)));
  }

  /** The conditional changes that depend on `vertex`, however indirectly. */
  dependentsOf(vertex: ApplyVertex): readonly ApplyVertex[] {
    return (this.#groups.get(vertex) ?? []).flatMap((group) => this.#dependents.get(group) ?? []);
  }

  /** Several parents may need the same object gone. */
  destroyOnce(vertex: ApplyVertex, destroy: () => Promise<Findings>): Promise<Findings> {
    const destruction = this.#destructions.get(vertex) ?? destroy();
    this.#destructions.set(vertex, destruction);
    return destruction;
  }

  /** Whether anything may read this attribute of the block's objects. */
  isUsed({ resource }: ApplyVertex, attribute: string): boolean {
    if (resource.config.postconditions.length > 0) return true;
    this.#uses ??= this.#findUses();
    const used = this.#uses.attributes.get(resource);
    return used !== undefined && (used.has(attribute) || used.has(undefined));
  }
}
