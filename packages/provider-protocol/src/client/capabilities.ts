import type { DeferrableRequest } from "../provider.js";
/** What we tell providers that we can do. */
export const clientCapabilities = { deferralAllowed: false, writeOnlyAttributesAllowed: true } as const;

export function capabilitiesFor({ deferralAllowed = false }: DeferrableRequest) {
  return { ...clientCapabilities, deferralAllowed };
}
