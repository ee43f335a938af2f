// The seeds that break a promise of `simulate.mjs --retry`. A listed seed fails if it passes, or if it has another fault.

/** @type {Record<number, { fault: RegExp, reason: string }>} */
export const retryExceptions = {
  91010: {
    fault: /^advice fails: the cloud has ignored the update of addedv2\[/,
    reason: "The cloud also ignores an ordinary update of another block, which no apply reads back.",
  },
  91052: {
    fault: /^advice fails: the cloud has ignored the update of n1\b/,
    reason: "The cloud also ignores an update that no apply has reported.",
  },
  92021: {
    fault: /^advice fails: The cloud says: The name \d+ already exists/,
    reason: "A block was renamed without `moved`, and its name was taken before the kill too.",
  },
};
