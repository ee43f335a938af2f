// The simulated cloud as a provider's client sees it. Like real clients, it repeats refused requests and tells nobody.
import { createHash } from "node:crypto";
import { appendFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { quotas, sharedQuota } from "./catalog.mjs";
import { createQuota } from "./quota.mjs";
import { quotasAt } from "./quota-server.mjs";

const longestBackOffSeconds = 20;

/** A number from 0 up to 1 that looks random, and is the same for every tool. */
export const chanceOf = (text) => createHash("sha256").update(text).digest().readUInt32BE() / 2 ** 32;

const now = () => performance.timeOrigin + performance.now();

/** `settings` are the arguments of the provider's block. */
export function connect(settings) {
  const wait = (ms) => setTimeout(ms * settings.slowdown);
  const slowed = ({ burst, perSecond }) => createQuota({ burst, perSecond: perSecond / settings.slowdown });
  const shared = settings.shared_quota ? slowed(sharedQuota) : undefined;
  const accepts = Object.fromEntries(Object.entries(quotas).map(([name, quota]) => [name, shared ?? slowed(quota)]));
  const ask = settings.quota_port ? quotasAt(settings.quota_port, settings.profile) : (service) => accepts[service]();
  const log = (call) => appendFileSync(settings.log, `${JSON.stringify({ ...call, end: now() })}\n`);

  /** Returns how often the request was refused. The back-off is that of the AWS SDK for Go. */
  async function send(service, label) {
    for (let refused = 0; ; refused++) {
      const isAccepted = !settings.quotas || (await ask(service));
      if (settings.latency_ms > 0) await wait(settings.latency_ms);
      if (isAccepted) return refused;
      await wait(1000 * Math.min(chanceOf(`${label} ${refused}`) * 2 ** (refused + 1), longestBackOffSeconds));
    }
  }

  return {
    hasDrift: settings.drift,

    async read(id, { service, requests }) {
      const start = now();
      let refused = 0;
      for (let request = 0; request < requests; request++) refused += await send(service, `${id} ${request}`);
      log({ id, start, refused });
    },

    async create(id, { seconds }, needs) {
      const start = now();
      const plannedMs = 1000 * seconds * settings.time_scale;
      if (plannedMs > 0) await setTimeout(plannedMs);
      log({ id, start, refused: 0, plannedMs, needs });
    },
  };
}
