import { rawEquals, type Value } from "@landform/cty";
import { hasErrors } from "@landform/diagnostics";
import type { ReadResourceResponse } from "@landform/provider-protocol";
import type { AroundRefresh, Refresh } from "../operation.js";
import type { EarlyPlaces } from "./early-places.js";

type Answer = ReadResourceResponse | undefined;

/** The refreshes that a root has made before its plan. Each answer serves one equal request. */
export class KeptAnswers {
  readonly #places: EarlyPlaces;
  /** By the address of the object. An answer is undefined if its read has failed. */
  readonly #kept = new Map<string, { readonly refresh: Refresh; readonly answer: Promise<Answer> }>();
  /** Each declines a read that waits for one of the shared places. */
  readonly #waiting = new Set<(answer: undefined) => void>();
  #isStopped = false;

  constructor(places: EarlyPlaces) {
    this.#places = places;
  }

  /** For the early reads. One that is declined gets no answer. */
  readonly keep: AroundRefresh = async (refresh, send) => {
    if (this.#isStopped) return undefined;
    if (refresh.isGated) return this.#send(refresh, send);
    const { promise, resolve } = Promise.withResolvers<Answer>();
    this.#waiting.add(resolve);
    void this.#places.limiter.run(async () => {
      if (!this.#waiting.delete(resolve)) return;
      if (this.#places.hasFailed) return resolve(undefined);
      resolve(this.#send(refresh, send));
      // A read that was stopped with its root says nothing about the service.
      if ((await this.#kept.get(refresh.name)?.answer) === undefined && !this.#isStopped) this.#places.hasFailed = true;
    });
    return promise;
  };

  /** For the plan. It waits for an early read that is under way. */
  readonly reuse: AroundRefresh = async (refresh, send) => {
    const kept = this.#kept.get(refresh.name);
    if (kept === undefined || !isSame(kept.refresh, refresh)) return send();
    this.#kept.delete(refresh.name);
    return (await kept.answer) ?? send();
  };

  /** Start no further early read. */
  stop(): void {
    this.#isStopped = true;
    for (const decline of this.#waiting) decline(undefined);
    this.#waiting.clear();
  }

  #send(refresh: Refresh, send: () => Promise<Answer>): Promise<Answer> {
    const sent = send();
    const answer = sent.then(
      (response) => (response === undefined || hasErrors(response.diagnostics) ? undefined : response),
      () => undefined,
    );
    this.#kept.set(refresh.name, { refresh, answer });
    return sent;
  }
}

function isSame(early: Refresh, planned: Refresh): boolean {
  const [a, b] = [early.request, planned.request];
  return (
    early.provider === planned.provider &&
    early.settings !== undefined &&
    isSameValue(early.settings, planned.settings) &&
    a.typeName === b.typeName &&
    a.deferralAllowed === b.deferralAllowed &&
    Buffer.compare(a.private, b.private) === 0 &&
    isSameValue(a.currentState, b.currentState) &&
    isSameValue(a.currentIdentity, b.currentIdentity) &&
    isSameValue(a.providerMeta, b.providerMeta)
  );
}

function isSameValue(a: Value | undefined, b: Value | undefined): boolean {
  return a === b || (a !== undefined && b !== undefined && rawEquals(a, b));
}
