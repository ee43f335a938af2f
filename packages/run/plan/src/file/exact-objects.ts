// The plan's copy of the state has U+FFFD for bytes that are not UTF-8, as any state. The apply must hash the same bytes as the
// plan, so this entry has the `exactJson` of the objects with such bytes.
import { formatAbsResourceInstance } from "@landform/addrs";
import { isRecord } from "@landform/diagnostics";
import type { ResourceState, State } from "@landform/state";
import type { ArchiveEntry } from "./archive.js";
import { parsed } from "./plan-notes.js";

const name = "landform-exact-objects.json";
const version = 1;

/** No entry if all strings of `state` are UTF-8. */
export function exactObjectEntries(state: State): readonly ArchiveEntry[] {
  const objects = new Map<string, string>();
  for (const { module, resource, instances } of state.resources.values()) {
    for (const [key, { current }] of instances) {
      if (current?.exactJson) objects.set(formatAbsResourceInstance({ module, resource, key }), current.exactJson);
    }
  }
  if (objects.size === 0) return [];
  return [{ name, content: Buffer.from(JSON.stringify({ version, objects: Object.fromEntries(objects) })) }];
}

/** `state` with the `exactJson` of its objects. Undefined if the entry is damaged or of a later version. */
export function withExactObjects(state: State, entries: ReadonlyMap<string, Uint8Array>): State | undefined {
  const content = entries.get(name);
  if (content === undefined) return state;
  const entry = parsed(content);
  if (!isRecord(entry) || entry.version !== version || !isRecord(entry.objects)) return undefined;
  const { objects } = entry;
  if (Object.values(objects).some((json) => typeof json !== "string")) return undefined;
  const resources = new Map(Array.from(state.resources, ([key, resource]) => [key, restored(resource, objects)]));
  return { ...state, resources };
}

function restored(stored: ResourceState, objects: Readonly<Record<string, unknown>>): ResourceState {
  const { module, resource } = stored;
  const instances = new Map(stored.instances);
  for (const [key, instance] of stored.instances) {
    const exactJson = objects[formatAbsResourceInstance({ module, resource, key })];
    if (typeof exactJson === "string" && instance.current !== undefined)
      instances.set(key, { ...instance, current: { ...instance.current, exactJson } });
  }
  return { ...stored, instances };
}
