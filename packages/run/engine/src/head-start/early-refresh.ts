import type { AroundRefresh, OperationContext, ProviderSource, TimedRead } from "../operation.js";
import type { EarlyPlaces } from "./early-places.js";
import { KeptAnswers } from "./kept-answers.js";
import { KeptProviders } from "./kept-providers.js";
import { type EarlyRequest, readStoredObjects } from "./read-stored-objects.js";

/** Credentials that a provider got when it was configured can expire: Vault's after 20 minutes, by default. */
const longestWaitMs = 10 * 60_000;

/** What lets one plan use an early refresh. */
export interface HandedOver {
  readonly adopt: (source: ProviderSource) => ProviderSource;
  readonly aroundRefresh: AroundRefresh;
}

/**
 * The refresh of a root while it waits for the plans of others. Its own plan is made as usual afterwards, and only finds
 * providers configured and requests answered. Call `close` when that plan has ended, or will not be made.
 */
export class EarlyRefresh {
  readonly #answers: KeptAnswers;
  readonly #providers = new KeptProviders();
  readonly #isUseful = Promise.withResolvers<boolean>();
  readonly #reads: TimedRead[] = [];
  readonly #createdAt = performance.now();
  #end: Promise<void> = Promise.resolve();
  #isStopped = false;

  constructor(places: EarlyPlaces) {
    this.#answers = new KeptAnswers(places);
  }

  /** True as soon as a provider is kept, and false if none will be. */
  get isUseful(): Promise<boolean> {
    return this.#isUseful.promise;
  }

  /** Resolves when no early call is under way. */
  get ended(): Promise<void> {
    return this.#end;
  }

  /** `context` is that of a plan. Nothing happens if the refresh has been stopped. */
  start(context: OperationContext, request: EarlyRequest): void {
    if (this.#isStopped) return;
    const { onEvent: _, providerInputs: _prompts, ...quiet } = context;
    const own: OperationContext = {
      ...quiet,
      providers: this.#providers.keeping(context.providers, () => this.#isUseful.resolve(true)),
      aroundRefresh: this.#answers.keep,
      onRead: (read) => this.#reads.push(read),
      onReadLimit: undefined,
    };
    this.#end = readStoredObjects(own, request)
      // The configuration has not been validated. The plan reports what is wrong with it.
      .catch((error: unknown) => context.log?.info?.(`The early refresh has ended: ${String(error)}`))
      .then(() => this.#isUseful.resolve(false));
  }

  /** Start no further provider or read. Those under way go on. */
  stop(): void {
    this.#isStopped = true;
    this.#answers.stop();
    this.#providers.stop();
    void this.#end.then(() => this.#isUseful.resolve(false));
  }

  /** Stop, and give what there is to a plan. Undefined if the refresh was stopped before, or began too long ago. */
  handOver(): HandedOver | undefined {
    if (this.#isStopped) return undefined;
    this.stop();
    if (performance.now() - this.#createdAt > longestWaitMs) return undefined;
    return { adopt: (source) => this.#providers.adopting(source, this.#end), aroundRefresh: this.#answers.reuse };
  }

  /** The reads that have ended since the last call. */
  takeReads(): readonly TimedRead[] {
    return this.#reads.splice(0);
  }

  async close(): Promise<void> {
    this.stop();
    await this.#providers.close(this.#end);
  }
}
