import path from "node:path";
import { argumentOf, keysOf } from "@landform/analysis";
import type { ResourceConfig } from "@landform/config";
import type { SourceRange } from "@landform/diagnostics";
import { soleOwner } from "../picture/upstream.js";
import { type BlockReads, blockReadsIn } from "./block-reads.js";
import {
  type Collection,
  computedKey,
  computedKeyDoubt,
  either,
  type Flow,
  type Key,
  memberOf,
  noted,
  record,
  recordOf,
  soleCollection,
  subjectAt,
  unrelated,
} from "./flow.js";
import type { LinkedRoot } from "./linked-root.js";
import { ModuleFlows } from "./module-flows.js";
import type { Subject } from "./subject.js";
import { UnitFlows } from "./unit-flows.js";

/** What a root can know of the others. */
export interface OtherRoots {
  readonly named: (name: string) => RootFlows | undefined;
  readonly unitIn: (directory: string) => RootFlows | undefined;
  /**
   * The outputs of the roots that a read may mean, each with a doubt. `cause` says why the read is unclear. Without it, the
   * read names a state that no root is known to own.
   */
  readonly possibleOutputs: (cause?: string) => Flow;
  /** Called for a read that fails unless the state has an output which its root no longer declares. */
  readonly onUndeclared?: (read: { reader: RootFlows; owner: RootFlows; output: string; range: SourceRange }) => void;
}

/** The flows of one root: what it takes from other roots, and what it gives them. */
export class RootFlows {
  readonly root: LinkedRoot;
  readonly modules: ModuleFlows | undefined;
  readonly #subjects: readonly Subject[];
  readonly #others: OtherRoots;
  readonly #unit: UnitFlows | undefined;
  readonly #reads: ReadonlyMap<string, LinkedRoot["reads"]>;

  constructor(root: LinkedRoot, subjects: readonly Subject[], others: OtherRoots) {
    this.root = root;
    this.#subjects = subjects;
    this.#others = others;
    this.#reads = Map.groupBy(root.reads, ({ address }) => address);
    this.#unit = root.syntax && new UnitFlows(root.syntax, (...request) => this.#dependencyOutputs(...request));
    this.modules =
      root.loaded &&
      new ModuleFlows(root.loaded.project.root, {
        subjects,
        variable: (name) => this.#variable(name),
        stateRead: (...request) => this.#stateRead(...request),
      });
  }

  /** The outputs that the root declares, and one that is the subject although its module has not been read. */
  outputs(): Collection {
    const declared = this.modules?.node.module.outputs ?? new Map();
    const assumed = this.#subjects.filter(({ module, symbol }) => module.length === 0 && symbol.startsWith("output."));
    const names = [...declared.keys(), ...assumed.map(({ symbol }) => symbol.slice("output.".length))];
    return record(names, (name) => this.modules?.value(`output.${name}`) ?? subjectAt(assumed[0]?.path ?? []));
  }

  *blockReads(): Iterable<BlockReads> {
    if (this.modules) yield* blockReadsIn(this.modules);
    if (this.#unit === undefined) return;
    yield* this.#unit.blockReads();
    // The inputs of a module that has not been read are users themselves.
    if (this.root.hasWholeModule) return;
    const inputs = this.#unit.inputs();
    const names = soleCollection(inputs)?.names;
    if (names === undefined) yield { address: "inputs", flows: [inputs] };
    for (const name of names ?? []) yield { address: `inputs.${name}`, flows: [memberOf(inputs, name)] };
  }

  /** What the blocks take, and the values that a plan evaluates even if nothing takes them. */
  *allFlows(): Iterable<Flow> {
    if (this.modules) yield* this.modules.allValues();
    for (const { flows } of this.blockReads()) yield* flows;
    if (this.#unit) yield this.#unit.inputs();
  }

  #variable(name: string): Flow {
    if (this.#unit) return memberOf(this.#unit.inputs(), name);
    const wired = this.root.source.settings.inputs.findLast(({ variable }) => variable === name);
    const owner = wired && this.#others.named(wired.root);
    return owner ? memberOf(owner.outputs(), wired.output) : unrelated;
  }

  #dependencyOutputs(file: string | undefined, label: string, hasMocks: boolean): Flow {
    if (file === undefined) {
      const cause = `The config_path of dependency.${label} is not known before planning. A literal path would settle it.`;
      return this.#others.possibleOutputs(cause);
    }
    const owner = this.#others.unitIn(path.dirname(file));
    return owner ? this.#outputsOf(owner, () => hasMocks) : unrelated;
  }

  #stateRead(address: string, block: ResourceConfig, wanted: readonly Key[]): Flow {
    const all = this.#reads.get(address) ?? [];
    const isSelected = (key: string | undefined, at: number): boolean =>
      key === undefined || typeof wanted[at] !== "string" || wanted[at] === key;
    const reads = all.filter(({ keys }) => keys.every(isSelected));
    // Instances that read the same state are one read.
    const distinct = [...new Map(reads.map((read) => [JSON.stringify(read.location), read])).values()];
    const cause = `${address} has no instance with the values that the files give. A root block with the other values would settle it.`;
    const found =
      all.length === 0 ? this.#others.possibleOutputs(cause) : either(distinct.map((read) => this.#outputsRead(read)));
    const outputs =
      distinct.length > 1 && wanted.includes(computedKey) ? noted(found, { doubt: computedKeyDoubt }) : found;
    return recordOf(block.type === "tfe_outputs" ? { values: outputs, nonsensitive_values: outputs } : { outputs });
  }

  #outputsRead({ address, block, location, owners }: LinkedRoot["reads"][number]): Flow {
    if (location === undefined) {
      const cause = `The state that ${address} reads is not known before planning. Giving its variables values in a root block would settle it.`;
      return this.#others.possibleOutputs(cause);
    }
    if (owners.length === 0) return this.#others.possibleOutputs();
    const defaults = argumentOf(block.body, "defaults");
    const hasDefault = (name: string): boolean =>
      defaults !== undefined && (defaults.kind !== "object" || keysOf(defaults).some((key) => key.name === name));
    const outputs = either(
      owners.flatMap(({ name }) => this.#others.named(name) ?? []).map((owner) => this.#outputsOf(owner, hasDefault)),
    );
    const detail = `Several servers have the state that ${address} reads. Naming the server there would settle it.`;
    return soleOwner(owners) === undefined
      ? noted(outputs, { doubt: { reason: "unknown-upstream", detail } })
      : outputs;
  }

  #outputsOf(owner: RootFlows, hasDefault: (name: string) => boolean): Flow {
    const onMissing = (name: string, range: SourceRange): void => {
      if (owner.root.hasWholeModule && !hasDefault(name))
        this.#others.onUndeclared?.({ reader: this, owner, output: name, range });
    };
    return { ...owner.outputs(), onMissing };
  }
}

/** The flows of several roots, which read each other. */
export function flowsOfRoots(
  roots: readonly LinkedRoot[],
  subjectsOf: (root: LinkedRoot) => readonly Subject[],
  rest: Pick<OtherRoots, "possibleOutputs" | "onUndeclared">,
): readonly RootFlows[] {
  const others: OtherRoots = {
    ...rest,
    named: (name) => byName.get(name),
    unitIn: (directory) => units.get(directory),
  };
  const all = roots.map((root) => new RootFlows(root, subjectsOf(root), others));
  const byName = new Map(all.map((flows) => [flows.root.source.name, flows]));
  const units = new Map(all.map((flows) => [flows.root.source.unit?.directory, flows]));
  return all;
}
