import { parsePattern } from "@landform/addrs";
import { isRecord } from "@landform/diagnostics";
import type { IgnoredPath, LifecycleRule } from "../lifecycle-rule.js";
import type { Plan } from "../plan.js";
import type { ArchiveEntry } from "./archive.js";
import { parsed } from "./plan-notes.js";
import { areRollouts, isWaveSize } from "./stored-rollouts.js";

type StoredRules = Pick<Plan, "lifecycleRules" | "rollouts">;

const name = "landform-rules.json";
const version = 1;
/** Of an entry with `rollouts`. Earlier releases refuse it, because their applies would not follow its waves. */
const versionWithWaves = 3;
/** Release 0.10 wrote the same members with this version. */
const firstVersionWithWaves = 2;

/**
 * Follows the release's number in a plan whose apply depends on its rules. Every tool refuses a plan of another release,
 * so none that ignores the entry applies such a plan.
 */
export const rulesVersionSuffix = "+landform-rules";

/** `prevent_destroy` has done its work once there is a plan, and `takes` only affects the order of starts. */
export function applyNeedsRules({ lifecycleRules = [], rollouts }: StoredRules): boolean {
  if (rollouts !== undefined) return true;
  return lifecycleRules.some(
    ({ ignoreChanges, createBeforeDestroy }) => ignoreChanges.length > 0 || createBeforeDestroy,
  );
}

/** No entry if the configuration has no rules. */
export function ruleEntries({ lifecycleRules, rollouts }: StoredRules): readonly ArchiveEntry[] {
  if (lifecycleRules === undefined && rollouts === undefined) return [];
  const rules = (lifecycleRules ?? []).map((rule) => ({
    pattern: rule.pattern.text,
    ignore_changes: rule.ignoreChanges,
    prevent_destroy: rule.preventDestroy,
    create_before_destroy: rule.createBeforeDestroy,
    rollout: rule.rollout && { size: rule.rollout.size, with: rule.rollout.with.map(({ text }) => text) },
    takes_ms: rule.takesMs,
  }));
  const entry = { version: rollouts === undefined ? version : versionWithWaves, rules, rollouts };
  return [{ name, content: Buffer.from(JSON.stringify(entry)) }];
}

/** Undefined if the entry is unreadable, or missing although it `isNeeded`. */
export function readRules(entries: ReadonlyMap<string, Uint8Array>, isNeeded: boolean): StoredRules | undefined {
  const content = entries.get(name);
  if (content === undefined) return isNeeded ? undefined : {};
  const entry = parsed(content);
  if (!isRecord(entry) || !Array.isArray(entry.rules)) return undefined;
  const lifecycleRules = entry.rules.map(decodeRule);
  if (!lifecycleRules.every((rule) => rule !== undefined)) return undefined;
  const { rollouts } = entry;
  if (entry.version === version && rollouts === undefined) return { lifecycleRules };
  const hasWaves = entry.version === versionWithWaves || entry.version === firstVersionWithWaves;
  return hasWaves && areRollouts(rollouts) ? { lifecycleRules, rollouts } : undefined;
}

function decodeRule(json: unknown): LifecycleRule | undefined {
  if (!isRecord(json) || typeof json.pattern !== "string") return undefined;
  const pattern = parsePattern(json.pattern);
  const {
    ignore_changes: ignoreChanges,
    prevent_destroy: preventDestroy,
    create_before_destroy: createBeforeDestroy,
    takes_ms: takesMs,
  } = json;
  if (pattern === undefined || typeof preventDestroy !== "boolean" || typeof createBeforeDestroy !== "boolean")
    return undefined;
  if (ignoreChanges !== "all" && !(Array.isArray(ignoreChanges) && ignoreChanges.every(isPath))) return undefined;
  if (takesMs !== undefined && (typeof takesMs !== "number" || takesMs < 0)) return undefined;
  const rule = {
    pattern,
    ignoreChanges,
    preventDestroy,
    createBeforeDestroy,
    ...(takesMs !== undefined && { takesMs }),
  } as const;
  if (json.rollout === undefined) return rule;
  const rollout = decodeRollout(json.rollout);
  return rollout && { ...rule, rollout };
}

function decodeRollout(json: unknown): LifecycleRule["rollout"] {
  if (!isRecord(json) || !isWaveSize(json.size) || !Array.isArray(json.with)) return undefined;
  const patterns = json.with.map((text) => (typeof text === "string" ? parsePattern(text) : undefined));
  return patterns.every((pattern) => pattern !== undefined) ? { size: json.size, with: patterns } : undefined;
}

function isPath(json: unknown): json is IgnoredPath {
  return Array.isArray(json) && json.every(isStep);
}

function isStep(json: unknown): boolean {
  if (!isRecord(json)) return false;
  if (json.kind === "attribute") return typeof json.name === "string";
  return (
    json.kind === "splat" || (json.kind === "index" && (typeof json.key === "string" || Number.isSafeInteger(json.key)))
  );
}
