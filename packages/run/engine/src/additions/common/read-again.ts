import type { DiagnosticSink } from "@landform/diagnostics";
import type { StoredObject } from "@landform/state";
import { readStored } from "../../resource/read-stored.js";
import { type Refreshed, refreshObject } from "../../resource/refresh.js";
import type { ResourceInstance } from "../../resource/resource-block.js";

/**
 * Refresh an object from its provider during an apply. No progress events are emitted, because an apply's output has no
 * "Refreshing" lines. Returns `undefined` after an error.
 */
export async function readAgain(
  instance: ResourceInstance,
  stored: StoredObject,
  diags: DiagnosticSink,
): Promise<Refreshed | undefined> {
  const object = await readStored(instance, stored, diags);
  return object && refreshObject({ ...instance, block: { ...instance.block, emit: () => {} } }, object, diags);
}
