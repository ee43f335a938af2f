import { sleep } from "../../support/virtual-time.mjs";
import { quotas } from "../slow-cloud/catalog.mjs";
import { chanceOf } from "../slow-cloud/cloud.mjs";
import { createQuota } from "../slow-cloud/quota.mjs";
import { randomState } from "./random-state.mjs";
import { virtualPlan } from "./virtual-plan.mjs";

/** In the last cloud, one answer in a hundred is two seconds late, although nothing throttles. */
export const clouds = {
  "300 ms": { latencyMs: 300 },
  "300 ms, quotas": { latencyMs: 300, hasQuotas: true },
  "100 ms, quotas": { latencyMs: 100, hasQuotas: true },
  "300 ms, late answers": { latencyMs: 300, lateShare: 0.01 },
};

/** The scheduler was tuned on the first set only. */
export const seedSets = {
  first: Array.from({ length: 60 }, (_, at) => 1 + at),
  second: Array.from({ length: 60 }, (_, at) => 1001 + at),
};

/** The virtual seconds of one plan. With `inOrder`, objects are read in dependency order, ten at once, as Terraform does. */
export async function measureState(seed, cloud, { inOrder = false } = {}) {
  const blocks = randomState(seed);
  const context = inOrder ? { readsInOrder: true } : {};
  const { value, diagnostics, seconds } = await virtualPlan({ blocks, call: clientOf(clouds[cloud]), context });
  if (diagnostics.length > 0 || value.changes.some(({ change }) => change.action !== "no-op"))
    throw new Error(`The plan of seed ${seed} is not empty: ${diagnostics[0]?.detail}`);
  return Number(seconds.toFixed(1));
}

/** The `call` for one account of a cloud. */
export function clientOf({ latencyMs, hasQuotas = false, lateShare = 0 }, onRefusal = () => {}) {
  const accepts = new Map();
  async function send(service, label) {
    for (let refused = 0; ; refused++) {
      const isAccepted = !hasQuotas || accepts.getOrInsertComputed(service, () => createQuota(quotas[service]))();
      const chance = chanceOf(`${label} ${refused}`);
      // A latency varies by a fifth, or all requests would move in step.
      await sleep(latencyMs * (0.8 + 0.4 * ((chance * 1000) % 1)) + (chance < lateShare ? 2000 : 0));
      if (isAccepted) return;
      onRefusal();
      // The AWS provider waits one to two seconds, and twice as long after each further refusal.
      await sleep(1000 * Math.min((1 + chance) * 2 ** refused, 300));
    }
  }
  return async (kind, { service, requests }, id) => {
    if (kind === "read") for (let request = 0; request < requests; request++) await send(service, `${id} ${request}`);
  };
}
