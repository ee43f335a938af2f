// The seeds that break a promise of `simulate.mjs --retry`. A listed seed fails if it passes, or if it has another fault.

/** @type {Record<number, { fault: RegExp, reason: string }>} */
export const retryExceptions = {
  92021: {
    fault: /^advice fails: The cloud says: The name \d+ already exists/,
    reason: "A block was renamed without `moved`, and its name was taken before the kill too.",
  },
};
