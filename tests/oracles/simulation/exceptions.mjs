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
  {
    cases: [100_018, 100_130],
    fault: /^an old and a new password differ in /,
    reason:
      "A round replaces one user of a password, as Terraform's single apply does. The control keeps it in two steps.",
  },
  {
    cases: [100_032],
    fault: /^(data is lost in n2#1|update n1 fails: )/,
    reason:
      "The writes are those of Terraform's single apply: a provider has unknown settings but no objects, so nothing waits for a round. The control keeps the object in two steps.",
  },
  {
    cases: [100_041, 100_069, 100_118, 100_137, 100_190, 100_202, 100_280],
    fault: /^the new namesake\S+ waits for the unrelated delete /,
    reason:
      "A new object waits for the deletion of its namesake in another scope. The old ID omits that scope, so the two may be one object.",
  },
  {
    cases: [100_100],
    fault: /^create n3\[\d\] fails: The name \S+ already exists/,
    reason:
      "A random suffix is kept, because its keeper has not changed after all. The objects named after it are still replaced with create_before_destroy, so their names are taken. Nothing is destroyed.",
  },
  {
    cases: [100_111],
    fault: /^delete role fails: /,
    reason:
      "The update that releases an object waits for a later round, but that object's deletion runs in the first, and fails. Nothing is destroyed.",
  },
  {
    cases: [100_183],
    fault: /^n5\[\d\] stays destroyed during the unrelated update n6/,
    reason: "A replaced object is created again only after an update that it does not depend on.",
  },
];

/** Of `simulate.mjs --exact`. */
export const exactExceptions = [];

/** Of `failures.mjs`. */
export const summaryExceptions = [];
