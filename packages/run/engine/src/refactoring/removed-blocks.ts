import {
  type ConfigResource,
  formatAbsResourceInstance,
  formatConfigResource,
  formatModule,
  type RemoveEndpoint,
} from "@landform/addrs";
import type { ModuleNode, ProvisionerConfig } from "@landform/config";
import { moduleAt } from "@landform/config";
import { type Diagnostic, memoize, type SourceRange } from "@landform/diagnostics";
import { type Dialect, hasFeature } from "@landform/dialect";
import type { Block } from "@landform/hcl";
import { isForgettingReplace, type ResourceInstanceChange } from "@landform/plan";
import { modulesIn } from "../config-tree.js";
import { errorAt, warningAt } from "../diagnostics.js";
import { resourceConfig } from "../evaluate/resource-config.js";

/** What a `removed` block says of everything that it names. */
export interface RemovedBlock {
  /** How deeply the module that declares the block is nested. */
  readonly depth: number;
  /** Absolute. */
  readonly from: RemoveEndpoint;
  /** Destroy what is removed, or only forget it? */
  readonly destroy: boolean;
  readonly provisioners: readonly ProvisionerConfig[];
  readonly connection?: Block;
  readonly range: SourceRange;
}

/** All `removed` blocks of a configuration. Where one says nothing, Terraform destroys and OpenTofu forgets. */
export function removedBlocks(config: ModuleNode, dialect: Dialect): readonly RemovedBlock[] {
  return [...modulesIn(config)].flatMap(({ path, module }) =>
    module.removed.map((removed) => ({
      ...removed,
      depth: path.length,
      from: absolute(path, removed.from),
      destroy: removed.destroy ?? hasFeature(dialect, "removedDestroysByDefault"),
    })),
  );
}

function absolute(path: readonly string[], from: RemoveEndpoint): RemoveEndpoint {
  if (from.kind === "module") return { kind: "module", module: [...path, ...from.module] };
  const { module, resource } = from.address;
  return { kind: "resource", address: { module: [...path, ...module], resource } };
}

/**
 * The block that decides whether a resource is destroyed or forgotten. OpenTofu takes the last that covers it.
 * Terraform forgets it if the block for it or for any module around it says so.
 */
export function removalOf(
  blocks: readonly RemovedBlock[],
  address: ConfigResource,
  dialect: Dialect,
): RemovedBlock | undefined {
  const covering = blocksCovering(blocks, address);
  if (hasFeature(dialect, "removedBlocksByPosition")) return covering.at(-1);
  const effective = [...Map.groupBy(covering, addressOf).values()].map((duplicates) =>
    duplicates.reduce(preferredDuplicate),
  );
  return effective.find(({ destroy }) => !destroy) ?? effective[0];
}

/** Of two blocks for one address Terraform takes the first, except that a child module decides about a module. */
function preferredDuplicate(first: RemovedBlock, second: RemovedBlock): RemovedBlock {
  return first.from.kind === "module" && second.depth > first.depth ? second : first;
}

/**
 * The block whose provisioners run for a resource. OpenTofu takes the first that covers it, even one for its module.
 * Terraform takes the last one for the resource itself, in the outermost module that has any.
 */
export function provisioningRemovalOf(
  blocks: readonly RemovedBlock[],
  address: ConfigResource,
  dialect: Dialect,
): RemovedBlock | undefined {
  const covering = blocksCovering(blocks, address);
  if (hasFeature(dialect, "removedBlocksByPosition")) return covering[0];
  const own = covering.filter(({ from }) => from.kind === "resource");
  return own.findLast(({ depth }) => depth === own[0]?.depth);
}

/** The blocks for a resource and the modules around it, in the order of `blocks`. */
function blocksCovering(blocks: readonly RemovedBlock[], address: ConfigResource): readonly RemovedBlock[] {
  const entries = entriesByAddress(blocks);
  const modules = address.module.map((_, index) => formatModule(address.module.slice(0, index + 1)));
  return [...modules, formatConfigResource(address)]
    .flatMap((name) => entries.get(name) ?? [])
    .sort(([a], [b]) => a - b)
    .map(([, block]) => block);
}

const entriesByAddress = memoize((blocks: readonly RemovedBlock[]) =>
  Map.groupBy(blocks.entries(), ([, block]) => addressOf(block)),
);

function addressOf({ from }: RemovedBlock): string {
  return from.kind === "module" ? formatModule(from.module) : formatConfigResource(from.address);
}

/** Report blocks about what is still declared. */
export function stillDeclared(
  blocks: readonly RemovedBlock[],
  config: ModuleNode,
  dialect: Dialect,
): readonly Diagnostic[] {
  return blocks.flatMap(({ from, range }) => {
    const node = moduleAt(config, from.kind === "module" ? from.module : from.address.module);
    if (node === undefined) return [];
    if (from.kind === "module") return [declared("module", formatModule(from.module), range, node.call, dialect)];
    const resource = resourceConfig(node.module, from.address.resource);
    if (resource === undefined) return [];
    return [declared("resource", formatConfigResource(from.address), range, resource, dialect)];
  });
}

/** OpenTofu points at the `removed` block, Terraform at what it is about. */
function declared(
  what: "module" | "resource",
  name: string,
  removal: SourceRange,
  block: { readonly range: SourceRange } | undefined,
  dialect: Dialect,
): Diagnostic {
  const detail = `A removed block names ${name}, but its ${what} block is still in the configuration. Delete one of the two blocks.`;
  return dialect.name === "terraform"
    ? errorAt(block?.range, `Removed ${what} still exists`, detail)
    : errorAt(removal, `Removed ${what} block still exists`, detail);
}

/** Terraform's warning of all that it is going to forget. */
export function forgottenObjects(changes: readonly ResourceInstanceChange[]): readonly Diagnostic[] {
  const forgotten = changes.filter(({ change }) => change.action === "forget" || isForgettingReplace(change.action));
  if (forgotten.length === 0) return [];
  const names = forgotten.map(({ address }) => ` - ${formatAbsResourceInstance(address)}`).sort();
  const detail = `These objects will be removed from the state, but will continue to exist:\n${names.join("\n")}\n\nTo manage one again later, import it.`;
  return [warningAt(undefined, "Some objects will no longer be managed by Terraform", detail)];
}
