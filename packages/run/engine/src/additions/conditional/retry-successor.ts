// A provider does not say which values must be unique. So creating a new object can fail because an old object, whose
// destruction is still postponed, has the same value. This file retries such a creation.

import { formatAbsResourceInstance } from "@landform/addrs";
import { hasErrors } from "@landform/diagnostics";
import type { Vertex } from "../../graph/vertex.js";
import type { Findings } from "../../resource/findings.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import type { Schedule } from "./schedule.js";

/**
 * Run a step. If it creates a replacement and fails while objects of its type still await a possible destruction, wait
 * until those are destroyed or kept, and try once more.
 */
export async function withSecondAttempt(
  vertex: Vertex,
  attempt: () => Promise<Findings>,
  schedule: Schedule,
  run: ApplyRun,
): Promise<Findings> {
  if (vertex.kind !== "apply" || !schedule.isSuccessor(vertex)) return attempt();
  // List the old objects before the attempt too: one may cause the failure, and be destroyed before the provider
  // reports the error.
  const atStart = schedule.overdueOfType(vertex);
  const first = await attempt();
  if (!hasCreatedNothing(first)) return first;
  const old = [...new Set([...atStart, ...schedule.overdueOfType(vertex)])];
  const wouldRepeatActions = run.instanceActions.get(formatAbsResourceInstance(vertex.change.address))?.before.length;
  if (old.length === 0 || wouldRepeatActions) return first;
  for (const effect of first.effects) run.record(effect);
  const failure = { ...first, effects: [] };
  if (!(await schedule.waitToRetry(vertex, old))) return failure;
  const second = await attempt();
  // An interrupt can keep the second attempt from starting. In that case, report the first failure.
  const hasRun = hasErrors(second.diagnostics) || second.effects.some(({ kind }) => kind === "instanceValue");
  return hasRun ? second : { ...failure, effects: second.effects };
}

/**
 * Whether the creation failed and certainly left no object behind. If it left a tainted object, or the provider's
 * response was lost, a retry could create a duplicate.
 */
function hasCreatedNothing({ diagnostics, effects }: Findings): boolean {
  const mayExist =
    effects.some(({ kind }) => kind === "object") || diagnostics.some(({ extra }) => extra?.kind === "lostObject");
  return hasErrors(diagnostics) && !mayExist;
}
