import { hasErrors, sleepUnlessEnded } from "@landform/diagnostics";
import type { DiagnosticsResponse } from "@landform/provider-protocol";
import type { OperationContext, ReadLimitChange } from "../../operation.js";
import type { GatedCall } from "../../resource/call-gate.js";
import { type ReadKind, Strain } from "./strain.js";

export const wideLimit = 24;
/** Terraform's limit for all calls. No service gets more, and the brake returns to it. */
const usualLimit = 10;

/** How long a quota gets to recover from the calls beyond the usual limit. */
const recoveryMs = 1000;

/** What the calls for one type of one provider configuration share. */
export interface CallTarget extends ReadKind {
  /** A read has an effect. */
  readonly isActing: boolean;
}

interface WaitingCall {
  readonly service: string;
  readonly start: () => void;
}

type BrakeCause = Extract<ReadLimitChange, { kind: "braked" }>["cause"];

/**
 * The calls of a plan to the providers that are read widely, over all of their configurations.
 *
 * 1. At most `wideLimit` run at once, and `usualLimit` for one service.
 * 2. Slow reads or a failure put on the brake, which returns to `usualLimit` for good.
 * 3. A response that the width may have caused is replaced by that of a *calm* call, which starts when no more than
 *    `usualLimit` have run for `recoveryMs`. A call that cannot be repeated is calm from the start.
 */
export class ReadGate {
  readonly #context: OperationContext;
  readonly #strain = new Strain();
  /** The limiters of the walk keep it short. */
  readonly #line: WaitingCall[] = [];
  readonly #runningByService = new Map<string, number>();
  #running = 0;
  #holds = 0;
  #isBraked = false;
  #hasBeenWide = false;
  /** When the last crowd, which is more than `usualLimit` calls, has been over for `recoveryMs`. */
  #calmFrom = Number.NEGATIVE_INFINITY;
  /** A repeat has failed too, so failures have a cause other than the width. */
  #hasRealFailure = false;

  constructor(context: OperationContext) {
    this.#context = context;
  }

  get isBraked(): boolean {
    return this.#isBraked;
  }

  /**
   * How many objects of a service to refresh at once. Further requests would use up the quota that a slow read waits
   * for, and double its next pause. The floor bounds the loss if reads are slow for another reason.
   */
  placesFor(service: string): number {
    return Math.max(usualLimit / 2, usualLimit - 2 * this.#strain.slowReadsOf(service));
  }

  brake(cause: BrakeCause): void {
    if (this.#isBraked) return;
    this.#isBraked = true;
    if (this.#hasBeenWide) this.#context.onReadLimit?.({ kind: "braked", limit: usualLimit, cause });
  }

  /** Keep to the usual limit until the result is called. */
  hold(): () => void {
    this.#holds++;
    return () => {
      this.#holds--;
      this.#admit();
    };
  }

  async pass<Response extends DiagnosticsResponse>(
    target: CallTarget,
    call: GatedCall<Response>,
  ): Promise<Response | undefined> {
    const isActing = call.kind === "open" || (call.kind === "read" && target.isActing);
    if (isActing) return this.#sendCalmly(target, call);
    const answer = await this.#send(target, call);
    if (answer === undefined) return undefined;
    const { response, wasCrowded } = answer;
    if (hasErrors(response.diagnostics)) {
      // A drained quota can outlast the crowd, so a later failure is in doubt too.
      const isInDoubt = wasCrowded || (this.#hasBeenWide && !this.#hasRealFailure);
      return isInDoubt && this.#context.signal?.aborted !== true ? this.#repeatFailed(target, call) : response;
    }
    return wasCrowded && call.saysGone?.(response) === true ? this.#sendCalmly(target, call) : response;
  }

  async #repeatFailed<Response extends DiagnosticsResponse>(
    target: CallTarget,
    call: GatedCall<Response>,
  ): Promise<Response | undefined> {
    this.brake("failedCall");
    this.#context.log?.info?.(
      `Repeating a failed ${call.kind} of ${target.key} with at most ${usualLimit} calls at once`,
    );
    await sleepUnlessEnded(recoveryMs, this.#context.signal);
    const response = await this.#sendCalmly(target, call);
    this.#hasRealFailure ||= response !== undefined && hasErrors(response.diagnostics);
    return response;
  }

  async #sendCalmly<Response extends DiagnosticsResponse>(
    target: CallTarget,
    call: GatedCall<Response>,
  ): Promise<Response | undefined> {
    const release = this.hold();
    try {
      while (performance.now() < this.#calmFrom) {
        const waitMs = Math.min(this.#calmFrom - performance.now(), recoveryMs);
        if (!(await sleepUnlessEnded(waitMs, this.#context.signal))) return undefined;
      }
      return (await this.#send(target, call))?.response;
    } finally {
      release();
    }
  }

  /** Undefined if the plan was interrupted before the call had its turn. */
  async #send<Response extends DiagnosticsResponse>(
    target: CallTarget,
    { kind, send, saysGone }: GatedCall<Response>,
  ): Promise<{ readonly response: Response; readonly wasCrowded: boolean } | undefined> {
    const { service } = target;
    await new Promise<void>((start) => {
      this.#line.push({ service, start });
      this.#admit();
    });
    try {
      if (this.#context.signal?.aborted === true) return undefined;
      const startedAt = performance.now();
      const isWhole = (answer: Response): boolean => !hasErrors(answer.diagnostics) && saysGone?.(answer) !== true;
      const response = await (kind === "read" ? this.#strain.watch(target, send, isWhole) : send());
      return { response, wasCrowded: startedAt < this.#calmFrom };
    } finally {
      this.#leave(service);
    }
  }

  #admit(): void {
    if (this.#strain.isHigh) this.brake("slowReads");
    if (this.#context.wideReads?.isAlone() !== true) this.brake("otherPlan");
    const limit = this.#isBraked || this.#holds > 0 ? usualLimit : wideLimit;
    while (this.#running < limit) {
      const index = this.#line.findIndex(({ service }) => this.#runningFor(service) < usualLimit);
      const [next] = index < 0 ? [] : this.#line.splice(index, 1);
      if (next === undefined) return;
      this.#enter(next.service);
      next.start();
    }
  }

  #enter(service: string): void {
    this.#runningByService.set(service, this.#runningFor(service) + 1);
    if (++this.#running <= usualLimit) return;
    this.#calmFrom = Number.POSITIVE_INFINITY;
    if (this.#hasBeenWide) return;
    this.#hasBeenWide = true;
    this.#context.onReadLimit?.({ kind: "widened", limit: wideLimit, limitPerService: usualLimit });
  }

  #leave(service: string): void {
    this.#runningByService.set(service, this.#runningFor(service) - 1);
    if (--this.#running === usualLimit) this.#calmFrom = performance.now() + recoveryMs;
    this.#admit();
  }

  #runningFor(service: string): number {
    return this.#runningByService.get(service) ?? 0;
  }
}
