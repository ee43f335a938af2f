const free = { latencyMs: 300 };
const quotas = { latencyMs: 300, hasQuotas: true };
const chain = { environments: 1, depth: 4, accounts: 1 };
const twelve = { environments: 3, depth: 4, accounts: 1 };
const eight = { environments: 8, depth: 1, accounts: 1 };

/** An environment is a chain of `depth` roots. `isUnlisted` gives the provider an address that landform does not know. */
export const cases = {
  chain: { ...chain, cloud: free },
  "chain-quotas": { ...chain, cloud: quotas },
  twelve: { ...twelve, cloud: free },
  "twelve-quotas": { ...twelve, cloud: quotas },
  "three-accounts": { ...twelve, accounts: 3, cloud: quotas },
  unlisted: { ...chain, cloud: free, isUnlisted: true },
  eight: { ...eight, cloud: free },
  "eight-quotas": { ...eight, cloud: quotas },
};
