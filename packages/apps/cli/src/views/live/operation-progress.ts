import { type AbsResourceInstance, formatAbsResourceInstance } from "@landform/addrs";
import { escapeLine, formatCount } from "@landform/diagnostics";
import type { EngineEvent, ResourceEvent } from "@landform/engine";
import type { Plan } from "@landform/plan";
import { actionInProgress, formatSeconds } from "@landform/project";
import { progressBar } from "./status-area.js";

/** A provider call that has not ended. */
export interface RunningCall {
  /** Set with `-all`. */
  readonly root: string | undefined;
  readonly address: AbsResourceInstance;
  readonly verb: string;
  readonly since: number;
  /** Whether it creates, updates or destroys an object. */
  readonly isChange: boolean;
}

/** What the events of one plan or apply, in any number of roots, say about its progress. */
export class OperationProgress {
  readonly #kind: "plan" | "apply";
  readonly #total: number;
  readonly #now: () => number;
  readonly #started: number;
  readonly #running = new Map<string, RunningCall>();
  #wave: { readonly root: string | undefined; readonly text: string } | undefined;
  #hasEvents = false;
  #done = 0;
  #failed = 0;
  #localCommands = 0;

  constructor(kind: "plan" | "apply", total: number, now: () => number) {
    this.#kind = kind;
    this.#total = total;
    this.#now = now;
    this.#started = now();
  }

  /** Until the first event, a provider's sign-in may be asking for a password on this terminal. */
  get hasEvents(): boolean {
    return this.#hasEvents;
  }

  /** Such a command may be asking for a password too. */
  get runsLocalCommand(): boolean {
    return this.#localCommands > 0;
  }

  /** The oldest call is first. */
  get running(): readonly RunningCall[] {
    return [...this.#running.values()];
  }

  record(event: EngineEvent, root?: string): void {
    if (event.kind === "waveStart") {
      const text = `wave ${formatCount(event.number)} of ${formatCount(event.count)} of ${escapeLine(event.label)}`;
      this.#wave = { root, text };
      return;
    }
    if ("invocation" in event) return;
    this.#hasEvents = true;
    if ("provisioner" in event && event.provisioner === "local-exec" && event.kind !== "provisionOutput")
      this.#localCommands += event.kind === "provisionStart" ? 1 : -1;
    if (event.kind === "decided") this.#done += stepsSaved(event);
    const verb = verbOf(event);
    if (verb === undefined) return;
    const { address } = event;
    const key = [root, verb, formatAbsResourceInstance(address), "deposedKey" in event ? event.deposedKey : ""].join();
    const isChange = event.kind === "applyStart" && event.action !== "read";
    if (event.kind.endsWith("Start")) this.#running.set(key, { root, address, verb, since: this.#now(), isChange });
    else this.#running.delete(key);
    if (event.kind === "applyFailed") this.#failed++;
    if (event.kind === "refreshDone" && this.#kind === "plan") this.#done++;
    if (event.kind === "applyDone" && event.action !== "read") this.#done++;
  }

  /** Forget what a root was reading, because a read that has failed has no closing event. */
  endRoot(root: string): void {
    for (const [key, call] of this.#running) if (call.root === root && !call.isChange) this.#running.delete(key);
    if (this.#wave?.root === root) this.#wave = undefined;
  }

  /** `Applying: [##########----------] 1 of 2 done, 1 running, 5s`. The bar is left out if the line would exceed `width`. */
  totals(width = Number.POSITIVE_INFINITY): string {
    const [done, total] = [this.#done, this.#total];
    const hasTotal = done <= total && total > 0;
    const [title, participle] = this.#kind === "plan" ? ["Planning", "refreshed"] : ["Applying", "done"];
    const facts = [
      `${formatCount(done)}${hasTotal ? ` of ${formatCount(total)}` : ""} ${participle}`,
      ...(this.#wave === undefined ? [] : [this.#wave.text]),
      ...(this.#failed > 0 ? [`${formatCount(this.#failed)} failed`] : []),
      `${formatCount(this.#running.size)} running`,
      formatSeconds(this.#now() - this.#started),
    ].join(", ");
    const forms = [...(hasTotal ? [`${title}: ${progressBar(done, total)} ${facts}`] : []), `${title}: ${facts}`];
    return forms.find((form) => form.length <= width) ?? facts;
  }
}

/** `   1m2s  TEXT` */
export function timedLine(milliseconds: number, text: string): string {
  return `${formatSeconds(milliseconds).padStart(7)}  ${text}`;
}

/** A replacement is two steps, as in the plan's totals. */
export function stepsOf({ changes }: Plan): number {
  return changes
    .filter(({ address }) => address.resource.mode === "managed")
    .flatMap(({ change }) => change.action.split("-then-"))
    .filter((step) => step === "create" || step === "update" || step === "delete").length;
}

/** Defined for the events that start or end a provider call. */
function verbOf(event: ResourceEvent): string | undefined {
  switch (event.kind) {
    case "refreshStart":
    case "refreshDone":
      return "Refreshing";
    case "readStart":
    case "readDone":
      return "Reading";
    case "applyStart":
    case "applyDone":
    case "applyFailed":
      return actionInProgress(event.action);
    case "ephemeralStart":
    case "ephemeralDone":
    case "ephemeralFailed":
      return { open: "Opening", renew: "Renewing", close: "Closing" }[event.action];
    default:
      return undefined;
  }
}

/** The steps that the total counts and the apply does not take. */
function stepsSaved({ planned, outcome }: Extract<ResourceEvent, { readonly kind: "decided" }>): number {
  const steps = { replace: 2, create: 1, update: 1, forget: 0, keep: 0 };
  return steps[planned] - steps[outcome];
}
