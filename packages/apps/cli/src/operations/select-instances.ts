import {
  type AbsResourceInstance,
  compareAbsResourceInstances,
  formatAbsResourceInstance,
  parseAbsResourceInstance,
} from "@landform/addrs";
import { DiagnosticList } from "@landform/diagnostics";
import { type Filter, filterIn, hideKeys, notInStateError, type Project, parseFilter } from "@landform/project";
import type { State, StoredObject } from "@landform/state";
import { flag, isReadOnlyMode, type ParsedFlags } from "@landform/system";
import type { OptionHelp } from "../arguments/help.js";
import type { CommandContext } from "../command.js";
import { readStateOnly, reportNoState } from "../read-state.js";
import { report } from "../views/report.js";

export const selectionFlags = { state: flag.optionalString(), id: flag.optionalString() };

export const idOption: OptionHelp = { flag: "-id=ID", text: "Only objects whose id is this." };

export const selectionOptions: readonly OptionHelp[] = [
  { flag: "-state=path", text: "Read this state file instead of the configured one." },
  idOption,
];

export interface ListedInstance {
  readonly address: AbsResourceInstance;
  /** The instance's current object. Undefined if it has only deposed objects. */
  readonly object: StoredObject | undefined;
}

/** The instances of the state that the addresses and `-id` select; `undefined` after errors, which were shown. */
export async function selectInstances(
  context: CommandContext,
  parsed: Pick<ParsedFlags<typeof selectionFlags>, "flags" | "args">,
): Promise<readonly ListedInstance[] | undefined> {
  const found = await readStateOnly(context, parsed.flags.state);
  if (found === undefined) return undefined;
  if (!found.exists) {
    reportNoState(context);
    return undefined;
  }
  const { state } = found;
  const diags = new DiagnosticList();
  const filters = parsed.args.flatMap((text) => filterIn(found, text, diags) ?? []);
  if (report(context, diags.items)) return undefined;
  // The keys are hidden first, or a pattern could guess one letter by letter.
  const all = withShownKeys(context, found.project, instancesIn(state));
  const matched = filters.map((filter) => ({
    filter,
    instances: all.filter(({ address }) => filter.matches(address)),
  }));
  const unmatched = matched.filter(({ instances }) => instances.length === 0);
  const problems = unmatched.map(({ filter }) => notInStateError(filter, found.project, state));
  if (report(context, problems)) return undefined;
  const selected = filters.length === 0 ? all : matched.flatMap(({ instances }) => instances);
  const { id } = parsed.flags;
  if (id === undefined || !isReadOnlyMode(context.env)) return withId(selected, id);
  // An ID may be a secret, which a match would confirm. The search never matches a hidden value.
  const { searchProject } = await import("@landform/project/search");
  const addresses = filters.length === 0 ? undefined : parsed.args;
  const query = { addresses, id, where: undefined, show: [], isSearch: false };
  const { value, diagnostics } = await searchProject(found, query, parsed.flags.state);
  if (report(context, [...diagnostics, ...(value?.diagnostics ?? [])])) return undefined;
  const names = new Set(value?.states.flatMap(({ objects }) => objects.map(({ address }) => address)));
  return selected.filter(({ address }) => names.has(formatAbsResourceInstance(address)));
}

/** Undefined after errors, which were shown. */
export function parseFilters(context: CommandContext, texts: readonly string[]): readonly Filter[] | undefined {
  const diags = new DiagnosticList();
  const filters = texts.flatMap((text) => parseFilter(text, diags) ?? []);
  return report(context, diags.items) ? undefined : filters;
}

/** All `instances` if `id` is undefined. */
function withId(instances: readonly ListedInstance[], id: string | undefined): readonly ListedInstance[] {
  return instances.filter(({ object }) => id === undefined || idOf(object?.attributesJson) === id);
}

/** In read-only mode, a key that comes from another root's secret is hidden, as in a plan. */
export function withShownKeys(
  { env }: CommandContext,
  project: Project,
  instances: readonly ListedInstance[],
): readonly ListedInstance[] {
  if (!isReadOnlyMode(env) || project.otherStates === undefined) return instances;
  return instances.map(({ address, object }) => ({
    address: parseAbsResourceInstance(hideKeys(formatAbsResourceInstance(address), project)) ?? address,
    object,
  }));
}

export function instancesIn(state: State): readonly ListedInstance[] {
  const found: ListedInstance[] = [];
  for (const { module, resource, instances } of state.resources.values()) {
    for (const [key, { current }] of instances) {
      found.push({ address: { module, resource, key }, object: current });
    }
  }
  return found.sort((a, b) => compareAbsResourceInstances(a.address, b.address));
}

function idOf(attributesJson: string | undefined): unknown {
  const attributes: unknown = JSON.parse(attributesJson ?? "{}");
  return typeof attributes === "object" && attributes !== null && "id" in attributes ? attributes.id : undefined;
}
