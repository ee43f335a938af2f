import { setImmediate, setTimeout } from "node:timers/promises";
import { PendingCallbacks } from "./pending-callbacks.js";
import { checkTimeLimit } from "./time-limit.js";

const pollingMs = 5;

/** Counts the async functions that are running and the promises that statements drop, as in `main();`. */
export class BackgroundWork {
  #pending = 0;
  #failure: { readonly error: unknown } | undefined;

  begin(): void {
    this.#pending++;
  }

  end(): void {
    this.#pending--;
  }

  track(result: unknown): void {
    if (!(result instanceof Promise)) return;
    this.begin();
    const fail = (error: unknown): void => {
      this.#failure ??= { error };
    };
    void result.catch(fail).then(() => this.end());
  }

  /** Run `action`, wait for all work and callbacks that it starts, and throw the first error of a dropped promise. */
  async complete(action: () => unknown): Promise<void> {
    const callbacks = new PendingCallbacks();
    try {
      await callbacks.watch(action);
      // The callbacks of the last promise may start more.
      await setImmediate();
      while (this.#pending > 0 || !callbacks.isEmpty) {
        checkTimeLimit();
        await setTimeout(pollingMs);
      }
    } finally {
      callbacks.close();
    }
    if (this.#failure !== undefined) throw this.#failure.error;
  }
}
