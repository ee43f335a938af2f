import { configResourceOf, formatConfigResource } from "@landform/addrs";
import type { Path } from "@landform/cty";
import { addToGroup, memoize } from "@landform/diagnostics";
import { isReplace, type ResourceInstanceChange } from "@landform/plan";
import type { BlockSchema } from "@landform/schema";
import type { ApplyGraphInput } from "../../graph/apply-graph-input.js";
import type { ConfigVertex, ResourceVertex } from "../../graph/vertex.js";
import { resourceSchema } from "../../providers/schemas.js";
import { type BlockInputs, blockInputs } from "./block-inputs.js";
import { type Sources, ValueSources } from "./value-sources.js";

type Input = Omit<ApplyGraphInput, "plan">;

export const blockNameOf = memoize(({ address }: ResourceInstanceChange): string =>
  formatConfigResource(configResourceOf(address)),
);

/**
 * An index of a plan's changes, which finds the block that declares each change and the blocks that its arguments read.
 */
export class ChangedBlocks {
  /** The plan's changes, without the no-ops. */
  readonly changes: readonly ResourceInstanceChange[];
  readonly sources: ValueSources;
  readonly #input: Input;
  readonly #all: readonly ResourceInstanceChange[];
  #byPlace: ReadonlyMap<string, ResourceInstanceChange> | undefined;
  readonly #blocks: ReadonlyMap<string, ResourceVertex>;
  readonly #changes = new Map<string, ResourceInstanceChange[]>();
  readonly #changesByType: ReadonlyMap<string, readonly ResourceInstanceChange[]>;
  readonly #knownSources = memoize((_: ResourceVertex) => new Map<string, Sources>());
  readonly #elementSources = memoize(({ module, config: { forEach } }: ResourceVertex) =>
    forEach === undefined ? [] : [this.sources.ofExpressions(module, [forEach])],
  );
  readonly #inputs = memoize((block: ResourceVertex) =>
    blockInputs(block, resourceSchema(this.#input.schemas, block.provider.provider, block.config)?.block, this.sources),
  );

  constructor(changes: readonly ResourceInstanceChange[], vertices: readonly ConfigVertex[], input: Input) {
    this.changes = changes.filter(({ change }) => change.action !== "no-op");
    this.sources = new ValueSources(vertices, input);
    this.#input = input;
    this.#all = changes;
    this.#changesByType = Map.groupBy(this.changes, typeOf);
    this.#blocks = new Map([...input.facts.keys()].map((vertex) => [formatConfigResource(vertex.address), vertex]));
    for (const change of this.changes) addToGroup(this.#changes, blockNameOf(change), change);
  }

  blockOf(change: ResourceInstanceChange): ResourceVertex | undefined {
    return this.#blocks.get(blockNameOf(change));
  }

  /**
   * The changes of all instances of a block, without the no-ops. `block` is an address without instance keys, such as
   * `module.app.aws_instance.web`, as `dependenciesOf` returns it.
   */
  changesOf(block: string): readonly ResourceInstanceChange[] {
    return this.#changes.get(block) ?? [];
  }

  /**
   * The instance of `block` that has the same instance keys as `change`, and so is most likely the one that `change`
   * reads. For example, `aws_eip.ip[2]` probably reads `aws_instance.web[2]`.
   */
  counterpartOf(change: ResourceInstanceChange, block: string): ResourceInstanceChange | undefined {
    this.#byPlace ??= new Map(
      this.#all
        .filter(({ deposedKey }) => deposedKey === undefined)
        .map((each) => [`${blockNameOf(each)} ${keysOf(each)}`, each]),
    );
    return this.#byPlace.get(`${block} ${keysOf(change)}`);
  }

  /** All changes of the same resource type as `change`, including `change` itself, but without no-ops. */
  changesOfType(change: ResourceInstanceChange): readonly ResourceInstanceChange[] {
    return this.#changesByType.get(typeOf(change)) ?? [];
  }

  dependenciesOf(change: ResourceInstanceChange): readonly string[] {
    const block = this.blockOf(change);
    return (block && this.#input.facts.get(block)?.dependencies) ?? [];
  }

  schemaOf({ provider, address }: ResourceInstanceChange): BlockSchema {
    return resourceSchema(this.#input.schemas, provider.provider, address.resource)?.block ?? noSchema;
  }

  /**
   * For each argument or nested block in `names`, the resources, variables and functions that its value is computed
   * from.
   */
  sourcesOf(change: ResourceInstanceChange, names: readonly string[]): readonly Sources[] {
    const block = this.blockOf(change);
    if (block === undefined) return [];
    const known = this.#knownSources(block);
    return names.map((name) => {
      const sources = known.get(name) ?? this.sources.ofArgument(block, name);
      known.set(name, sources);
      return sources;
    });
  }

  forcingSourcesOf(change: ResourceInstanceChange): readonly Sources[] {
    return this.sourcesOf(change, argumentsAt(change.requiredReplace));
  }

  allSourcesOf(change: ResourceInstanceChange): readonly Sources[] {
    const { attributes, blockTypes } = this.schemaOf(change);
    return [...this.sourcesOf(change, [...attributes.keys(), ...blockTypes.keys()]), ...this.elementSourcesOf(change)];
  }

  /** What `each.value` is computed from: the resources, variables and functions in the block's `for_each`. */
  elementSourcesOf(change: ResourceInstanceChange): readonly Sources[] {
    const block = this.blockOf(change);
    return block === undefined ? [] : this.#elementSources(block);
  }

  /**
   * The blocks that `sources` read, directly or through a data source or an updated resource. For example, a data
   * source that looks up an object by name passes on the value of the block that supplies the name.
   */
  suppliersOf(sources: readonly Sources[]): readonly ResourceVertex[] {
    return [...new Set(blocksIn(this.withPassedOn(sources)))];
  }

  /**
   * `sources`, plus whatever the arguments of the changing blocks among them read, recursively. The search does not go
   * through a block that is replaced or has no change.
   */
  withPassedOn(sources: readonly Sources[]): readonly Sources[] {
    const found = new Set(sources);
    const blocks = new Set(blocksIn(sources));
    // Iterating over the set also visits the blocks that the loop adds to it.
    for (const block of blocks) {
      const [first] = this.changesOf(formatConfigResource(block.address));
      if (first === undefined || isReplace(first.change.action)) continue;
      const passed = this.allSourcesOf(first);
      for (const source of passed) found.add(source);
      for (const other of blocksIn(passed)) blocks.add(other);
    }
    return [...found];
  }

  inputsOf(change: ResourceInstanceChange): BlockInputs | undefined {
    const block = this.blockOf(change);
    return block && this.#inputs(block);
  }
}

/**
 * The mode and type of a resource, without a version suffix, because types such as `kubernetes_secret` and
 * `kubernetes_secret_v1` manage the same objects.
 */
export function typeOf({ address: { resource } }: Pick<ResourceInstanceChange, "address">): string {
  return `${resource.mode} ${resource.type.replace(/_v\d+$/, "")}`;
}

/** The name of the top-level argument or nested block with which each of `paths` starts. */
export function argumentsAt(paths: readonly Path[]): readonly string[] {
  return paths.flatMap(([step]) => (step?.kind === "attribute" ? [step.name] : []));
}

export function blocksIn(sources: readonly Sources[]): readonly ResourceVertex[] {
  return sources.flatMap(({ attributes }) => [...attributes.keys()]);
}

/** The instance keys of a resource instance and of the module instances around it, as one string for comparison. */
function keysOf({ address }: ResourceInstanceChange): string {
  return JSON.stringify([...address.module, address].flatMap(({ key }) => key ?? []));
}

const noSchema: BlockSchema = { attributes: new Map(), blockTypes: new Map() };
