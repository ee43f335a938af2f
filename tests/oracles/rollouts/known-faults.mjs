// The fleets that break a promise. The oracle fails if one of them holds, or has another fault.

const sharedCheck = {
  fault: "a sound member goes down before a sick one is repaired",
  reason:
    "Each member's check sees the whole cluster, so it also fails for the sound member of a wave of two. The repair changes both together, which the rule allows.",
};

const sharedCheckAfterLoss = {
  fault: "a sound member goes down beside a dead one",
  reason:
    "All nodes are rebuilt, one is sick, and each member's check sees the whole cluster. All checks fail alike, so the repair starts with a sound member.",
};

/** @type {readonly { seed: number, retries: number, fault: string, reason: string }[]} */
export const knownFaults = [
  { seed: 42, retries: 0, ...sharedCheck },
  { seed: 42, retries: 2, ...sharedCheck },
  { seed: 9031, retries: 2, ...sharedCheckAfterLoss },
  { seed: 9065, retries: 2, ...sharedCheck },
  { seed: 9124, retries: 2, ...sharedCheckAfterLoss },
  {
    seed: 9149,
    retries: 2,
    fault: "the apply succeeds with a fault that an earlier one has reported",
    reason: "The apply repairs the member, which then dies unseen. The oracle takes that death for the reported fault.",
  },
  { seed: 9155, retries: 2, ...sharedCheck },
  { seed: 9214, retries: 2, ...sharedCheckAfterLoss },
  { seed: 9234, retries: 2, ...sharedCheck },
  { seed: 9251, retries: 2, ...sharedCheck },
  { seed: 9257, retries: 2, ...sharedCheckAfterLoss },
  { seed: 9288, retries: 2, ...sharedCheck },
  {
    seed: 9293,
    retries: 2,
    fault: "a sound member goes down before a sick one is repaired",
    reason:
      "The only check is the cluster's. It fails after a wave of two, before their old nodes are deleted, so both are unfinished. The revert changes both together, which the rule allows.",
  },
  {
    seed: 9309,
    retries: 2,
    fault: "a sound member goes down beside a dead one",
    reason:
      "The only check is the cluster's. Another member dies during a wave, so the check fails and the wave's member stays unfinished. Nothing shows which is down, and the revert starts with that member.",
  },
  { seed: 9312, retries: 2, ...sharedCheck },
  { seed: 9365, retries: 2, ...sharedCheck },
  { seed: 9396, retries: 2, ...sharedCheck },
  { seed: 9408, retries: 2, ...sharedCheck },
  { seed: 9433, retries: 2, ...sharedCheck },
  { seed: 9470, retries: 2, ...sharedCheck },
  {
    seed: 9487,
    retries: 2,
    fault: "a sound member goes down beside a dead one",
    reason:
      "The only check is the cluster's. A wave of two fails with one member down and one still up, and a third dies. The check would fail for the first anyway, so the retry finishes the wave without it.",
  },
];
