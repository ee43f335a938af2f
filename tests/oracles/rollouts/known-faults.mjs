// The fleets that break a promise. The oracle fails if one of them holds, or has another fault.

/** @type {readonly { seed: number, retries: number, fault: string, reason: string }[]} */
export const knownFaults = [];
