import { setImmediate } from "node:timers/promises";

/** Counts the async functions that are running and the promises that statements drop, as in `main();`. */
export class BackgroundWork {
  #pending = 0;
  #failure: { readonly error: unknown } | undefined;
  #wake: (() => void) | undefined;

  begin(): void {
    this.#pending++;
  }

  end(): void {
    if (--this.#pending === 0) this.#wake?.();
  }

  track(result: unknown): void {
    if (!(result instanceof Promise)) return;
    this.begin();
    const fail = (error: unknown): void => {
      this.#failure ??= { error };
    };
    void result.catch(fail).then(() => this.end());
  }

  /** Wait for all work, and throw the first error of a dropped promise. */
  async finished(): Promise<void> {
    do {
      if (this.#pending > 0) {
        await new Promise<void>((resolve) => {
          this.#wake = resolve;
        });
      }
      // The callbacks of the last promise may start more.
      await setImmediate();
    } while (this.#pending > 0);
    if (this.#failure !== undefined) throw this.#failure.error;
  }
}
