import { hasErrors, sleepUnlessEnded } from "@landform/diagnostics";
import type { DiagnosticsResponse } from "@landform/provider-protocol";
import type { OperationContext, ReadLimitChange } from "../../operation.js";
import { Crowd, placesBeside, recoveryMs, usualLimit } from "../../providers/limits/crowd.js";
import { SharedPlaces, SharedService, type Sharer } from "../../providers/limits/shared-places.js";
import type { GatedCall } from "../../resource/call-gate.js";
import { type ReadKind, Strain } from "./strain.js";

export const wideLimit = 24;

/** What the calls for one type of one provider configuration share. */
export interface CallTarget extends ReadKind {
  /** A read has an effect. */
  readonly isActing: boolean;
  /** Names the service and its account. Calls with the same name share their places, also between plans. */
  readonly quota?: string | undefined;
}

interface WaitingCall {
  readonly service: string;
  readonly shared: SharedService;
  readonly isRead: boolean;
  readonly start: () => void;
}

type BrakeCause = Extract<ReadLimitChange, { kind: "braked" }>["cause"];

/**
 * The calls of a plan to the providers that are read widely, over all of their configurations.
 *
 * 1. At most `wideLimit` run at once, and `usualLimit` for one service.
 * 2. Slow reads or a failure put on the brake, which returns to `usualLimit` for good.
 * 3. A call also needs one of the places that its service has for all plans. One slow read narrows those for good.
 * 4. A response that the width may have caused is replaced by that of a *calm* call, which starts when no more than
 *    `usualLimit` have run for `recoveryMs`, both in the plan and in the service. A call that cannot be repeated is
 *    calm from the start.
 */
export class ReadGate implements Sharer {
  readonly #context: OperationContext;
  readonly #strain = new Strain();
  /** The limiters of the walk keep it short. */
  readonly #line: WaitingCall[] = [];
  readonly #runningByService = new Map<string, number>();
  readonly #own = new Crowd(wideLimit);
  readonly #places: SharedPlaces;
  /** A repeat has failed too, so failures have a cause other than the width. */
  #hasRealFailure = false;

  constructor(context: OperationContext) {
    this.#context = context;
    this.#places = context.wideReads?.places ?? new SharedPlaces();
  }

  get running(): number {
    return this.#own.running;
  }

  get isBraked(): boolean {
    return this.#own.isNarrowed;
  }

  /** How many objects of a service this plan should refresh at once. */
  placesFor(service: string): number {
    return placesBeside(this.#strain.slowReadsOf(service));
  }

  brake(cause: BrakeCause): void {
    if (this.isBraked) return;
    this.#own.narrow();
    if (this.#own.hasBeenWide) this.#context.onReadLimit?.({ kind: "braked", limit: usualLimit, cause });
  }

  /** Keep to the usual limit until the result is called. */
  hold(): () => void {
    this.#own.hold();
    return () => {
      this.#own.release();
      this.admit();
    };
  }

  /** The plan makes no more calls. */
  end(): void {
    this.#places.leave(this);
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
      const hasBeenWide = this.#own.hasBeenWide || this.#sharedBy(target).hasBeenWide;
      const isInDoubt = wasCrowded || (hasBeenWide && !this.#hasRealFailure);
      return isInDoubt && this.#context.signal?.aborted !== true ? this.#repeatFailed(target, call) : response;
    }
    return wasCrowded && call.saysGone?.(response) === true ? this.#sendCalmly(target, call) : response;
  }

  async #repeatFailed<Response extends DiagnosticsResponse>(
    target: CallTarget,
    call: GatedCall<Response>,
  ): Promise<Response | undefined> {
    this.brake("failedCall");
    this.#sharedBy(target).narrow();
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
    const crowds = [this.#own, this.#sharedBy(target)];
    for (const crowd of crowds) crowd.hold();
    try {
      while (performance.now() < this.#calmFrom(target)) {
        const waitMs = Math.min(this.#calmFrom(target) - performance.now(), recoveryMs);
        if (!(await sleepUnlessEnded(waitMs, this.#context.signal))) return undefined;
      }
      return (await this.#send(target, call))?.response;
    } finally {
      for (const crowd of crowds) crowd.release();
      this.#offerPlaces();
    }
  }

  /** Undefined if the plan was interrupted before the call had its turn. */
  async #send<Response extends DiagnosticsResponse>(
    target: CallTarget,
    { kind, send, saysGone }: GatedCall<Response>,
  ): Promise<{ readonly response: Response; readonly wasCrowded: boolean } | undefined> {
    const { service } = target;
    const shared = this.#sharedBy(target);
    await new Promise<void>((start) => {
      this.#line.push({ service, shared, isRead: kind === "read", start });
      this.admit();
    });
    try {
      if (this.#context.signal?.aborted === true) return undefined;
      const startedAt = performance.now();
      const isWhole = (answer: Response): boolean => !hasErrors(answer.diagnostics) && saysGone?.(answer) !== true;
      const response = await (kind === "read" ? this.#strain.watch(target, send, isWhole, shared) : send());
      return { response, wasCrowded: startedAt < this.#calmFrom(target) };
    } finally {
      this.#leave(service, shared);
    }
  }

  admit(): void {
    if (this.#strain.isHigh) this.brake("slowReads");
    while (this.#own.hasRoom) {
      const index = this.#line.findIndex((call) => this.#hasPlace(call));
      const [next] = index < 0 ? [] : this.#line.splice(index, 1);
      if (next === undefined) return;
      this.#enter(next.service, next.shared);
      next.start();
    }
  }

  #hasPlace({ service, shared, isRead }: WaitingCall): boolean {
    return (isRead ? shared.hasRoomForRead : shared.hasRoom) && this.#runningFor(service) < usualLimit;
  }

  #enter(service: string, shared: SharedService): void {
    const wasWide = this.#own.hasBeenWide;
    this.#runningByService.set(service, this.#runningFor(service) + 1);
    shared.enter();
    this.#own.enter();
    if (!wasWide && this.#own.hasBeenWide)
      this.#context.onReadLimit?.({ kind: "widened", limit: wideLimit, limitPerService: usualLimit });
  }

  #leave(service: string, shared: SharedService): void {
    this.#runningByService.set(service, this.#runningFor(service) - 1);
    shared.leave();
    this.#own.leave();
    this.#offerPlaces();
  }

  /** A plan that shares no places is not among those that get the offer. */
  #offerPlaces(): void {
    this.#places.offer();
    this.admit();
  }

  #sharedBy({ quota }: CallTarget): SharedService {
    return quota === undefined ? new SharedService() : this.#places.join(this, quota);
  }

  #calmFrom(target: CallTarget): number {
    return Math.max(this.#own.calmFrom, this.#sharedBy(target).calmFrom);
  }

  #runningFor(service: string): number {
    return this.#runningByService.get(service) ?? 0;
  }
}
