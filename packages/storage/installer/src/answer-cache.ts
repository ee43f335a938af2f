/**
 * Keeps the useful results of requests. Concurrent callers share one request, whatever its result. A failure is then
 * forgotten, so that a retry or the next root sends a new request.
 */
export class AnswerCache<Result> {
  readonly #results = new Map<string, Promise<Result>>();
  readonly #keeps: (result: Result) => boolean;

  constructor({ keeps }: { readonly keeps: (result: Result) => boolean }) {
    this.#keeps = keeps;
  }

  get(key: string, request: () => Promise<Result>): Promise<Result> {
    return this.#results.getOrInsertComputed(key, async () => {
      const result = await request();
      if (!this.#keeps(result)) this.#results.delete(key);
      return result;
    });
  }
}
