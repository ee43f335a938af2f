import { stat } from "node:fs/promises";
import type { InstallRequest } from "./install-request.js";
import { matchesHashes } from "./matches-hashes.js";
import type { ProviderLock } from "./provider-lock.js";

/** The settings of the plugin cache that working directories share. */
export type PluginCache = Pick<InstallRequest, "sharedDirectory" | "mayBreakLocks" | "hasher">;

/** A cached package is trusted if the lock file has its hash, or has none and the user accepts incomplete lock files. */
export async function mayUseCached(
  directory: string,
  lock: ProviderLock | undefined,
  cache: PluginCache,
): Promise<boolean> {
  if (lock === undefined || lock.hashes.length === 0)
    return cache.mayBreakLocks === true && (await stat(directory).catch(() => undefined)) !== undefined;
  return matchesHashes({ kind: "directory", path: directory }, lock.hashes, cache.hasher).catch(() => false);
}
