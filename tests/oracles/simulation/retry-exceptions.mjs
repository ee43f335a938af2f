// The seeds that break a promise of `simulate.mjs --retry`. A listed seed fails if it passes, or if it has another fault.

/** @type {Record<number, { fault: RegExp, reason: string }>} */
export const retryExceptions = {};
