import { formatAbsProviderConfig, formatConfigResource } from "@landform/addrs";
import { expressionsInBody } from "@landform/analysis";
import { addToGroup, memoize } from "@landform/diagnostics";
import type { ResourceInstanceChange } from "@landform/plan";
import type { ConfigVertex, ProviderVertex, ResourceVertex } from "../../graph/vertex.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { blockNameOf, ChangedBlocks } from "../common/changed-blocks.js";
import { argumentTexts, handlesOf, namesOf } from "../common/object-names.js";

type Change = ResourceInstanceChange;

/** Whether the plan keeps the object, with or without an update. */
export function isKept({ address, deposedKey, change: { action } }: Change): boolean {
  return address.resource.mode === "managed" && deposedKey === undefined && (action === "no-op" || action === "update");
}

/** Finds the kept objects that refer to others, and so may vanish with them. */
export class Children {
  readonly blocks: ChangedBlocks;
  readonly #kept: readonly Change[];
  readonly #providers = new Map<string, ProviderVertex>();

  constructor(vertices: readonly ConfigVertex[], { plan, context, schemas, facts }: ApplyRun) {
    const { config, dialect } = context;
    this.blocks = new ChangedBlocks(plan.changes, vertices, { config, dialect, schemas, facts });
    this.#kept = plan.changes.filter(isKept);
    for (const vertex of vertices)
      if (vertex.kind === "provider") this.#providers.set(formatAbsProviderConfig(vertex.address), vertex);
  }

  /** The kept objects that depend on one of `parents` in any way. */
  dependentsOf(parents: readonly Change[]): readonly Change[] {
    const blocks = new Set(parents.map(blockNameOf));
    return this.#kept.filter((each) => this.blocks.dependenciesOf(each).some((block) => blocks.has(block)));
  }

  /**
   * The dependents that hold the name of one of `parents`, or whose block or provider reads it, each with that parent.
   * `depends_on` alone is no reference.
   */
  of(parents: readonly Change[]): ReadonlyMap<Change, Change> {
    const byName = new Map<string, Change[]>();
    for (const parent of parents) for (const name of this.#namesOf(parent)) addToGroup(byName, name, parent);
    const byBlock = Map.groupBy(parents, blockNameOf);
    const wanted = new Set(parents);
    const found = new Map<Change, Change>();
    for (const child of this.dependentsOf(parents)) {
      const dependencies = new Set(this.blocks.dependenciesOf(child));
      const named = this.#textsOf(child)
        .flatMap((text) => byName.get(text) ?? [])
        .find((parent) => dependencies.has(blockNameOf(parent)));
      const instanceOf = (block: string): Change | undefined =>
        this.blocks.counterpartOf(child, block) ?? byBlock.get(block)?.[0];
      const parent =
        named ??
        this.#blocksReadBy(child)
          .map(instanceOf)
          .find((each) => each !== undefined && wanted.has(each));
      if (parent !== undefined) found.set(child, parent);
    }
    return found;
  }

  providerOf({ provider }: Change): ProviderVertex | undefined {
    return this.#providers.get(formatAbsProviderConfig(provider));
  }

  #namesOf(parent: Change): ReadonlySet<string> {
    const { before, after, action } = parent.change;
    const object = action === "create" ? after : before;
    const schema = this.blocks.schemaOf(parent);
    const names = namesOf(object, schema);
    // Without a recognized name, any argument may be one.
    const texts = names.length > 0 ? names : argumentTexts(object, schema);
    return new Set([...handlesOf(object), ...texts.map(({ text }) => text)]);
  }

  /** The texts of its arguments, and their parts: the secret `kv/app` belongs to the mount `kv`. */
  #textsOf(child: Change): readonly string[] {
    const texts = argumentTexts(child.change.before, this.blocks.schemaOf(child));
    return texts.flatMap(({ text }) => [text, ...text.split(/[/:.]/)]);
  }

  #blocksReadBy(child: Change): readonly string[] {
    const provider = this.providerOf(child);
    const read = [
      ...this.blocks.behind(this.blocks.allSourcesOf(child)),
      ...(provider ? this.#inSettingsOf(provider) : []),
    ];
    return read.map(({ address }) => formatConfigResource(address));
  }

  readonly #inSettingsOf = memoize(({ module, config }: ProviderVertex): readonly ResourceVertex[] =>
    config ? this.blocks.behind([this.blocks.sources.ofExpressions(module, [...expressionsInBody(config.body)])]) : [],
  );
}
