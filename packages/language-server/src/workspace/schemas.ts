import path from "node:path";
import { formatProvider, type Provider } from "@landform/addrs";
import type { AnalyzedModule } from "@landform/analysis";
import { silentLog } from "@landform/diagnostics";
import { embeddedProviderFor, lockFileName, readLockFile, userCacheDirectory } from "@landform/installer";
import { embeddedProviders } from "@landform/project";
import { type ProviderSchemas, readCachedSchemas } from "@landform/provider-protocol";
import type { Environment } from "@landform/system";

export async function findSchemas(
  { directory, surroundings: { dialect } }: AnalyzedModule,
  provider: Provider,
  env: Environment,
): Promise<ProviderSchemas | undefined> {
  const lock = (await readLockFile(`${directory}/${lockFileName}`)).value.get(formatProvider(provider));
  for (const hash of lock?.hashes ?? []) {
    const cached = await readCachedSchemas(path.join(userCacheDirectory(env), "provider-schemas"), hash);
    if (cached !== undefined) return cached;
  }
  const embedded = embeddedProviderFor(provider, embeddedProviders({ dialect, env, log: silentLog }));
  return (await embedded?.create())?.schemas();
}
