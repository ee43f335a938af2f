import { formatAbsResourceInstance } from "@landform/addrs";
import { requiredNames } from "@landform/analysis";
import { asMap, attributeOf } from "@landform/cty";
import type { DiagnosticSink } from "@landform/diagnostics";
import type { OperationContext } from "@landform/engine";
import { rootsFileName } from "@landform/repository";
import { rootError } from "@landform/repository/roots";
import { stateLookupContext, stateReaders } from "@landform/repository/states";
import type { LinkedRoot } from "../link/link-roots.js";
import { mayReadOtherRootsObjects } from "../link/lookups.js";
import { type DependencyOutputs, secretOutputsField } from "../link/upstream.js";
import type { RootLink } from "../roots-plan.js";
import type { SelectedRoots } from "../select/select-roots.js";

/** The outputs of other roots that one root's plan can use, and the lists in which it records its reads. */
export interface DependencyReads {
  readonly upstreams: ReadonlyMap<string, DependencyOutputs>;
  /** Whether to defer other data sources to the apply, because a dependency changes objects that they might look up. */
  readonly postponesLookups: boolean;
  /** Collects the data sources that read another root's state. */
  readonly links: RootLink[];
  /** Collects the addresses of the other data sources that are deferred to the apply. */
  readonly postponed: string[];
}

interface DependentRoot extends Pick<LinkedRoot, "name" | "project" | "inputs" | "dependsOn" | "reads"> {
  readonly settings: Pick<LinkedRoot["settings"], "ignored">;
}

/**
 * Create the engine hook that answers reads of another root's state with its planned outputs, and defers data sources
 * whose result may change.
 */
export function createRemoteStateHook(
  root: DependentRoot,
  { rootAt, selected }: Pick<SelectedRoots, "rootAt" | "selected">,
  { upstreams, postponesLookups, links, postponed }: DependencyReads,
  diags: DiagnosticSink,
): NonNullable<OperationContext["foreseeRead"]> {
  let required: ReadonlySet<string> | undefined;
  const isRequired = (name: string): boolean => {
    required ??= requiredNames(root.project.root);
    return required.has(name);
  };
  // Whether a dependency's outputs change although no known data source reads them. One may still do so, through a
  // state address that we cannot match.
  const hasUnlinkedChange = root.dependsOn.some(
    (name) => upstreams.get(name)?.isChanging === true && !root.reads.some((read) => read.root === name),
  );
  const place = stateLookupContext(root.project, root.inputs.value);
  return (instance, config) => {
    const { type } = instance.resource;
    const address = formatAbsResourceInstance(instance);
    const reader = stateReaders.get(type);
    const location = reader?.locate((name) => attributeOf(config, name), place);
    const source = location && rootAt(location);
    if (reader === undefined || source === undefined) {
      if (!(reader === undefined ? postponesLookups && mayReadOtherRootsObjects(type) : hasUnlinkedChange))
        return undefined;
      postponed.push(address);
      return "unknown";
    }
    if (source === root.name) return undefined;
    const isDeclared = root.dependsOn.includes(source) || root.settings.ignored?.includes(source);
    if (!upstreams.has(source) && !isDeclared && selected.includes(source)) {
      const detail = `${address} reads the state of ${source}, which was not known before planning. Add "${source}" to depends_on of "${root.name}" in ${rootsFileName}.`;
      diags.add(rootError("Undeclared dependency between roots", detail));
    }
    const upstream = upstreams.get(source);
    if (upstream === undefined) return undefined;
    const nullOutputs = upstream.nullOutputs.filter(({ name }) => isRequired(name));
    for (const { name } of nullOutputs.filter((each) => !upstream.outputs.has(each.name))) {
      const detail = `The output "${name}" of ${source} is null, and a state does not store null outputs. ${address} has it only with -all: to plan this root alone, add it to the data source's defaults, or use try().`;
      const defaults = attributeOf(config, "defaults");
      if (defaults?.kind !== "known" || !asMap(defaults).has(name))
        diags.add({ severity: "warning", summary: "Output is null", detail });
    }
    links.push({
      kind: "remoteState",
      root: source,
      address,
      ...secretOutputsField(upstream),
      ...(nullOutputs.length > 0 && { nullOutputs }),
    });
    return upstream.isChanging || upstream.isOnlyPlanned ? reader.result(config, upstream.outputs) : undefined;
  };
}
