import { parseAbsResourceInstance } from "@landform/addrs";
import { LandformError, type PlanDocument, type ProjectEvent } from "landform";
import { type ObjectProgress, objectActions } from "./protocol.js";
import type { WorkerChannel } from "./worker-channel.js";

const reportIntervalMs = 500;

/**
 * Run `apply`, and report the progress of each object to the worker. `redactedPlan` is the document that every reader of
 * the run can get. Addresses come only from there, and events add no text, so progress reveals nothing more.
 */
export async function withProgress<T>(
  channel: Pick<WorkerChannel, "request">,
  redactedPlan: string,
  apply: (onEvent: (event: ProjectEvent) => void) => Promise<T>,
): Promise<T> {
  const objects = new Map(plannedObjects(redactedPlan).map((object) => [object.address, object]));
  const unreported = new Map<string, ObjectProgress>();
  const set = (object: ObjectProgress): void => {
    objects.set(object.address, object);
    unreported.set(object.address, object);
  };
  // An apply must not fail because its progress cannot be shown.
  const send = (kind: "startProgress" | "updateProgress", some: Iterable<ObjectProgress>): void =>
    void channel.request({ kind }, Buffer.from(JSON.stringify([...some]))).catch(() => undefined);
  const report = (): void => {
    if (unreported.size > 0) send("updateProgress", unreported.values());
    unreported.clear();
  };
  send("startProgress", objects.values());
  const timer = setInterval(report, reportIntervalMs).unref();
  try {
    const result = await apply((event) => {
      if (!("address" in event)) return;
      // The old object of a replacement gets a deposed key that the plan does not have.
      const deposedKey = "deposedKey" in event ? event.deposedKey : undefined;
      const object = objects.get(objectName(event.address, deposedKey)) ?? objects.get(event.address);
      const changed = object && afterEvent(object, event);
      if (changed !== undefined) set(changed);
    });
    // An update has no events if its unknown values turn out to be the present ones.
    for (const object of objects.values()) if (object.state !== "done") set({ ...object, state: "done" });
    return result;
  } catch (error) {
    const outcomes = outcomesIn(error);
    for (const object of objects.values()) {
      // A read that fails has no event.
      const state = outcomes.get(object.address) ?? (object.state === "running" ? "failed" : object.state);
      if (state !== object.state) set({ ...object, state });
    }
    throw error;
  } finally {
    clearInterval(timer);
    report();
  }
}

/** What the end of the log says about each object. A condition fails without an event, also after a finished change. */
function outcomesIn(error: unknown): ReadonlyMap<string, "done" | "failed"> {
  if (!(error instanceof LandformError)) return new Map();
  const { done = [], failed = [] } = error.standing ?? {};
  // The standing has no data sources.
  const blamed = error.diagnostics
    .filter(({ severity }) => severity === "error")
    .flatMap(({ address, extra }) => (extra?.kind === "check" ? extra.address : (address ?? [])));
  const failedReads = blamed.filter((address) => parseAbsResourceInstance(address)?.resource.mode === "data");
  return new Map([
    ...done.map((address) => [address, "done"] as const),
    ...[...failed, ...failedReads].map((address) => [address, "failed"] as const),
  ]);
}

/** Moving, importing and forgetting only edit the state, and so have no progress. */
function plannedObjects(redactedPlan: string): readonly ObjectProgress[] {
  const { resource_changes: changes = [] }: Pick<PlanDocument, "resource_changes"> = JSON.parse(redactedPlan || "{}");
  return changes.flatMap(({ address, mode, deposed, change }): readonly ObjectProgress[] => {
    const steps = change.actions.filter((step) => step !== "forget").join("-then-");
    const action = objectActions.find((each) => each === steps);
    if (action === undefined || (mode === "data" && action !== "read")) return [];
    return [{ address: objectName(address, deposed), action, state: "waiting", doneSteps: 0, elapsedMs: 0 }];
  });
}

function objectName(address: string, deposedKey: string | undefined): string {
  return deposedKey === undefined ? address : `${address} (deposed ${deposedKey})`;
}

function afterEvent(object: ObjectProgress, event: ProjectEvent): ObjectProgress | undefined {
  switch (event.kind) {
    case "decided":
      if (event.outcome === "replace") return undefined;
      return { ...object, action: event.outcome, state: event.outcome === "keep" ? "done" : "waiting" };
    case "applyStart":
    case "readStart":
      return { ...object, state: "running" };
    case "applyDone":
    case "readDone": {
      const doneSteps = object.doneSteps + 1;
      const state = doneSteps < object.action.split("-then-").length ? "waiting" : "done";
      return { ...object, state, doneSteps, elapsedMs: object.elapsedMs + Math.round(event.elapsedMs) };
    }
    case "applyFailed":
      return { ...object, state: "failed", elapsedMs: object.elapsedMs + Math.round(event.elapsedMs) };
    default:
      return undefined;
  }
}
