// The seeds that fail, with their reasons. A listed seed fails if it passes, or if it has another fault.

/** Of `simulate.mjs`, with `exact = true` as the control. */
export const defaultExceptions = [
  {
    cases: [4764],
    fault: /^an old and a new password differ in /,
    reason:
      "Rounds avoid a replacement that the control makes, so that object keeps its old password beside a new one.",
  },
  {
    cases: [4990],
    fault: /^delete n3 fails: /,
    reason:
      "A deletion fails as it does in Terraform's single apply. The control succeeds in two steps, but stores two passwords.",
  },
];

/** Of `simulate.mjs --exact`. */
export const exactExceptions = [];

/** Of `failures.mjs`. */
export const summaryExceptions = [];
