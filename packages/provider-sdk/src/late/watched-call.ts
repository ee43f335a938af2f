import { AsyncLocalStorage } from "node:async_hooks";
import type { ProviderDiagnostic } from "@landform/provider-protocol";

/** One call of a provider, as its reports see it. */
export interface WatchedCall {
  /** The response is still to come. */
  readonly isOpen: boolean;
  /** Those of the response, once the call has a report. */
  diagnostics: ProviderDiagnostic[] | undefined;
  /** Await `hook`, and then the work that has to end before the response. */
  complete<T>(hook: () => T | Promise<T>): Promise<T>;
  /** Deliver a diagnostic that the response cannot carry any more. */
  reportLate(diagnostic: ProviderDiagnostic): void;
}

export const currentCall = new AsyncLocalStorage<WatchedCall>();
