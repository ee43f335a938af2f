import { setImmediate } from "node:timers/promises";
import { hasErrors } from "@landform/diagnostics";
import { attr, createProvider, defineProvider, defineResource } from "@landform/provider-sdk";
import { emptyState } from "@landform/state";
import type { OperationContext, PlanRequest } from "../operation.js";
import { apply } from "../operations/apply.js";
import { plan } from "../operations/plan.js";
import { type ApplyTimings, applyTimings } from "../walk/timings/apply-timings.js";
import { Timeline } from "../walk/timings/timeline.js";
import { contextFor, type Files, formatDiagnostics, planRequest } from "./engine-fixture.js";
import { TestCloud } from "./test-provider.js";

/** Its instants are in virtual seconds since the start of the apply. */
export interface TimedCall {
  /** Such as `create a`. */
  readonly name: string;
  readonly start: number;
  readonly end: number;
}

/** After this many turns of the event loop without a new call, the engine is taken to wait for the clock. */
const quietTurns = 8;

/** A cloud in virtual time. Each change of a `test_quick` or `test_slow` takes its `seconds`, and so does an apply's configuration of the provider. */
export class TimedCloud {
  now = 0;
  /** Of the last apply, in the order of their starts. */
  calls: TimedCall[] = [];
  state = emptyState;
  timings: ApplyTimings | undefined;
  /** Called when a call starts. */
  onCall: ((name: string) => void) | undefined;
  #isApplying = false;
  readonly #types: readonly string[];
  #running: { readonly end: number; readonly finish: () => void }[] = [];

  /** `slowType` replaces `test_slow`. */
  constructor(slowType = "test_slow") {
    this.#types = ["test_quick", slowType];
  }

  /** Plan and apply. Returns the diagnostics of both. */
  async apply(files: Files, settings: Partial<OperationContext> = {}, request: Partial<PlanRequest> = {}) {
    const factory = this.#provider();
    const context = { ...(await contextFor(files, new TestCloud())), providers: { get: () => factory }, ...settings };
    const planned = await plan(context, { ...planRequest, priorState: this.state, ...request });
    if (planned.value === undefined || hasErrors(planned.diagnostics)) return formatDiagnostics(planned.diagnostics);
    this.now = 0;
    this.calls = [];
    const timeline = new Timeline(() => this.now * 1000);
    this.#isApplying = true;
    const { state, diagnostics } = await this.#drive(
      apply(context, { plan: planned.value, variables: new Map(), timeline }),
    );
    this.#isApplying = false;
    this.state = state;
    this.timings = applyTimings(timeline, planned.value, context);
    return formatDiagnostics([...planned.diagnostics, ...diagnostics]);
  }

  startOf(name: string): number | undefined {
    return this.calls.find((call) => call.name === name)?.start;
  }

  /** The most calls at once, among those whose name has `text`. */
  peak(text = ""): number {
    const calls = this.calls.filter(({ name }) => name.includes(text));
    return Math.max(
      ...calls.map((call) => calls.filter(({ start, end }) => start <= call.start && call.start < end).length),
    );
  }

  async #drive<T>(work: Promise<T>): Promise<T> {
    const ended = work.then(() => true);
    for (let quiet = 0; ; quiet++) {
      const known = this.calls.length;
      if (await Promise.race([ended, setImmediate(false)])) return work;
      if (this.calls.length > known) quiet = 0;
      const next = quiet < quietTurns ? undefined : this.#running.sort((a, b) => a.end - b.end).shift();
      if (next === undefined) continue;
      this.now = next.end;
      next.finish();
      quiet = 0;
    }
  }

  async #call(action: string, { name, seconds }: { name: string; seconds: number }): Promise<void> {
    const end = this.now + seconds;
    this.calls.push({ name: `${action} ${name}`, start: this.now, end });
    this.onCall?.(`${action} ${name}`);
    await new Promise<void>((finish) => this.#running.push({ end, finish }));
  }

  #provider() {
    const resources = this.#types.map((type) =>
      defineResource({
        type,
        schema: {
          name: attr.string({ required: true }),
          seconds: attr.integer({ required: true }),
          fixed: attr.string({ optional: true, onChange: "replace" }),
          value: attr.string({ optional: true }),
          /** Unknown in the plan of each change. */
          result: attr.string({ computed: true }),
        },
        create: async ({ planned, error }) => {
          await this.#call("create", planned);
          return planned.value === "fail" ? error("Creation failed", "") : { ...planned, result: planned.value };
        },
        update: ({ planned }) => this.#call("update", planned).then(() => ({ ...planned, result: planned.value })),
        read: ({ prior }) => prior,
        delete: ({ prior }) => this.#call("destroy", prior),
      }),
    );
    return createProvider(
      defineProvider({
        name: "test",
        version: "1.0.0",
        schema: { seconds: attr.integer({ optional: true }) },
        configure: async ({ config: { seconds } }) => {
          if (this.#isApplying && typeof seconds === "number") await this.#call("configure", { name: "test", seconds });
        },
        resources,
      }),
    );
  }
}

/** A block of `TimedCloud`'s provider. With a `count` in `body`, its objects are named `name0`, `name1` and so on. */
export function timed(address: string, seconds: number | string, body = ""): string {
  const [type, name] = address.split(".");
  const index = body.includes("count =") ? "${count.index}" : "";
  return `resource "${type}" "${name}" {\n name = "${name}${index}"\n seconds = ${seconds}\n ${body}\n}\n`;
}

export function takes(pattern: string, duration: string): string {
  return `lifecycle ${JSON.stringify(pattern)} {\n takes = "${duration}"\n}\n`;
}
