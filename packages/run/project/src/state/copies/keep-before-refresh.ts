import { formatAbsResourceInstance } from "@landform/addrs";
import type { Diagnostic } from "@landform/diagnostics";
import { type Plan, withDoubtedObjects } from "@landform/plan";
import type { State } from "@landform/state";
import type { StateSession } from "../state-session.js";

/** Before a run that only refreshes: write the file of `-backup`, and keep a copy of the state if objects are dropped. */
export function keepBeforeRefresh({ copies }: StateSession, plan: Plan): Promise<readonly Diagnostic[]> {
  const next = withDoubtedObjects(plan);
  const remaining = new Set(managedAddresses(next));
  const dropsObjects = managedAddresses(plan.previousRunState).some((address) => !remaining.has(address));
  return dropsObjects ? copies.keep(next, "refresh") : copies.backUp();
}

/** For callers that show only diagnostics. */
export function refreshDropped(undoCommand: string, lifetime = ""): Diagnostic {
  const detail =
    `If they still exist, as when the provider has asked the wrong server, restore the previous state:\n  ${undoCommand}\n${lifetime}`.trimEnd();
  return { severity: "warning", summary: "The refresh has removed objects from the state", detail };
}

function managedAddresses({ resources }: State): readonly string[] {
  return [...resources.values()]
    .filter(({ resource }) => resource.mode === "managed")
    .flatMap(({ module, resource, instances }) =>
      [...instances.keys()].map((key) => formatAbsResourceInstance({ module, resource, key })),
    );
}
