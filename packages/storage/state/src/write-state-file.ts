import {
  type AbsProviderConfig,
  type AbsResource,
  compareInstanceKeys,
  formatAbsProviderConfig,
  formatAbsProviderInstance,
  formatModuleInstance,
} from "@landform/addrs";
import { compareStrings, fitsLevels, jsonString, typeToJsonText, type Value, valueToJson } from "@landform/cty";
import { type Diagnostic, formatCount, limits, memoize, quoted } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import { formatObject } from "./format-object.js";
import { compact, indented, type Layout } from "./layout.js";
import { formatRecords, recordsMember } from "./records/write-records.js";
import type {
  CheckResult,
  InstanceState,
  OutputState,
  ResourceState,
  State,
  StateFile,
  StoredObject,
} from "./state.js";

/**
 * - `indented`: as in state files
 * - `compact`: as inside plan files
 */
export type StateLayout = "indented" | "compact";

/**
 * A snapshot in format 4, with a final line break, as the reference tools write it to the byte: order of resources and
 * instances, of keys, and escapes. Raw attributes keep the form of their literals. Without a `dialect`,
 * identities are written as OpenTofu does.
 */
export function formatStateFile(file: StateFile, layout: StateLayout, dialect?: Dialect): string {
  return `${formatDocument(file, layout === "indented" ? indented : compact, dialect)}\n`;
}

/** Outputs that have no JSON form, such as infinity; `formatStateFile` writes null for them. */
export function unstorableOutputs(state: State): readonly Diagnostic[] {
  return [...state.outputs].flatMap(([name, { value }]) => unstorableOutput(name, value) ?? []);
}

/** No state with such an output could be read back. */
const tooDeep = { message: `it is nested deeper than the limit of ${formatCount(limits.jsonDepth)} levels` };

export function unstorableOutput(name: string, value: Value): Diagnostic | undefined {
  const json = fitsLevels(value.type, limits.jsonDepth) ? valueToJson(value, value.type) : tooDeep;
  if (typeof json === "string") return undefined;
  const detail = `An error occurred while serializing output value ${quoted(name)}: ${json.message}.`;
  return { severity: "error", summary: "Failed to serialize output value in state", detail };
}

function formatDocument(file: StateFile, layout: Layout, dialect: Dialect | undefined): string {
  const header = [
    layout.member("version", "4"),
    layout.member("terraform_version", jsonString(file.terraformVersion)),
    layout.member("serial", `${file.serial}`),
    layout.member("lineage", jsonString(file.lineage)),
  ];
  return layout.object([...header, ...contentMembers(file.state, layout, dialect)], 1);
}

function contentMembers(state: State, layout: Layout, dialect: Dialect | undefined): readonly string[] {
  return [
    layout.member("outputs", formatOutputs(state, layout)),
    layout.member("resources", formatResources(state, layout, dialect)),
    layout.member("check_results", formatCheckResults(state.checkResults, layout)),
    ...(state.records === undefined ? [] : [layout.member(recordsMember, layout.raw(formatRecords(state.records), 2))]),
  ];
}

function formatOutputs(state: State, layout: Layout): string {
  const outputs = [...state.outputs].sort(([a], [b]) => compareStrings(a, b));
  return layout.object(
    outputs.map(([name, output]) => layout.member(jsonString(name).slice(1, -1), formatOutput(output, layout))),
    2,
  );
}

export function formatOutput({ value, sensitive, deprecated }: OutputState, layout: Layout): string {
  const json = valueToJson(value, value.type);
  const members = [
    layout.member("value", typeof json === "string" ? layout.raw(json, 3) : "null"),
    layout.member("type", layout.raw(typeToJsonText(value.type), 3)),
  ];
  if (sensitive) members.push(layout.member("sensitive", "true"));
  if (deprecated !== undefined && deprecated !== "") members.push(layout.member("deprecated", jsonString(deprecated)));
  return layout.object(members, 3);
}

interface SortedResource {
  readonly module: string;
  readonly state: ResourceState;
}

