import { formatAbsResourceInstance, parseAbsResourceInstance } from "@landform/addrs";
import { isRecord } from "@landform/diagnostics";
import { formatObject } from "../doubted-objects.js";
import type { Action, ChangeCondition, DoubtedObject, Plan } from "../plan.js";
import type { ArchiveEntry } from "./archive.js";
import { parsed } from "./plan-notes.js";
import type { StoredPlan } from "./stored-plan.js";

const name = "landform-conditions.json";
const version = 1;

/** What the apply decides by itself. No entry if there is nothing. The other tools ignore it, and make every change. */
export function conditionEntries({ changes, doubtedObjects = [] }: Plan): readonly ArchiveEntry[] {
  const conditional = changes.filter(({ condition }) => condition !== undefined).map(formatObject);
  if (conditional.length + doubtedObjects.length === 0) return [];
  const doubted = doubtedObjects.map(({ address, deposedKey }) => ({
    address: formatAbsResourceInstance(address),
    deposed_key: deposedKey,
  }));
  return [{ name, content: Buffer.from(JSON.stringify({ version, conditional, doubted })) }];
}

/** Undefined if the entry is unreadable: without it, the apply would replace or lose what the plan promised to keep. */
export function readConditions(
  entries: ReadonlyMap<string, Uint8Array>,
  { changes }: StoredPlan,
): Pick<StoredPlan, "changes" | "doubtedObjects"> | undefined {
  const content = entries.get(name);
  if (content === undefined) return { changes };
  const entry = parsed(content);
  if (!isRecord(entry) || entry.version !== version) return undefined;
  if (!Array.isArray(entry.conditional) || !Array.isArray(entry.doubted)) return undefined;
  const conditional = new Set<unknown>(entry.conditional);
  const doubtedObjects = entry.doubted.map(decodeObject);
  if (!doubtedObjects.every((object) => object !== undefined)) return undefined;
  return {
    changes: changes.map((each) =>
      conditional.has(formatObject(each)) ? { ...each, condition: conditionOf(each.change.action) } : each,
    ),
    ...(doubtedObjects.length > 0 && { doubtedObjects }),
  };
}

function conditionOf(action: Action): ChangeCondition {
  return action === "create" ? "objectIsGone" : "valuesChange";
}

function decodeObject(json: unknown): DoubtedObject | undefined {
  if (!isRecord(json) || typeof json.address !== "string") return undefined;
  const address = parseAbsResourceInstance(json.address);
  return address && { address, ...(typeof json.deposed_key === "string" && { deposedKey: json.deposed_key }) };
}
