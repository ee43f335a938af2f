import {
  compareVersions,
  formatVersion,
  type Provider,
  parseVersion,
  type RegistryModuleSource,
} from "@landform/addrs";
import {
  AnswerCache,
  downloadRetries,
  embeddedProviderFor,
  type FetchProblem,
  listRemoteRefs,
  type RemoteRefs,
  readPluginPath,
  ServiceHosts,
  type SharedDownloads,
  unavailableText,
  withoutRef,
} from "@landform/installer";
import { findBackendHost, installationMethods, type Project } from "@landform/project";
import type { Dependency, Release, Releases } from "./dependency.js";
import { tagReleases } from "./tag-releases.js";

/** A failure to list a dependency's releases. */
export interface ListingFailure {
  /** The registry or repository that was asked. */
  readonly place: string;
  readonly reason: string;
}

type Root = Pick<Project, "dialect" | "directory" | "dataDirectory" | "env" | "cliConfig" | "providerSetup">;

/**
 * Lists releases from registries, mirrors and Git repositories, with the same settings as `init`. It caches each
 * answer, and asks again after a failure.
 */
export class ReleaseFinder {
  readonly #signal: AbortSignal | undefined;
  readonly #launchDirectory: string | undefined;
  /** Has the answers of registries, which installing needs too. */
  readonly #answers: SharedDownloads;
  readonly #refs = new AnswerCache<RemoteRefs | FetchProblem>({ keeps: (refs) => !("message" in refs) });
  readonly #providers = new AnswerCache<readonly Release[] | ListingFailure>({ keeps: Array.isArray });

  /** Implied mirrors are relative to `launchDirectory`, which defaults to each project's own. */
  constructor(
    downloads: SharedDownloads,
    options: { readonly signal?: AbortSignal | undefined; readonly launchDirectory?: string } = {},
  ) {
    this.#answers = downloads;
    this.#signal = options.signal;
    this.#launchDirectory = options.launchDirectory;
  }

  async releasesOf({ fetchedFrom, present, address }: Dependency, project: Root): Promise<Releases | ListingFailure> {
    if (fetchedFrom.kind === "git") {
      const repository = withoutRef(fetchedFrom.address);
      const refs = await this.#refs.get(repository, () => listRemoteRefs(repository, project.env, this.#signal));
      return "message" in refs
        ? { place: address, reason: refs.message }
        : sortReleases(tagReleases(present ?? "", refs));
    }
    const all = await (fetchedFrom.kind === "registry"
      ? this.#moduleReleases(fetchedFrom.source, project)
      : this.#providerReleases(fetchedFrom.provider, project));
    return "reason" in all ? all : sortReleases({ all, present: parseRelease(present ?? "") });
  }

  async #moduleReleases(source: RegistryModuleSource, project: Root): Promise<readonly Release[] | ListingFailure> {
    const versions = await this.#answers.moduleRegistry(this.#hosts(project)).versionsOf(source);
    const place = source.hostname;
    if (versions === undefined) return { place, reason: "the answer is not a list of versions" };
    if (!("kind" in versions)) return versions.flatMap((text) => parseRelease(text) ?? []);
    if (versions.kind === "fetchProblem") return { place, reason: versions.message };
    return { place, reason: "the registry has no such module, or shows it only after a login" };
  }

  async #providerReleases(provider: Provider, project: Root): Promise<readonly Release[] | ListingFailure> {
    const { env, dialect, directory, dataDirectory, providerSetup } = project;
    const { value: recorded } = await readPluginPath(dataDirectory);
    const methods = installationMethods(project.cliConfig, project, {
      env,
      launchDirectory: this.#launchDirectory ?? directory,
      ...(recorded.length > 0 && { pluginDirectories: recorded }),
    });
    const ask = async (): Promise<readonly Release[] | ListingFailure> => {
      const places = { methods, hosts: this.#hosts(project), downloadRetries: downloadRetries(env) };
      const list = await this.#answers.providerSources(places).listVersions(provider);
      if (list.kind === "versions") return list.versions.map((version) => ({ version, name: formatVersion(version) }));
      // An embedded provider need not be in the mirror, so its absence is no error.
      if (list.kind === "notFound" && embeddedProviderFor(provider, providerSetup.embedded)) return [];
      return { place: provider.hostname, reason: unavailableText(list, provider, dialect.productName) };
    };
    return this.#providers.get(JSON.stringify([provider, methods]), ask);
  }

  #hosts(project: Root): ServiceHosts {
    const { dialect, env, cliConfig } = project;
    const backendHost = () => findBackendHost(project);
    return new ServiceHosts({ dialect, env, cliConfig, signal: this.#signal, backendHost });
  }
}

function parseRelease(text: string): Release | undefined {
  const version = parseVersion(text);
  return version && { version, name: formatVersion(version) };
}

function sortReleases({ all, present }: Releases): Releases {
  return { all: all.toSorted((a, b) => compareVersions(a.version, b.version)), present };
}
