import { type AbsResource, configResourceOf, formatConfigResource, type InstanceKey } from "@landform/addrs";
import type { ModuleNode, ResourceConfig } from "@landform/config";
import { attributeStep, concealingMarks, type Path, type PathMarks, plainKey, secretLabelsOf } from "@landform/cty";
import { memoize } from "@landform/diagnostics";
import { type Dialect, hasFeature } from "@landform/dialect";
import type { Body } from "@landform/hcl";
import {
  anySecret,
  attributesOf,
  blocksOf,
  hasNestedContent,
  ModuleTaints,
  type ReceivedSecrets,
  type SensitiveNames,
} from "./module-taints.js";
import { isPosition, memberOf, objectOf, type Taint, union, wholly } from "./taint.js";

/** The stored values that come from a secret, although the state does not mark them. */
export interface ConcealedParts {
  /** The label of a root output's secret. Undefined if it has none. */
  readonly outputLabel: (name: string) => string | undefined;
  /** The marks for a resource's arguments and block types. */
  readonly argumentsOf: (address: AbsResource) => readonly PathMarks[];
  /** The marks for those of `paths` in a resource that come from a secret. */
  readonly among: (address: AbsResource, paths: readonly Path[]) => readonly PathMarks[];
}

/** Whether the code gives a secret to an argument of a resource's block, or to `output.NAME`, that the last apply did not. */
export type IsNewlyMarked = (block: string, argument?: string) => boolean;

interface Sources {
  /** Given if the state has a complete record of marks. Nothing else is then left to find. */
  readonly isNewlyMarked?: IsNewlyMarked | undefined;
  readonly ignoresNonsensitive?: boolean | undefined;
  readonly received?: ReceivedSecrets | undefined;
  readonly sensitiveNames?: SensitiveNames;
  /** The places where stored objects are known to be concealed. */
  readonly copies?: readonly {
    readonly address: AbsResource & { readonly key?: InstanceKey };
    readonly paths: readonly PathMarks[];
  }[];
}

/**
 * Follow the configuration's references, for views of a state. A state has no marks for the copies that providers make,
 * the secrets of other states, the nested blocks of a `dynamic` block and, in some releases, the sensitive outputs of
 * modules. Undefined if there are none of these.
 */
export function concealedParts(
  root: ModuleNode,
  dialect: Dialect,
  { received, sensitiveNames = () => [], copies: found = [], isNewlyMarked, ignoresNonsensitive }: Sources = {},
): ConcealedParts | undefined {
  const losesOutputs = hasFeature(dialect, "moduleOutputsLoseSensitivity") && callsSensitiveOutput(root);
  const copies = copyTaints(found);
  const lost =
    losesOutputs || received !== undefined || copies.size > 0
      ? new ModuleTaints(root, undefined, { depth: 0, received, losesOutputs, copies, ignoresNonsensitive })
      : undefined;
  const all = nestsInDynamic(root) ? new ModuleTaints(root, undefined, { depth: 0, sensitiveNames }) : undefined;
  if (lost === undefined && all === undefined) return undefined;
  const outputLabel = (name: string) =>
    isNewlyMarked?.(`output.${name}`) === false ? undefined : wholly([lost?.output(name) ?? false]) || undefined;
  const taintOfResource = (address: AbsResource): Taint => {
    const { module, resource } = address;
    const { mode, type, name } = resource;
    const inModule = (taints: ModuleTaints | undefined) =>
      module.reduce((outer, step) => outer?.child(step.name), taints);
    const taint = union([
      inModule(lost)?.arguments(mode === "data", type, name) ?? false,
      inModule(all)?.secretBlocks(mode === "data", type, name) ?? false,
    ]);
    if (isNewlyMarked === undefined || typeof taint !== "object") return taint;
    const block = formatConfigResource(configResourceOf(address));
    // This resource copies its input.
    const sourceOf = (name: string): string => (type === "terraform_data" && name === "output" ? "input" : name);
    return objectOf([...taint].filter(([each]) => isNewlyMarked(block, sourceOf(each))));
  };
  const marksAt = (taint: Taint, paths: readonly Path[]): readonly PathMarks[] =>
    paths.flatMap((path) => {
      const secretLabel = wholly([namesOf(path).reduce(memberOf, taint)]);
      return secretLabel === false ? [] : [{ path, marks: concealingMarks(secretLabel) }];
    });
  return {
    outputLabel,
    among: (address, paths) => marksAt(taintOfResource(address), paths),
    argumentsOf(address) {
      const taint = taintOfResource(address);
      return marksAt(taint, typeof taint === "object" ? Array.from(taint.keys(), (name) => [attributeStep(name)]) : []);
    },
  };
}

