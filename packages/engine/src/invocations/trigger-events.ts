import type { TriggerEvent } from "@landform/addrs";
import { type Action, isReplace } from "@landform/plan";

/** The events that a planned change raises. A replacement counts as a creation. */
export function eventsOf(change: Action): readonly TriggerEvent[] {
  if (change === "create" || isReplace(change)) return ["before_create", "after_create"];
  return change === "update" ? ["before_update", "after_update"] : [];
}

export function timingOf(event: TriggerEvent): "before" | "after" {
  return event.startsWith("before_") ? "before" : "after";
}
