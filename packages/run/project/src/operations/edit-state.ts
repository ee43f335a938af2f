import {
  type AbsResourceInstance,
  type AddressPattern,
  absResourceOf,
  compareAbsResourceInstances,
  formatAbsResourceInstance,
  isPattern,
  matchesPattern,
  namesInState,
  type Provider,
  parsePattern,
  parseTarget,
  providersEqual,
  type Target,
} from "@landform/addrs";
import type { Diagnostic, DiagnosticSink } from "@landform/diagnostics";
import { commandOf, type Dialect } from "@landform/dialect";
import { isHealthRecord, type State, type StoredObject, WorkingState } from "@landform/state";
import { similarInstance } from "./similar-instance.js";

/** The result of editing a state. Without a `state` there is nothing to save. */
export interface StateEdit {
  readonly state?: State;
  readonly diagnostics: readonly Diagnostic[];
}

/** The addresses of all resource instances, in order. */
export function instancesIn(state: State): readonly AbsResourceInstance[] {
  const addresses = [...state.resources.values()].flatMap(({ module, resource, instances }) =>
    [...instances.keys()].map((key) => ({ module, resource, key })),
  );
  return addresses.sort(compareAbsResourceInstances);
}

/** Parse an argument of `state rm`: an address, or a pattern as `-exclude` accepts it. */
export function parseRemoval(text: string, diags: DiagnosticSink): Target | AddressPattern | undefined {
  return isPattern(text) ? parsePattern(text, diags) : parseTarget(text, diags);
}

/** Forget the instances that `targets` name, with their deposed objects. It is an error if there are none. */
export function removeInstances(
  state: State,
  targets: readonly (Target | AddressPattern)[],
  dialect: Dialect,
): StateEdit & { readonly removed: readonly string[] } {
  const instances = instancesIn(state);
  const named = targets.flatMap((target) =>
    instances.filter((address) =>
      "tokens" in target ? matchesPattern(target, address) : namesInState(target, address),
    ),
  );
  const found = [...new Set(named)];
  if (found.length === 0) {
    const detail = `Nothing in the state has this address. "${commandOf(dialect)} state list" shows the addresses that exist.`;
    return { removed: [], diagnostics: [{ severity: "error", summary: "Invalid target address", detail }] };
  }
  const working = new WorkingState(state);
  for (const address of found) {
    for (const key of working.getInstance(address)?.deposed.keys() ?? []) working.removeObject(address, key);
    working.removeObject(address);
    working.endRecords(address, isHealthRecord);
  }
  return {
    state: working.snapshot(),
    removed: found.map((address) => formatAbsResourceInstance(address)),
    diagnostics: [],
  };
}

/** Assign the resources of the provider `from` to `to`. `affected` has their addresses, sorted. */
export function replaceProvider(
  state: State,
  from: Provider,
  to: Provider,
): StateEdit & { readonly affected: readonly string[] } {
  const found = [...state.resources].filter(([, { provider }]) => providersEqual(provider.provider, from));
  if (found.length === 0) return { affected: [], diagnostics: [] };
  const resources = new Map(state.resources);
  for (const [address, resource] of found)
    resources.set(address, { ...resource, provider: { ...resource.provider, provider: to } });
  return { state: { ...state, resources }, affected: found.map(([address]) => address).sort(), diagnostics: [] };
}

/** Only instances of managed resources can be tainted. `text` is the address as it was given. */
export function taintProblems(
  { resource }: AbsResourceInstance,
  text: string,
  status: StoredObject["status"],
): readonly Diagnostic[] {
  if (resource.mode === "managed") return [];
  const detail = `Resource instance ${text} cannot be ${status === "tainted" ? "tainted" : "untainted"}: give the address of one instance of a managed resource.`;
  return [{ severity: "error", summary: "Invalid resource instance address", detail }];
}

const emptyStateDetail =
  "The state is empty. Check that the right workspace is selected and that the configuration has been applied.";

/** Taint or untaint the current object of an instance. */
export function setStatus(
  stored: State,
  address: AbsResourceInstance,
  status: StoredObject["status"],
  allowMissing: boolean,
  dialect: Dialect,
): StateEdit {
  const state = new WorkingState(stored);
  const name = formatAbsResourceInstance(address);
  const resource = state.getResource(absResourceOf(address));
  const object = state.getObject(address);
  const word = status === "tainted" ? "tainted" : "untainted";
  if (resource === undefined || object === undefined) {
    const summary = "No such resource instance";
    if (state.getInstance(address) !== undefined) {
      const detail = `${name} has only a deposed object, left by an unfinished replacement. Run "${commandOf(dialect)} apply" to finish it first.`;
      return { diagnostics: [{ severity: "error", summary, detail }] };
    }
    if (allowMissing) {
      const detail = `${name} is not in the state. Nothing was changed, as -allow-missing permits.`;
      return { diagnostics: [{ severity: "warning", summary, detail }] };
    }
    if (stored.resources.size === 0) return { diagnostics: [{ severity: "error", summary, detail: emptyStateDetail }] };
    const detail = `${name} is not in the state, so it cannot be ${word}. "${commandOf(dialect)} state list" shows the addresses that exist.${similarInstance(address, stored)}`;
    return { diagnostics: [{ severity: "error", summary, detail }] };
  }
  if (status === "ready" && object.status === "ready") {
    const detail = `${name} is not tainted, so there is nothing to undo.`;
    return { diagnostics: [{ severity: "error", summary: "Resource instance is not tainted", detail }] };
  }
  const { providerKey } = state.getInstance(address) ?? {};
  state.setObject(
    address,
    { ...object, status },
    { config: resource.provider, ...(providerKey !== undefined && { key: providerKey }) },
  );
  return { state: state.snapshot(), diagnostics: [] };
}
