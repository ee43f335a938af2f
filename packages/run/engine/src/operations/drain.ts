import { formatAbsResourceInstance } from "@landform/addrs";
import type { Diagnostic } from "@landform/diagnostics";
import type { Plan } from "@landform/plan";
import type { ProviderOperation } from "@landform/state";
import type { TiedChanges } from "../explanation/tied-changes.js";

/**
 * Stops an apply at the first change that would start after a request, but not before all tied changes have begun.
 * An apply that has no such change ends as usual.
 */
export class Drain {
  readonly #stop = new AbortController();
  readonly stopped: AbortSignal = this.#stop.signal;
  readonly #request: AbortSignal | undefined;
  readonly #begun = new Set<string>();
  /** The objects whose create or update has begun. */
  readonly #written = new Set<string>();
  readonly #findTied: () => TiedChanges;
  #tiedLeft: Set<string> | undefined;

  constructor(request: AbortSignal | undefined, { invocations }: Plan, findTied: () => TiedChanges) {
    this.#findTied = findTied;
    // A later plan would not invoke the actions of the changes that are done.
    this.#request = invocations.length === 0 ? request : undefined;
  }

  /** The second step of a replacement is no new change. */
  admits({ address, action }: ProviderOperation): boolean {
    if (this.#request === undefined) return true;
    const name = formatAbsResourceInstance(address);
    if (!this.#request.aborted || this.#hasTiedLeft()) this.#begun.add(name);
    if (!this.#begun.has(name)) this.#stop.abort();
    if (action !== "delete") {
      this.#written.add(name);
      this.#tiedLeft?.delete(name);
    }
    return !this.stopped.aborted;
  }

  /** Whether a wave of a rollout may start. If not, the apply stops. */
  admitsWave(): boolean {
    if (this.#request?.aborted === true && !this.#hasTiedLeft()) this.#stop.abort();
    return !this.stopped.aborted;
  }

  #hasTiedLeft(): boolean {
    if (this.#begun.size === 0) return false;
    if (this.#tiedLeft === undefined) {
      const { triggered, ephemeralUsers } = this.#findTied();
      this.#tiedLeft = new Set([...triggered, ...ephemeralUsers.flat()].filter((name) => !this.#written.has(name)));
    }
    return this.#tiedLeft.size > 0;
  }
}

export const applyDrained: Diagnostic = {
  severity: "error",
  summary: "Apply stopped between changes",
  detail: "The changes that were running have finished, and no others were started.",
  extra: { kind: "drained" },
};
