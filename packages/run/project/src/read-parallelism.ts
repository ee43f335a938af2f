import { compareVersions, formatProvider, type Provider, parseVersion } from "@landform/addrs";
import { type OperationContext, providerFacts, SharedPlaces } from "@landform/engine";
import { defaultParallelism } from "./flags/limit-flags.js";
import { landformSwitch } from "./landform-switch.js";
import type { Project } from "./project.js";
import type { LimitOptions } from "./request-options.js";

/** Plans that use a cloud at the same time share its quotas, whichever caller in this process has started them. */
const places = new SharedPlaces();

/** The limit for refreshes, if `landform.hcl` raises it. A `parallelism` that the caller gives counts for all calls. */
export async function raisedReadParallelism(
  project: Project,
  { parallelism = 0 }: LimitOptions,
): Promise<number | undefined> {
  const setting = parallelism > 0 ? undefined : await landformSwitch(project, "readParallelism");
  return setting !== undefined && setting > defaultParallelism ? setting : undefined;
}

/** The limits for the refreshes of a plan. */
export async function readLimitsOf(
  project: Project,
  options: LimitOptions,
): Promise<Pick<OperationContext, "readParallelism" | "wideReads">> {
  const providers = new Set(widelyReadProviders(project).map(formatProvider));
  if (providers.size > 0 && !(await hasOwnLimit(project, options)))
    return { wideReads: { providers, places, env: project.env } };
  return { readParallelism: await raisedReadParallelism(project, options) };
}

/** Only an installed package has a known version. A development override or a reattached provider may be any. */
function widelyReadProviders({ lockFile, providerSetup }: Project): readonly Provider[] {
  return [...lockFile.values()].flatMap(({ provider, version }) => {
    const since = providerFacts(provider)?.wideReads?.since;
    if (since === undefined || providerSetup.resolve(provider)?.kind !== "installed") return [];
    const [locked, first] = [parseVersion(version), parseVersion(since)];
    return locked !== undefined && first !== undefined && compareVersions(locked, first) >= 0 ? [provider] : [];
  });
}

async function hasOwnLimit(project: Project, { parallelism = 0, limits = [] }: LimitOptions): Promise<boolean> {
  return (
    parallelism > 0 ||
    limits.some((limit) => limit.parallelism !== undefined) ||
    (await landformSwitch(project, "readParallelism")) !== undefined ||
    (await landformSwitch(project, "exact")) === true
  );
}
