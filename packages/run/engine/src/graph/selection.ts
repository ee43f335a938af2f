import {
  type AbsResourceInstance,
  type ConfigResource,
  isPattern,
  moduleOf,
  namesInState,
  parsePattern,
  parseTarget,
} from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import type { Diagnostic, DiagnosticSink } from "@landform/diagnostics";
import { commandOf, type Dialect } from "@landform/dialect";
import { didYouMean } from "@landform/hcl";
import type { State } from "@landform/state";
import { nearestModule } from "../config-tree.js";
import { warningAt } from "../diagnostics.js";
import { resourceConfig } from "../evaluate/resource-config.js";
import { similarResource } from "../evaluate/undeclared.js";
import { componentAddress } from "./expand-components.js";
import { type TargetPatterns, TargetSet } from "./target-set.js";

/** Which part of a configuration an operation is limited to: some of it, or all but some of it. */
export interface Selection {
  readonly targets: TargetSet;
  readonly excludes: TargetSet;
}

/** The selection that options ask for; `undefined`: everything. */
export function parseSelection(
  options: { readonly targets: readonly string[]; readonly excludes: readonly string[] },
  within: Omit<TargetPatterns, "patterns">,
  diags: DiagnosticSink,
): Selection | undefined {
  const parse = (texts: readonly string[]): TargetSet => {
    const addresses = texts.flatMap((text) => (isPattern(text) ? [] : (parseTarget(text, diags) ?? [])));
    const patterns = texts.filter(isPattern).flatMap((text) => parsePattern(text, diags) ?? []);
    return new TargetSet(addresses, { ...within, patterns });
  };
  const [targets, excludes] = [parse(options.targets), parse(options.excludes)];
  return targets.isEmpty && excludes.isEmpty ? undefined : { targets, excludes };
}

/** Is an instance of `block`, which is in the graph, to be planned? All are of a block that is only needed by others. */
export function isPlanned(
  selection: Selection | undefined,
  block: ConfigResource,
  address: AbsResourceInstance,
): boolean {
  if (selection === undefined) return true;
  const { targets, excludes } = selection;
  return !excludes.contains(address) && (targets.contains(address) || !targets.concerns(block));
}

/** A warning that a plan may not be all that is to be done. It also names the `addresses` that select nothing. */
export function selectionWarning(
  addresses: readonly string[],
  { config, dialect }: { readonly config: ModuleNode; readonly dialect: Dialect },
  state: State,
): Diagnostic {
  const unknown = addresses
    .filter((text) => !isPattern(text) && componentAddress(text, config) === undefined)
    .flatMap((text) => unknownAddress(text, config, state) ?? []);
  const detail = `This plan covers only part of the configuration, because of ${selectionOptions(dialect)}. Other changes may be pending: run a full plan afterwards to see them.`;
  return warningAt(undefined, "Resource targeting is in effect", [detail, ...unknown].join("\n\n"));
}

/** A sentence with a suggestion, if the address `text` names no block of `config` and nothing in `state`. */
export function unknownAddress(text: string, config: ModuleNode, state: State): string | undefined {
  const target = parseTarget(text);
  if (target === undefined) return undefined;
  const path = moduleOf(target.module);
  const node = nearestModule(config, path);
  const missingCall = path[node.path.length];
  const resource = target.kind === "module" ? undefined : target.resource;
  if (missingCall === undefined && (resource === undefined || resourceConfig(node.module, resource))) return undefined;
  const isStored = [...state.resources.values()].some(({ module, resource, instances }) =>
    [...instances.keys()].some((key) => namesInState(target, { module, resource, key })),
  );
  if (isStored) return undefined;
  const suggestion =
    missingCall !== undefined
      ? didYouMean(missingCall, node.children)
      : resource && similarResource(node.module, resource);
  return `${text} is in neither the configuration nor the state.${suggestion}`;
}

/** The same, once such a plan has been carried out. */
export function partialApplyWarning(dialect: Dialect): Diagnostic {
  const detail = `Only part of the configuration was applied, because of ${selectionOptions(dialect)}, so other resources and output values may be out of date. Run "${commandOf(dialect)} plan" to see what is still pending.`;
  return warningAt(undefined, "Applied changes may be incomplete", detail);
}

function selectionOptions(dialect: Dialect): string {
  return dialect.name === "tofu" ? "-target or -exclude" : "-target";
}
