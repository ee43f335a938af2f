// The fleets that break a promise. The oracle fails if one of them holds, or has another fault.

const sharedCheck = {
  fault: "a sound member goes down before a sick one is repaired",
  reason:
    "Each member's check sees the whole cluster, so it also fails for the sound member of a wave of two. The revert changes both together, which the rule allows.",
};

/** @type {readonly { seed: number, retries: number, fault: string, reason: string }[]} */
export const knownFaults = [
  { seed: 42, retries: 0, ...sharedCheck },
  { seed: 42, retries: 2, ...sharedCheck },
];
