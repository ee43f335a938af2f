import { formatProvider, type Provider } from "@landform/addrs";
import { hasErrors } from "@landform/diagnostics";
import { isSelectedInstalled, type ProviderLock } from "@landform/installer";
import { type ProviderSchemas, readCachedSchemas } from "@landform/provider-protocol";
import type { State } from "@landform/state";
import type { Project } from "../project.js";
import { schemaCacheDirectory } from "../providers/open-providers.js";
import { SchemaCatalog } from "../providers/schema-catalog.js";
import { translateProvider } from "../providers/translate-providers.js";

/** Shares providers' schemas among the states of one search. A root gets those of the version in its lock file, or else of any. */
export class SchemaPool {
  readonly #otherRoots: () => AsyncIterable<Project> | Iterable<Project>;
  readonly #loaded = new Map<string, Promise<ProviderSchemas | undefined>>();
  #lenders: Promise<readonly Lender[]> | undefined;

  /** `otherRoots` is called at most once, when a root lacks a schema. */
  constructor(otherRoots: () => AsyncIterable<Project> | Iterable<Project> = () => []) {
    this.#otherRoots = otherRoots;
  }

  async catalogFor(project: Project, { resources }: State): Promise<SchemaCatalog> {
    const providers = new Map(
      Array.from(resources.values(), ({ provider: { provider } }) => [formatProvider(provider), provider]),
    );
    const found = new Map<string, ProviderSchemas>();
    for (const [name, stored] of providers) {
      const provider = project.providerSetup.resolve(stored) ? stored : translateProvider(stored, project.dialect);
      const schemas = (await this.#own(project, provider)) ?? (await this.#borrowed(project, provider));
      if (schemas !== undefined) found.set(name, schemas);
    }
    return new SchemaCatalog(found);
  }

  /** Roots with the same version try one after the other, until one has the schemas. */
  async #own(project: Project, provider: Provider): Promise<ProviderSchemas | undefined> {
    const resolved = project.providerSetup.resolve(provider);
    if (resolved === undefined) return undefined;
    const lock = resolved.kind === "installed" ? resolved.lock : undefined;
    const key = `${formatProvider(provider)} ${lock?.version ?? resolved.kind}`;
    const attempt = async (earlier?: Promise<ProviderSchemas | undefined>) =>
      (await earlier) ?? load(project, provider, lock);
    const schemas = attempt(this.#loaded.get(key));
    this.#loaded.set(key, schemas);
    return schemas;
  }

  async #borrowed({ lockFile }: Project, provider: Provider): Promise<ProviderSchemas | undefined> {
    const version = lockFile.get(formatProvider(provider))?.version;
    this.#lenders ??= this.#findLenders();
    for (const { project, lock } of await this.#lenders) {
      const fits =
        formatProvider(lock.provider) === formatProvider(provider) && (version ?? lock.version) === lock.version;
      const schemas = fits ? await this.#own(project, provider) : undefined;
      if (schemas !== undefined) return schemas;
    }
    return undefined;
  }

  /** One root for each locked version, and if possible one that has installed it. */
  async #findLenders(): Promise<readonly Lender[]> {
    const lenders = new Map<string, Lender>();
    for await (const project of this.#otherRoots())
      for (const [name, lock] of project.lockFile) {
        const key = `${name} ${lock.version}`;
        if (!lenders.has(key) || (await isSelectedInstalled(lock, project.providerSetup.packages)))
          lenders.set(key, { project, lock });
      }
    return [...lenders.values()];
  }
}

interface Lender {
  readonly project: Project;
  readonly lock: ProviderLock;
}

/** The cache knows a package by a checksum that the lock file has too, so it needs no `init`. */
async function load(project: Project, provider: Provider, lock?: ProviderLock): Promise<ProviderSchemas | undefined> {
  for (const hash of lock?.hashes.filter((each) => each.startsWith("h1:")) ?? []) {
    const cached = await readCachedSchemas(schemaCacheDirectory(project.env), hash);
    if (cached !== undefined) return cached;
  }
  const schemas = (await SchemaCatalog.load(project, [provider])).get(provider);
  return schemas && !hasErrors(schemas.diagnostics) ? schemas : undefined;
}
