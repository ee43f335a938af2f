import { createHash } from "node:crypto";
import path from "node:path";
import { formatProvider, type Provider } from "@landform/addrs";
import type { AnalyzedModule } from "@landform/analysis";
import { hasErrors, silentLog } from "@landform/diagnostics";
import {
  dataDirectoryOf,
  embeddedProviderFor,
  findExecutable,
  isLockAcceptable,
  lockFileName,
  moduleRequirements,
  type ProviderLock,
  platformOf,
  readLockFile,
  registryHosts,
  selectedDirectory,
  userCacheDirectory,
} from "@landform/installer";
import { embeddedProviders } from "@landform/project";
import {
  createDiskSchemaStore,
  createPluginProvider,
  type ProviderSchemas,
  readCachedSchemas,
} from "@landform/provider-protocol";
import { type Environment, programEnvironment } from "@landform/system";
import type { Reads } from "./editor-files.js";
import { Recent } from "./recent.js";

export interface SchemaRequest {
  readonly module: AnalyzedModule;
  readonly provider: Provider;
  /** The directories whose lock files may select the provider, in order. */
  readonly roots: AsyncIterable<string>;
  /** Receives the files that decide the answer. */
  readonly reads: Reads;
  readonly mayStart: boolean;
}

type Found = Promise<ProviderSchemas | undefined>;

/** Finds the schemas of providers. All roots that lock the same package share one copy. */
export class SchemaFinder {
  readonly #known = new Recent<Found>(32);
  readonly #env: Environment;
  readonly #cache: string;

  constructor(env: Environment) {
    this.#env = env;
    this.#cache = path.join(userCacheDirectory(env), "provider-schemas");
  }

  async find(request: SchemaRequest): Found {
    const { module, provider, roots, reads } = request;
    const context = { dialect: module.surroundings.dialect, env: this.#env, log: silentLog };
    const embedded = embeddedProviderFor(provider, embeddedProviders(context));
    const requirement = moduleRequirements(module.root.module).get(formatProvider(provider));
    for await (const root of roots) {
      const locks = (await readLockFile(reads.note(`${root}/${lockFileName}`))).value;
      const lock =
        locks.get(formatProvider(provider)) ?? [...locks.values()].find((each) => isTwin(each.provider, provider));
      const isOwn = root === module.directory;
      if (embedded !== undefined && (lock === undefined || lock.version === embedded.version)) break;
      if (lock === undefined || (!isOwn && requirement && !isLockAcceptable(lock, requirement))) continue;
      const schemas = await this.#ofLock(lock, root, request);
      if (schemas !== undefined) return schemas;
      if (isOwn) break;
    }
    return embedded && this.#known.use(formatProvider(provider), async () => (await embedded.create()).schemas());
  }

  async #ofLock(lock: ProviderLock, root: string, { reads, mayStart }: SchemaRequest): Found {
    const place = { dataDirectory: dataDirectoryOf(root, this.#env), platform: platformOf(process) };
    const directory = reads.note(selectedDirectory(lock, place));
    const identity = [formatProvider(lock.provider), lock.version, lock.hashes.join() || directory];
    const key = `editor-${createHash("sha256").update(identity.join()).digest("hex")}`;
    // The commands cache schemas by the hash of the package, which the lock file has, so nothing is hashed here.
    const schemas = await this.#known.use(key, async () => {
      for (const each of [key, ...lock.hashes.filter((hash) => hash.startsWith("h1:"))]) {
        const cached = await readCachedSchemas(this.#cache, each);
        if (cached !== undefined) return cached;
      }
      return undefined;
    });
    if (schemas !== undefined) return schemas;
    // A command may fill the cache later.
    this.#known.delete(key);
    if (!mayStart) return undefined;
    const executable = await findExecutable(directory, lock.provider);
    if (executable.kind === "missing") return undefined;
    // A provider that fails is started again only after its file has changed.
    const attempt = `${key} ${reads.stamps.get(reads.note(executable.path))}`;
    return this.#known.use(attempt, () => this.#start(lock, executable.path, root, key));
  }

  /** The editor's entry has a key of its own, so it never replaces one that a plan relies on. */
  async #start({ provider }: ProviderLock, executable: string, directory: string, key: string): Found {
    const env = programEnvironment(this.#env);
    const schemaStore = { ...createDiskSchemaStore(this.#cache, key, env), savesAll: true };
    const name = formatProvider(provider);
    const running = await createPluginProvider({ executable, directory, env, name, schemaStore })();
    const schemas = await running.schemas();
    void running.close();
    return hasErrors(schemas.diagnostics) ? undefined : schemas;
  }
}

/** The same provider in the default registry of the other tool. */
function isTwin(a: Provider, b: Provider): boolean {
  return (
    a.namespace === b.namespace && a.type === b.type && [a, b].every(({ hostname }) => registryHosts.has(hostname))
  );
}
