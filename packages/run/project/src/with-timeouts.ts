import { formatAbsResourceInstance } from "@landform/addrs";
import type { Diagnostic, DiagnosticSink } from "@landform/diagnostics";
import { type EngineEvent, limitFor, type OperationContext } from "@landform/engine";

/** A longer delay makes `setTimeout` fire at once. */
const longestTimerMs = 2 ** 31 - 1;

/**
 * The context of an apply that is interrupted when a change exceeds its timeout. The protocol can only stop a provider
 * as a whole, and abandoning the one call would lose the object that it returns.
 */
export function withTimeouts(context: OperationContext, diags: DiagnosticSink): OperationContext {
  const { limits = [], signal, onEvent } = context;
  if (limits.every(({ timeoutMs }) => timeoutMs === undefined)) return context;
  const interrupt = new AbortController();
  const timers = new Map<string, ReturnType<typeof setTimeout>>();
  const watch = (event: EngineEvent): void => {
    if (event.kind !== "applyStart" && event.kind !== "applyDone" && event.kind !== "applyFailed") return;
    const timeoutMs = limitFor("timeoutMs", event.address.resource, limits)?.timeoutMs ?? 0;
    if (timeoutMs <= 0) return;
    const name = formatAbsResourceInstance(event.address);
    const object = event.deposedKey === undefined ? name : `${name} (deposed object ${event.deposedKey})`;
    const expire = (): void => {
      diags.add(timedOut(object, timeoutMs));
      interrupt.abort();
    };
    clearTimeout(timers.get(object));
    if (event.kind === "applyStart")
      timers.set(object, setTimeout(expire, Math.min(timeoutMs, longestTimerMs)).unref());
  };
  return {
    ...context,
    signal: AbortSignal.any([interrupt.signal, ...(signal ? [signal] : [])]),
    onEvent: (event) => {
      watch(event);
      onEvent?.(event);
    },
  };
}

function timedOut(object: string, timeoutMs: number): Diagnostic {
  const detail = `The change of ${object} took longer than its timeout of ${timeoutMs / 1000}s, so the apply was interrupted. The state has what the providers reported. Create a new plan to see what is left to do.`;
  return { severity: "error", summary: "Change timed out", detail };
}