/** A function that gives `label` for a root output that uses one of `objects`, or with `missingModules` a module that is not installed. */
export function outputsUsing(
  root: ModuleNode,
  objects: readonly AbsResource[],
  { label, missingModules }: { readonly label: string; readonly missingModules: boolean },
): (name: string) => string | undefined {
  const paths = [{ path: [], marks: concealingMarks(label) }];
  const copies = copyTaints(objects.map((address) => ({ address, paths })));
  const taints = new ModuleTaints(root, undefined, {
    depth: 0,
    copies,
    missingModule: missingModules ? label : undefined,
  });
  return (name) => (wholly([taints.output(name)]) === false ? undefined : label);
}

/**
 * A function that lists the arguments of a resource which its schema calls sensitive and which are given a secret. In a
 * state, they have the same mark as those that are given a plain value.
 */
export function secretArguments(
  root: ModuleNode,
  sensitiveNames: SensitiveNames,
): (address: AbsResource) => readonly string[] {
  const taints = new ModuleTaints(root, undefined, { depth: 0, sensitiveNames });
  return ({ module, resource: { mode, type, name } }) => {
    const inModule = module.reduce<ModuleTaints | undefined>((outer, step) => outer?.child(step.name), taints);
    return inModule?.secretArguments(mode === "data", type, name) ?? [];
  };
}

/** The places to which a configuration gives a secret, as lists of names. `*` is any member, and blocks have no index. */
interface MarkedByCode {
  readonly inResource: (address: AbsResource) => readonly (readonly string[])[];
  readonly inOutput: (name: string) => readonly (readonly string[])[];
}

/** Follow every secret, for views of a state that was written before the configuration marked it. */
export function markedByCode(
  root: ModuleNode,
  received: ReceivedSecrets | undefined,
  sensitiveNames: SensitiveNames,
): MarkedByCode {
  const taints = new ModuleTaints(root, undefined, { depth: 0, received, sensitiveNames });
  return {
    inOutput: (name) => placesIn(root.module.outputs.get(name)?.sensitive === true ? anySecret : taints.output(name)),
    inResource({ module, resource: { mode, type, name } }) {
      const inModule = module.reduce<ModuleTaints | undefined>((outer, step) => outer?.child(step.name), taints);
      return placesIn(inModule?.nestedArguments(mode === "data", type, name) ?? false);
    },
  };
}

/** A place to which a configuration gives a secret. `block` is the address of a resource without keys, or `output.NAME`. */
export interface SecretPlace {
  readonly block: string;
  readonly names: readonly string[];
}

/** All the places of `markedByCode`. `markedNames` lists the attributes of a resource's block that are known to be sensitive. */
export function secretPlacesInCode(
  root: ModuleNode,
  received: ReceivedSecrets | undefined,
  markedNames: (block: string) => readonly string[],
): readonly SecretPlace[] {
  const blocks = resourceBlocks(root);
  const addresses = Map.groupBy(blocks, ({ resource }) => resource);
  // What an argument holds is known more exactly from its expression.
  const sensitiveNames: SensitiveNames = (resource) =>
    (addresses.get(resource) ?? [])
      .flatMap(({ block }) => markedNames(block))
      .filter((name) => !attributesOf(resource.body).has(name));
  const code = markedByCode(root, received, memoize(sensitiveNames));
  const inOutputs = [...root.module.outputs.keys()].flatMap((name) =>
    code.inOutput(name).map((names) => ({ block: `output.${name}`, names })),
  );
  const inResources = blocks.flatMap(({ block, path, resource }) =>
    code
      .inResource({ module: path.map((name) => ({ name, key: undefined })), resource })
      .map((names) => ({ block, names })),
  );
  return [...inResources, ...inOutputs];
}

