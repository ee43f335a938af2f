// `cloud` overrides the provider's usual settings. `tuning` is the `landform.hcl` of the side "tuned".
import { sources } from "./catalog.mjs";
import { takesRules } from "./platform.mjs";

const moreReads = "read_parallelism = 25\n";

export const cases = {
  latency: { shape: "platform", tuning: moreReads },
  quotas: { shape: "platform", cloud: { quotas: true }, tuning: moreReads },
  "shared-quota": { shape: "platform", cloud: { quotas: true, shared_quota: true } },
  unlisted: { shape: "platform", source: sources.unlisted, tuning: moreReads },
  instant: { shape: "platform", cloud: { latency_ms: 0 } },
  drift: { shape: "platform", cloud: { latency_ms: 10, drift: true }, tuning: moreReads },
  "one-type": { shape: "one type" },
  "waiting-data": { shape: "waiting data source" },
  "waiting-provider": { shape: "waiting provider" },
  apply: { shape: "platform", isApply: true, tuning: takesRules },
};
