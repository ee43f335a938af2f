import { formatAbsProviderConfig, formatConfigResource } from "@landform/addrs";
import { expressionsInBody } from "@landform/analysis";
import { addToGroup, memoize } from "@landform/diagnostics";
import type { ResourceInstanceChange } from "@landform/plan";
import type { ConfigVertex, ProviderVertex, ResourceVertex } from "../../graph/vertex.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { blockNameOf, ChangedBlocks } from "../common/changed-blocks.js";
import { argumentTexts, namesOf, referenceTextsOf } from "../common/object-names.js";

type Change = ResourceInstanceChange;

/** Whether the plan keeps the object, with or without an update. */
export function isKept({ address, deposedKey, change: { action } }: Change): boolean {
  return address.resource.mode === "managed" && deposedKey === undefined && (action === "no-op" || action === "update");
}

/**
 * Finds the objects that the plan keeps but that refer to a replaced object, and so may vanish with it. A grant on a
 * replaced database is an example.
 */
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

  /** The objects that the plan keeps and that depend on one of `parents` in any way, even only through `depends_on`. */
  dependentsOf(parents: readonly Change[]): readonly Change[] {
    const blocks = new Set(parents.map(blockNameOf));
    return this.#kept.filter((each) => this.blocks.dependenciesOf(each).some((block) => blocks.has(block)));
  }

  /**
   * Map each kept object that refers to one of `parents` to that parent. An object refers to a parent if one of its
   * arguments has the parent's name, or if its block or its provider configuration reads the parent. `depends_on` alone
   * does not count.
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
    // If no argument is recognized as the parent's name, treat every string argument as a possible name.
    const texts = names.length > 0 ? names : argumentTexts(object, schema);
    return new Set([...referenceTextsOf(object), ...texts.map(({ text }) => text)]);
  }

  /**
   * The strings in the child's arguments, and their segments. For example, the Vault secret `kv/app` gives `kv`, which
   * is the name of its mount.
   */
  #textsOf(child: Change): readonly string[] {
    const texts = argumentTexts(child.change.before, this.blocks.schemaOf(child));
    return texts.flatMap(({ text }) => [text, ...text.split(/[/:.]/)]);
  }

  #blocksReadBy(child: Change): readonly string[] {
    const provider = this.providerOf(child);
    const read = [
      ...this.blocks.suppliersOf(this.blocks.allSourcesOf(child)),
      ...(provider ? this.#inSettingsOf(provider) : []),
    ];
    return read.map(({ address }) => formatConfigResource(address));
  }

  readonly #inSettingsOf = memoize(({ module, config }: ProviderVertex): readonly ResourceVertex[] =>
    config
      ? this.blocks.suppliersOf([this.blocks.sources.ofExpressions(module, [...expressionsInBody(config.body)])])
      : [],
  );
}
