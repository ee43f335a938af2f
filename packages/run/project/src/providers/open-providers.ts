import { createReadStream } from "node:fs";
import path from "node:path";
import { formatProvider, type Provider } from "@landform/addrs";
import type { ProviderSource } from "@landform/engine";
import {
  findExecutable,
  type ProviderLock,
  type SelectedPackages,
  selectedDirectory,
  selectedProblem,
  userCacheDirectory,
} from "@landform/installer";
import {
  createDiskSchemaStore,
  createMemorySchemaStore,
  createPluginProvider,
  type PluginLog,
  type ProviderFactory,
  readCachedSchemas,
  reattachedProvider,
  type SchemaStore,
  unavailableProvider,
} from "@landform/provider-protocol";
import { type ProcessEnvironment, programEnvironment } from "@landform/system";
import type { ProviderResolver } from "../provider-resolver.js";
import { KnownSchemas } from "./known-schemas.js";

export interface OpenOptions {
  readonly resolve: ProviderResolver;
  readonly packages: SelectedPackages;
  /** The directory that caches providers' schemas, by the hash of their package. */
  readonly schemaDirectory: string;
  /** The working directory of plugin processes. */
  readonly directory: string;
  readonly env: ProcessEnvironment;
  /** Where providers write their log. */
  readonly log?: PluginLog;
}

export function schemaCacheDirectory(env: ProcessEnvironment): string {
  return path.join(userCacheDirectory(env), "provider-schemas");
}

/** The engine's source of providers. A plugin's package is verified, and its process started, on first use. */
export function openProviders(options: OpenOptions): ProviderSource {
  const { resolve, packages, schemaDirectory, log } = options;
  const withLog = log === undefined ? {} : { log };
  const known = new KnownSchemas();
  /** By package hash. A later process then finds the schemas that are still being written. */
  const diskStores = new Map<string, SchemaStore>();
  const start = (provider: Provider, directory: string, schemaStore: SchemaStore): ProviderFactory => {
    return async () => {
      const name = formatProvider(provider);
      const executable = await findExecutable(directory, provider);
      if (executable.kind === "missing") return unavailableProvider(name, executable.message);
      const started = await createPluginProvider({
        executable: relativeIfInside(options.directory, executable.path),
        directory: options.directory,
        env: programEnvironment(options.env),
        name,
        schemaStore,
        isFirst: known.get(provider) === undefined,
        ...withLog,
      })();
      return known.remembering(provider, started);
    };
  };
  const schemaStoreOf = async (lock: ProviderLock, directory: string): Promise<SchemaStore> => {
    // The hash of a wrapper script does not cover the program that it starts.
    if (lock.hashes.length === 0 || (await isScript(directory, lock.provider))) return createMemorySchemaStore();
    const hash = await packages.hasher.hashOf({ kind: "directory", path: directory });
    const store = diskStores.get(hash) ?? createDiskSchemaStore(schemaDirectory, hash, programEnvironment(options.env));
    diskStores.set(hash, store);
    return store;
  };
  const startSelected = (lock: ProviderLock): ProviderFactory => {
    return async () => {
      const problem = await selectedProblem(lock, packages);
      if (problem !== undefined) return unavailableProvider(formatProvider(lock.provider), problem);
      const directory = relativeIfInside(".", selectedDirectory(lock, packages));
      return start(lock.provider, directory, await schemaStoreOf(lock, directory))();
    };
  };
  return {
    knownSchemas: (provider) => known.get(provider),
    async cachedSchemas(provider) {
      const resolved = resolve(provider);
      if (resolved?.kind !== "installed" || (await selectedProblem(resolved.lock, packages)) !== undefined)
        return undefined;
      const directory = relativeIfInside(".", selectedDirectory(resolved.lock, packages));
      return readCachedSchemas(schemaDirectory, await packages.hasher.hashOf({ kind: "directory", path: directory }));
    },
    get(provider) {
      const resolved = resolve(provider);
      switch (resolved?.kind) {
        case undefined:
          return undefined;
        case "embedded":
          return () => resolved.provider.create(log);
        case "reattached":
          return reattachedProvider({ name: formatProvider(provider), reattach: resolved.reattach, ...withLog });
        case "devOverride":
          return start(provider, resolved.directory, createMemorySchemaStore());
        case "installed":
          return startSelected(resolved.lock);
      }
    },
  };
}

async function isScript(directory: string, provider: Provider): Promise<boolean> {
  const executable = await findExecutable(directory, provider);
  if (executable.kind === "missing") return false;
  const start = createReadStream(executable.path, { end: 1, encoding: "latin1" });
  return (await start.toArray().catch(() => [])).join("") === "#!";
}

/** Messages show a path inside `directory` as relative to it. Any other becomes absolute. */
function relativeIfInside(directory: string, file: string): string {
  const relative = path.relative(directory, file);
  return relative.startsWith("..") ? path.resolve(file) : relative;
}
