import { formatAbsProviderConfig, formatModule, type Module, moduleOf } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { moduleAt } from "@landform/config";
import type { Diagnostic } from "@landform/diagnostics";
import { commandOf, type Dialect } from "@landform/dialect";
import type { ResourceState } from "@landform/state";
import { addressWords, objectsIn, someAddresses } from "../address-words.js";
import { modulesIn, nearestModule } from "../config-tree.js";
import { errorAt } from "../diagnostics.js";
import { resourceConfig } from "../evaluate/resource-config.js";
import { notPresent } from "../providers/provider-for.js";
import type { StateIndex } from "../state-index.js";

interface Input {
  readonly config: ModuleNode;
  readonly state: StateIndex;
  readonly dialect: Dialect;
}

/**
 * The errors for resources that have lost both their block and their provider configuration: one for each module call that
 * is gone, and one for each other provider block.
 */
export function removedProviderErrors(stranded: readonly ResourceState[], input: Input): readonly Diagnostic[] {
  const withObjects = stranded.filter(({ instances }) => instances.size > 0);
  const groups = Map.groupBy(withObjects, ({ provider }) => {
    const call = missingCall(provider.module, input.config);
    return call === undefined ? formatAbsProviderConfig(provider) : formatModule(call);
  });
  return Array.from(groups.values(), (resources) => errorAt(undefined, notPresent, detailOf(resources, input)));
}

function detailOf(resources: readonly ResourceState[], { config, state, dialect }: Input): string {
  const stored = [...state.byConfigResource.values()].flat();
  const objects = objectsIn(resources);
  const providers = [...new Set(resources.map(({ provider }) => formatAbsProviderConfig(provider)))];
  const command = commandOf(dialect);
  const them = objects.length === 1 ? "it" : "them";
  const call = missingCall(resources[0]?.provider.module ?? [], config);
  const cures =
    call === undefined
      ? [
          "If you have renamed a resource or a module, add a moved block from its old address to the new one.",
          `To destroy ${them}, put that provider block back under its old name, and remove it only after:\n  ${command} apply`,
        ]
      : [
          renameCure(call, newCall(call, stored, config)),
          `To destroy ${them}, put the module block back, and remove it only after these commands. They also destroy what depends on ${them}:\n  ${command} init\n  ${command} destroy ${addressWords(objects, stored, "-target=")}`,
        ];
  return [
    `The state says that ${someAddresses(objects)} ${verbFor(objects)} managed by ${providers.join(" and ")}, which ${verbFor(providers)} no longer in the configuration.`,
    ...cures,
    `To forget ${them} and destroy nothing, run:\n  ${command} state rm ${addressWords(objects, stored)}`,
    ...(call === undefined ? [] : remainder(call, resources, stored)),
  ].join("\n\n");
}

/** A module's other objects still have their provider, so a plan destroys them as soon as it succeeds. */
function remainder(
  call: Module,
  stranded: readonly ResourceState[],
  stored: readonly ResourceState[],
): readonly string[] {
  const others = objectsIn(storedIn(call, stored).filter((resource) => !stranded.includes(resource)));
  if (others.length === 0) return [];
  return [
    `The next plan then destroys the rest of the module: ${someAddresses(others)}. To keep that too, add to the command: ${addressWords(others, stored)}`,
  ];
}

function storedIn(path: Module, stored: readonly ResourceState[]): readonly ResourceState[] {
  return stored.filter(
    ({ module, resource }) => resource.mode === "managed" && path.every((name, at) => module[at]?.name === name),
  );
}

function verbFor(subjects: readonly unknown[]): string {
  return subjects.length === 1 ? "is" : "are";
}

function renameCure(from: Module, to: Module | undefined): string {
  if (to === undefined)
    return `If you have renamed ${formatModule(from)}, add a moved block from that address to the new one.`;
  return `If ${formatModule(from)} is now ${formatModule(to)}, add this to the root module:\n  moved {\n    from = ${formatModule(from)}\n    to   = ${formatModule(to)}\n  }`;
}

/** The outermost call on the way to `path` that the configuration does not have. */
function missingCall(path: Module, config: ModuleNode): Module | undefined {
  const { length } = nearestModule(config, path).path;
  return length < path.length ? path.slice(0, length + 1) : undefined;
}

/** The only module that has no objects yet, has no instance keys, and declares every resource that is stored in `old`. */
function newCall(old: Module, stored: readonly ResourceState[], config: ModuleNode): Module | undefined {
  const moving = storedIn(old, stored);
  const declaresAll = (node: ModuleNode): boolean =>
    moving.every(({ module, resource }) => {
      const inner = moduleAt(node, moduleOf(module).slice(old.length));
      return inner !== undefined && resourceConfig(inner.module, resource) !== undefined;
    });
  const repeated = new Set(
    [...modulesIn(config)].flatMap((node) => ((node.call?.count ?? node.call?.forEach) ? [...modulesIn(node)] : [])),
  );
  const [only, ...others] = [...modulesIn(config)].filter(
    (node) => !repeated.has(node) && declaresAll(node) && storedIn(node.path, stored).length === 0,
  );
  return others.length === 0 ? only?.path : undefined;
}
