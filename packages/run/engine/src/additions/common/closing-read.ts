import { abridge, type Diagnostic } from "@landform/diagnostics";
import { commandFor } from "@landform/dialect";
import { formatObject } from "@landform/plan";
import { warningAt } from "../../diagnostics.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { findDamage, type ObjectToRead, type Reading } from "./find-damage.js";

const deadlineSeconds = 30;
const mostLines = 50;
const unread: Reading = { kind: "unread" };

/**
 * Reads objects after an apply's last change, to check that they are intact. All reads share one time limit, and also
 * stop on an interrupt. A provider call that has not returned by then is abandoned, and ends when the provider is
 * closed.
 */
export class ClosingRead {
  readonly #run: ApplyRun;
  readonly #ending = new AbortController();
  readonly #ended: Promise<Reading>;
  readonly #timer: ReturnType<typeof setTimeout>;
  readonly #unreadLines = new Map<string, string>();
  readonly #end = (): void => this.#ending.abort();

  /** The time limit starts now. Call `close` after the last read. */
  constructor(run: ApplyRun) {
    this.#run = run;
    this.#ended = new Promise((resolve) => this.#ending.signal.addEventListener("abort", () => resolve(unread)));
    this.#timer = setTimeout(this.#end, deadlineSeconds * 1000);
    run.context.signal?.addEventListener("abort", this.#end);
  }

  /**
   * Read one object and compare it with its planned values. `prepare` runs first, for example to start the provider,
   * and counts towards the time limit.
   */
  async read(object: ObjectToRead, prepare?: () => Promise<void>): Promise<Reading> {
    const isStopping = (): boolean => this.#ending.signal.aborted || this.#run.isStopping();
    const attempt = async (): Promise<Reading> => {
      await prepare?.();
      return findDamage(object, { ...this.#run, isStopping });
    };
    const reading = isStopping() ? unread : await Promise.race([attempt(), this.#ended]);
    const address = formatObject(object.change);
    if (reading.kind === "unread") this.#unreadLines.set(address, `  ${address}: ${this.#reason()}`);
    return reading;
  }

  /** Stop the timer. Returns a warning if some objects could not be read. */
  close(): readonly Diagnostic[] {
    const { signal, dialect } = this.#run.context;
    clearTimeout(this.#timer);
    signal?.removeEventListener("abort", this.#end);
    if (this.#unreadLines.size === 0) return [];
    const detail = [
      "A planned replacement may have affected these objects, but the apply could not read them afterwards:",
      abridge([...this.#unreadLines.values()].toSorted(), mostLines).join("\n"),
      `To check them, plan with the same variables:\n\n  ${commandFor(dialect.target)} plan`,
    ];
    return [warningAt(undefined, "Objects were not checked after a replacement", detail.join("\n\n"))];
  }

  #reason(): string {
    if (this.#run.isStopping()) return "the apply was stopped";
    return this.#ending.signal.aborted
      ? `not read within ${deadlineSeconds} seconds`
      : "its provider could not read it";
  }
}
