import { type DiagnosticSink, messageOf } from "@landform/diagnostics";
import type { EngineEvent } from "@landform/engine";

type Listener = (event: EngineEvent) => void;

/** Report the first exception of `listener` as an error. Thrown into an apply, it would discard a provider's result. */
export function guardListener(listener: Listener, diags: DiagnosticSink): Listener {
  let hasFailed = false;
  return (event) => {
    try {
      listener(event);
    } catch (error) {
      if (hasFailed) return;
      hasFailed = true;
      const detail = `The onEvent function threw an exception for "${event.kind}", and the apply continued: ${messageOf(error)}`;
      diags.add({ severity: "error", summary: "Event listener failed", detail });
    }
  };
}
