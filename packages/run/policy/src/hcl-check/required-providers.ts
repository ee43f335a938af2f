import {
  formatProvider,
  isConstraintError,
  parseProviderConstraints,
  parseProviderSource,
  parseVersion,
  satisfiesProvider,
} from "@landform/addrs";
import { type Diagnostic, quoted } from "@landform/diagnostics";
import type { PlanToCheck } from "../plan-to-check.js";
import type { HclPolicies } from "./load-sets.js";

/** One error for each provider of the plan whose version some policies are not written for. */
export function unmetRequirements(
  sets: readonly HclPolicies[],
  { dialect, providerVersions }: Pick<PlanToCheck, "dialect" | "providerVersions">,
): readonly Diagnostic[] {
  const errors = new Map<string, Diagnostic>();
  for (const { source, version: wanted, range } of sets.flatMap(({ set }) => set.requiredProviders)) {
    const provider = parseProviderSource(source, dialect.registryHost);
    const name = "namespace" in provider ? formatProvider(provider) : source;
    const used = providerVersions?.get(name);
    const version = used === undefined ? undefined : parseVersion(used);
    if (wanted === undefined || version === undefined || errors.has(name)) continue;
    const constraints = parseProviderConstraints(wanted);
    if (!isConstraintError(constraints) && satisfiesProvider(version, constraints)) continue;
    errors.set(name, {
      severity: "error",
      summary: "Policies need another provider version",
      detail: `The policies require ${source} ${quoted(wanted)}, but this configuration uses ${used}. Change the provider's version, or the required_providers of the policies.`,
      subject: range,
      extra: { kind: "policy", policy: "required_providers" },
    });
  }
  return [...errors.values()];
}