function formatResources(state: State, layout: Layout, dialect: Dialect | undefined): string {
  const resources: SortedResource[] = [];
  for (const each of state.resources.values()) {
    if (each.resource.mode !== "ephemeral") resources.push({ module: formatModuleInstance(each.module), state: each });
  }
  resources.sort(compareForFile);
  return layout.array(
    resources.map((each) => formatResource(each.state, layout, dialect)),
    2,
  );
}

/** By bytes, all the way: the text of the module address, then `data` before `managed`. */
function compareForFile(a: SortedResource, b: SortedResource): number {
  const left = a.state.resource;
  const right = b.state.resource;
  return (
    compareStrings(a.module, b.module) ||
    compareStrings(left.mode, right.mode) ||
    compareStrings(left.type, right.type) ||
    compareStrings(left.name, right.name)
  );
}

const providerJson = memoize((provider: AbsProviderConfig) => jsonString(formatAbsProviderConfig(provider)));

/** The members of a resource that precede its instances. `provider` is undefined if each instance names its own. */
export function resourceHeader(
  { module, resource }: AbsResource,
  provider: AbsProviderConfig | undefined,
  layout: Layout,
): readonly string[] {
  const members = module.length === 0 ? [] : [layout.member("module", jsonString(formatModuleInstance(module)))];
  members.push(
    layout.member("mode", jsonString(resource.mode)),
    layout.member("type", jsonString(resource.type)),
    layout.member("name", jsonString(resource.name)),
  );
  if (provider !== undefined) members.push(layout.member("provider", providerJson(provider)));
  return members;
}

function formatResource(state: ResourceState, layout: Layout, dialect: Dialect | undefined): string {
  // After a partial change to a default provider configuration, some instances still have keys, which need an alias.
  const hasProviderKeys =
    state.provider.alias !== undefined &&
    [...state.instances.values()].some((instance) => instance.providerKey !== undefined);
  const header = resourceHeader(state, hasProviderKeys ? undefined : state.provider, layout);
  const objects: string[] = [];
  const instances = Array.from(state.instances, ([key, instance]) => ({ key, instance }));
  for (const { key, instance } of instances.sort((a, b) => compareInstanceKeys(a.key, b.key))) {
    const provider = hasProviderKeys ? providerOf(state, instance) : undefined;
    const add = (object: StoredObject, deposed?: string) => {
      objects.push(formatObject({ key, object, deposed, provider }, layout, dialect));
    };
    if (instance.current !== undefined) add(instance.current);
    if (instance.deposed.size > 0) for (const [deposed, object] of sortedByKey(instance.deposed)) add(object, deposed);
  }
  return layout.object([...header, layout.member("instances", layout.array(objects, 4))], 3);
}

function sortedByKey<T>(map: ReadonlyMap<string, T>): readonly (readonly [string, T])[] {
  return map.size < 2 ? [...map] : [...map].sort(([a], [b]) => compareStrings(a, b));
}

function providerOf({ provider }: ResourceState, { providerKey }: InstanceState): string {
  return formatAbsProviderInstance({ config: provider, key: providerKey });
}

export function formatCheckResults(results: readonly CheckResult[] | undefined, layout: Layout): string {
  if (results === undefined || results.length === 0) return "null";
  return layout.array(
    results.map((result) => formatCheckResult(result, layout)),
    2,
  );
}

function formatCheckResult(result: CheckResult, layout: Layout): string {
  const objects = result.objects?.map(({ address, status, failureMessages }) => {
    const members = [layout.member("object_addr", jsonString(address)), layout.member("status", jsonString(status))];
    if (failureMessages.length > 0) {
      members.push(layout.member("failure_messages", layout.array(failureMessages.map(jsonString), 6)));
    }
    return layout.object(members, 5);
  });
  return layout.object(
    [
      layout.member("object_kind", jsonString(result.objectKind)),
      layout.member("config_addr", jsonString(result.configAddress)),
      layout.member("status", jsonString(result.status)),
      layout.member("objects", objects === undefined || objects.length === 0 ? "null" : layout.array(objects, 4)),
    ],
    3,
  );
}
