import { formatAbsResourceInstance } from "@landform/addrs";
import type { Diagnostic } from "@landform/diagnostics";
import type { Plan } from "@landform/plan";
import type { ProviderOperation } from "@landform/state";

/** Stops an apply at the first change that would start after a request. An apply that has no such change ends as usual. */
export class Drain {
  readonly #stop = new AbortController();
  readonly stopped: AbortSignal = this.#stop.signal;
  readonly #request: AbortSignal | undefined;
  readonly #begun = new Set<string>();

  constructor(request: AbortSignal | undefined, { invocations }: Plan) {
    // A later plan would not invoke the actions of the changes that are done.
    this.#request = invocations.length === 0 ? request : undefined;
  }

  /** The second step of a replacement is no new change. */
  admits({ address }: ProviderOperation): boolean {
    if (this.#request === undefined) return true;
    const name = formatAbsResourceInstance(address);
    if (!this.#request.aborted) this.#begun.add(name);
    if (!this.#begun.has(name)) this.#stop.abort();
    return !this.stopped.aborted;
  }
}

export const applyDrained: Diagnostic = {
  severity: "error",
  summary: "Apply stopped between changes",
  detail: "The changes that were running have finished, and no others were started.",
  extra: { kind: "drained" },
};
