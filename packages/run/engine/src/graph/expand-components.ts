import {
  type AbsResourceInstance,
  formatAbsResource,
  formatAbsResourceInstance,
  formatModule,
  formatModuleInstance,
  formatResource,
  isPattern,
  moduleOf,
  parseTarget,
  type Target,
} from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { moduleAt } from "@landform/config";
import { abridge, type Diagnostic, DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import { didYouMean } from "@landform/hcl";
import { componentMembers, isMove, type Plan } from "@landform/plan";
import type { State } from "@landform/state";
import { modulesIn } from "../config-tree.js";
import { declaredComponents } from "../declared-components.js";
import { errorAt } from "../diagnostics.js";
import { resourceConfig } from "../evaluate/resource-config.js";
import { storedInstances } from "../state-index.js";
import { TargetSet } from "./target-set.js";

interface Addresses {
  readonly targets: readonly string[];
  readonly excludes: readonly string[];
}

/** A `-target=component.KEY`, with the addresses in the state that have its prefix and no block. */
export interface ComponentTarget {
  readonly text: string;
  readonly undeclared: readonly string[];
}

export interface ExpandedAddresses extends Addresses {
  readonly componentTargets?: readonly ComponentTarget[];
}

interface Declarations {
  readonly config: ModuleNode;
  readonly state?: State;
}

interface Surroundings extends Declarations {
  /** With the moves applied. */
  readonly state: State;
  readonly moved: readonly { readonly from: AbsResourceInstance; readonly to: AbsResourceInstance }[];
}

/** `component.KEY` has the form of a resource's address. */
type ComponentAddress = Exclude<Target, { readonly kind: "module" }>;

/** A component, as the configuration declares it now. */
interface Component {
  readonly address: ComponentAddress;
  /** The addresses of its resources, data sources and modules, with those of nested components. */
  readonly members: readonly string[];
  readonly contains: (object: AbsResourceInstance) => boolean;
}

/**
 * Replace each `component.KEY` with the addresses of its members, which a saved plan can store and every tool can apply.
 * One that has no members is reported and stays, because a list without targets would select everything.
 */
export function expandComponents(given: Addresses, within: Surroundings, diags: DiagnosticSink): ExpandedAddresses {
  if (within.config.module.stackComponents !== undefined)
    return { targets: given.targets.map(asCall), excludes: given.excludes.map(asCall), componentTargets: [] };
  const expand = (texts: readonly string[], extras: typeof formerAddresses): readonly string[] =>
    texts.flatMap((text) => {
      const component = resolveComponent(text, within, diags);
      return component?.members.length ? [...component.members, ...extras(component, within)] : text;
    });
  return {
    targets: expand(given.targets, formerAddresses),
    excludes: expand(given.excludes, undeclaredWithPrefix),
    componentTargets: given.targets.flatMap((text) => {
      const component = resolveComponent(text, within, new DiagnosticList());
      return component === undefined ? [] : { text, undeclared: undeclaredWithPrefix(component, within) };
    }),
  };
}

/** Replace each `component.KEY` of `-replace` with the objects that its members have. Nothing else can be replaced. */
export function expandReplacements(
  texts: readonly string[],
  within: Required<Declarations>,
  diags: DiagnosticSink,
): readonly string[] {
  if (within.config.module.stackComponents !== undefined) return texts.map(asCall);
  return texts.flatMap((text) => {
    const component = resolveComponent(text, within, diags);
    if (component === undefined) return text;
    return storedInstances(within.state)
      .filter((address) => address.resource.mode === "managed" && component.contains(address))
      .map((address) => formatAbsResourceInstance(address));
  });
}

/** In a Terraform Stack, `component.NAME` is the call `module.NAME`. */
function asCall(text: string): string {
  return text.replace(/^component\./, "module.");
}

/**
 * The component that `text` names, or undefined for any other address. An unknown one is reported, and has no members.
 * A resource of the type `component` wins, even if only the state has it.
 */
export function resolveComponent(text: string, within: Declarations, diags: DiagnosticSink): Component | undefined {
  const { config, state } = within;
  if (isComponentPattern(text, within)) diags.add(componentPattern(text));
  const address = componentAddress(text, config);
  if (address === undefined || state?.resources.has(formatAbsResource(address))) return undefined;
  const members = componentMembers(text, declaredComponents(config));
  if (members.length === 0) diags.add(unknownComponent(text, config));
  const targets = new TargetSet(members.flatMap((member) => parseTarget(member) ?? []));
  return { address, members, contains: (object) => targets.contains(object) };
}

/** Expand the components in the options, for a plan that has been made from `config`. */
export function expandComponentsOfPlan(
  { targets = [], excludes = [] }: { readonly [Option in keyof Addresses]?: Addresses[Option] | undefined },
  config: ModuleNode,
  plan: Plan,
  diags: DiagnosticSink,
): Addresses {
  const moved = plan.changes
    .filter(isMove)
    .map(({ previousAddress, address }) => ({ from: previousAddress, to: address }));
  const expanded = expandComponents({ targets, excludes }, { config, state: plan.previousRunState, moved }, diags);
  return { targets: expanded.targets, excludes: expanded.excludes };
}

/** Undefined if `text` has another form, or names a declared resource of the type `component`. */
export function componentAddress(text: string, config: ModuleNode): ComponentAddress | undefined {
  const target = text.includes("component") && !isPattern(text) ? parseTarget(text) : undefined;
  if (target === undefined || target.kind === "module") return undefined;
  const { module, resource } = target;
  if (resource.mode !== "managed" || resource.type !== "component") return undefined;
  const node = moduleAt(config, moduleOf(module));
  return node && resourceConfig(node.module, resource) ? undefined : target;
}

/** Where the members' objects move from, since a move cannot be planned in part. */
function formerAddresses({ contains }: Component, { moved }: Surroundings): readonly string[] {
  return moved
    .filter(({ from, to }) => contains(to) && !contains(from))
    .map(({ from }) => formatAbsResourceInstance(from));
}

/** These may have been members. Only their names say so, which is reason enough to spare them, but not to destroy them. */
function undeclaredWithPrefix({ address: component }: Component, { config, state }: Surroundings): readonly string[] {
  const path = moduleOf(component.module);
  const node = moduleAt(config, path);
  if (node === undefined) return [];
  const prefix = `${component.resource.name}_`;
  const names = [...state.resources.values()].flatMap(({ module, resource }) => {
    if (path.some((name, depth) => module[depth]?.name !== name)) return [];
    const call = module[path.length]?.name;
    if (call !== undefined) return call.startsWith(prefix) && !node.children.has(call) ? formatModule([call]) : [];
    return resource.name.startsWith(prefix) && !resourceConfig(node.module, resource) ? formatResource(resource) : [];
  });
  return Array.from(new Set(names), (name) => beside(component, name));
}

/** The address of `name` in the module of `component`. */
function beside({ module }: ComponentAddress, name: string): string {
  return module.length === 0 ? name : `${formatModuleInstance(module)}.${name}`;
}

function unknownComponent(text: string, config: ModuleNode): Diagnostic {
  const known = [...declaredComponents(config).keys()];
  const advice =
    known.length === 0
      ? " This configuration has none."
      : didYouMean(text, known) || ` The components are ${abridge(known, 10).join(", ")}.`;
  const detail = `${text} is not a component that declares a resource, a data source or a module.${advice}`;
  return errorAt(undefined, "Unknown component", detail);
}

/** Such a pattern would match nothing, so that `-exclude` would spare nothing. */
function isComponentPattern(text: string, { config, state }: Declarations): boolean {
  if (!isPattern(text) || !/(?:^|[.*])(?<!\bmodule\.)component\.[^.]+$/.test(text)) return false;
  const declared = [...modulesIn(config)].flatMap(({ module }) => [...module.managedResources.values()]);
  const stored = Array.from(state?.resources.values() ?? [], ({ resource }) => resource);
  const isReal = [...declared, ...stored].some(({ type }) => type.endsWith("component"));
  return !isReal && declaredComponents(config).size > 0;
}

function componentPattern(text: string): Diagnostic {
  const detail = `A pattern matches only resources, so ${text} would select nothing. Name each component in full.`;
  return errorAt(undefined, "Pattern of components", detail);
}
