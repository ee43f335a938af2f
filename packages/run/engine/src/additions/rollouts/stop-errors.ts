// What an apply says when a rollout stops, beyond the error of the step.

import { formatAbsResourceInstance } from "@landform/addrs";
import { abridge, type Diagnostic } from "@landform/diagnostics";
import { errorAt } from "../../diagnostics.js";
import type { ApplyVertex, Vertex } from "../../graph/vertex.js";
import type { Fleet, Member } from "./fleets.js";
import { readsOf } from "./marks.js";
import type { Phase } from "./phases.js";

/** A failed creation leaves a tainted object or none. A failed update or deletion leaves no mark in the state. */
export function leavesNoMark(vertex: Vertex): boolean {
  return vertex.kind === "destroy" || (vertex.kind === "apply" && vertex.change.change.action === "update");
}

/** The error that names the members whose failure no later apply can see. */
export function unmarkedFailure({ fleet }: Phase, failed: ReadonlySet<Member>): readonly Diagnostic[] {
  const names = [...failed].filter((member) => readsOf([member]).length === 0).map(({ address }) => address);
  if (names.length === 0 || fleet.checks.length > 0) return [];
  const detail = `The change of ${abridge(names, 10).join(", ")} has failed, and may have taken it out of service. Without a health check, the next apply takes it for sound, and may change another member first. Repair it before you revert or edit the configuration for all members, as with -target='${names[0]}'.`;
  return [stopped(fleet, detail)];
}

export function failedGate({ fleet }: Phase): Diagnostic {
  const detail =
    "A health check has failed, so no further member was changed. Apply again when it passes. To repair one member first, select it with -target.";
  return stopped(fleet, detail);
}

export function notStored({ fleet }: Phase, causes: readonly Diagnostic[]): Diagnostic {
  const cause = causes.find(({ severity }) => severity === "error");
  const detail = `The state could not be stored before the next wave, so that wave was not started. Apply again when the backend works.${cause === undefined ? "" : `\n\n${cause.summary}: ${cause.detail}`}`;
  return stopped(fleet, detail);
}

export function missingValue({ change, resource }: ApplyVertex): Diagnostic {
  const detail = `An argument of ${formatAbsResourceInstance(change.address)} needs an object that a later wave creates or reads. Apply that object first with -target, or take this block out of the members and give it its own rollout.`;
  return errorAt(resource.config.range, "Value of a later member is not available", detail);
}

function stopped({ rule }: Fleet, detail: string): Diagnostic {
  return errorAt(undefined, `Rollout of ${rule.pattern.text} stopped`, detail);
}
