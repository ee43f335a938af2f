import { formatAbsActionInstance, formatAbsResourceInstance } from "@landform/addrs";
import type { Log } from "@landform/diagnostics";
import type { EngineEvent } from "@landform/engine";

type Listener = (event: EngineEvent) => void;

/** Wrap `listener` to log each event too, if logging is enabled. Object IDs are omitted. */
export function withEventLog(listener: Listener | undefined, log: Log): Listener | undefined {
  if (log.error === undefined) return listener;
  return (event) => {
    logEvent(event, log);
    listener?.(event);
  };
}

function logEvent(event: EngineEvent, log: Log): void {
  if (event.kind === "waveStart") {
    log.info?.(`${event.label}: starting wave ${event.number} of ${event.count}`);
    return;
  }
  if ("invocation" in event) {
    // The messages of an action may be secret.
    log.debug?.(`${formatAbsActionInstance(event.invocation.address)}: ${event.kind}`);
    return;
  }
  const name = formatAbsResourceInstance(event.address);
  switch (event.kind) {
    case "applyStart":
      log.info?.(`Starting apply for ${name}`);
      log.debug?.(`${name}: applying the planned ${event.action} change`);
      return;
    case "applyFailed":
      log.error?.(`${name}: the ${event.action} change failed`);
      return;
    case "applyProgress":
    case "applyDone":
    case "readDone":
    case "ephemeralDone":
    case "ephemeralFailed":
    case "ephemeralProgress":
      log.debug?.(`${name}: ${event.kind} after ${Math.round(event.elapsedMs)} ms`);
      return;
    case "decided":
      log.info?.(`${name}: planned to ${event.planned}, decided to ${event.outcome}`);
      return;
    case "provisionFailed":
      log.error?.(`${name}: provisioner ${event.provisioner} failed`);
      return;
    case "provisionOutput":
      // A program's output may be secret.
      return;
    case "refreshStart":
    case "refreshDone":
    case "readStart":
    case "provisionStart":
    case "provisionDone":
    case "ephemeralStart":
    case "ephemeralDeferred":
    case "importPrepare":
    case "importFound":
    case "importStart":
    case "importDone":
    case "forgotten":
      log.debug?.(`${name}: ${event.kind}`);
      return;
  }
}
