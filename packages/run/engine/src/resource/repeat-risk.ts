import { formatProvider, type Provider } from "@landform/addrs";
import type { ResourceConfig } from "@landform/config";

/**
 * What can go wrong if a create whose outcome is unknown is repeated.
 * - `duplicate`: the object may then exist twice
 * - `sideEffect`: the object cannot exist twice, but a provisioner or an action may run twice
 * - `none`: neither
 */
export type RepeatRisk = "duplicate" | "sideEffect" | "none";

/** The objects of these providers exist only in the state, or a second create overwrites the first. */
const localProviders =
  /^(?:terraform\.io\/builtin\/terraform|[^/]+\/(?:hashicorp|opentofu)\/(?:local|null|random|time|tls))$/;

export function repeatRiskOf({ provider, provisioners, lifecycle }: ResourceConfig): RepeatRisk {
  if (canExistTwice(provider)) return "duplicate";
  const hasActions = (lifecycle.actionTriggers ?? []).length > 0;
  return hasActions || provisioners.some(({ when }) => when === "create") ? "sideEffect" : "none";
}

/** Whether a second create of one of this provider's objects can leave two. */
export function canExistTwice(provider: Provider): boolean {
  return !localProviders.test(formatProvider(provider));
}
