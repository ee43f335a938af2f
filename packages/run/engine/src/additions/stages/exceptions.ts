import type { AbsResourceInstance, Provider } from "@landform/addrs";
import { type LifecycleRule, type ResourceInstanceChange, ruleMatches } from "@landform/plan";

const localProviders = new Set(["archive", "cloudinit", "local", "null", "random", "terraform", "time", "tls"]);

/**
 * Whether the object belongs to a provider without a remote service, such as `random` or `local`. It then exists only
 * in the state, or is a file that the next apply writes again.
 */
export function isLocal({ provider }: ResourceInstanceChange): boolean {
  return isLocalProvider(provider.provider);
}

export function isLocalProvider({ type }: Provider): boolean {
  return localProviders.has(type);
}

export function isAllowedByRule(rules: readonly LifecycleRule[] | undefined, address: AbsResourceInstance): boolean {
  return rules?.some((rule) => rule.allowSharedDestroy && ruleMatches(rule, address)) === true;
}