interface ResourceBlock {
  readonly block: string;
  readonly path: ModuleNode["path"];
  readonly resource: ResourceConfig;
}

function resourceBlocks({ path, module, children }: ModuleNode): readonly ResourceBlock[] {
  const own = [...module.managedResources.values(), ...module.dataResources.values()];
  return [
    ...own.map((resource) => ({ block: formatConfigResource({ module: path, resource }), path, resource })),
    ...[...children.values()].flatMap(resourceBlocks),
  ];
}

/** A provider may store a list as a set, in another order, so a position stands for any member. */
function placesIn(taint: Taint): readonly (readonly string[])[] {
  if (typeof taint !== "object") return taint === false ? [] : [[]];
  return [...taint].flatMap(([name, inner]) => placesIn(inner).map((rest) => [isPosition(name) ? "*" : name, ...rest]));
}

/** Undefined stands for a position in a list. */
function namesOf(path: Path): readonly (string | undefined)[] {
  return path.map(plainKey).map((key) => (typeof key === "string" ? key : undefined));
}

/** By the address of the resource's block, and then by the key of an instance. */
function copyTaints(copies: NonNullable<Sources["copies"]>): ReadonlyMap<string, Taint> {
  const taints = new Map<string, Taint[]>();
  for (const { address, paths } of copies.filter((each) => each.paths.length > 0)) {
    const block = formatConfigResource(configResourceOf(address));
    const found = paths.map(({ path, marks }) =>
      [address.key, ...path.map(plainKey)].reduceRight<Taint>(
        (inner, name) => objectOf([[String(name ?? "*"), inner]]),
        secretLabelsOf(marks)[0] ?? false,
      ),
    );
    taints.getOrInsert(block, []).push(...found);
  }
  return new Map(Array.from(taints, ([block, found]) => [block, union(found)]));
}

/**
 * The resources and module calls whose instance keys are computed from received secrets, as `TYPE.NAME` and `module.NAME`
 * in any module. The keys of a received map are often plain names, so they count only with `withReceivedKeys`.
 */
export function secretKeyBlocks(root: ModuleNode, received: ReceivedSecrets, withReceivedKeys = false): Set<string> {
  const keys = withReceivedKeys ? "received" : "computed";
  return new Set(new ModuleTaints(root, undefined, { depth: 0, received, keys }).secretKeyBlocks());
}

/** The same for the keys that are computed from the concealed parts of stored objects, or from a module's sensitive output. */
export function copiedKeyBlocks(root: ModuleNode, copies: NonNullable<Sources["copies"]>): readonly string[] {
  const trace = { depth: 0, copies: copyTaints(copies), losesOutputs: true };
  return new ModuleTaints(root, undefined, trace).secretKeyBlocks();
}

function nestsInDynamic({ module, children }: ModuleNode): boolean {
  const nests = (body: Body): boolean => blocksOf(body).some((block) => hasNestedContent(block) || nests(block.body));
  const resources = [...module.managedResources.values(), ...module.dataResources.values()];
  return resources.some(({ body }) => nests(body)) || [...children.values()].some(nestsInDynamic);
}

export function callsSensitiveOutput({ children }: ModuleNode): boolean {
  return [...children.values()].some(
    (child) => [...child.module.outputs.values()].some(({ sensitive }) => sensitive) || callsSensitiveOutput(child),
  );
}
