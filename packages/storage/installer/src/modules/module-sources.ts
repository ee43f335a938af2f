import { open } from "node:fs/promises";
import type { RegistryModuleSource } from "@landform/addrs";
import type { Log } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import { discardBody, type HttpAnswer, isHttpProblem } from "@landform/http";
import type { ProcessEnvironment } from "@landform/system";
import { type DownloadListener, saveDownload } from "../save-download.js";
import type { ServiceHosts } from "../services/service-hosts.js";
import type { SharedDownloads } from "../shared-downloads.js";
import { type ArchiveFormat, archiveFormatOf } from "./archive-format.js";
import { ModuleCache } from "./cache/module-cache.js";
import type { Remote } from "./cache/revision.js";
import { fetchPackage } from "./fetch-package.js";
import { type FetchProblem, fetchProblem, isFetchProblem } from "./fetch-problem.js";
import { fileGetter } from "./file-getter.js";
import { gitGetter } from "./git-getter.js";
import { confirmsEtag, hasEtag, httpGetter } from "./http-getter.js";
import { type FetchAt, type FetchedContent, fetchPinned, type PackagePin } from "./locks/fetch-pinned.js";
import { mercurialGetter } from "./mercurial-getter.js";
import { type DirectLocation, type IndirectLocation, ModuleRegistry, packageName } from "./module-registry.js";
import { ociGetter } from "./oci-getter.js";
import type { PackageGetter, PackageGetters } from "./package-getter.js";
import { PackageStore } from "./package-store.js";
import { type PackageUrl, parameterOf, parsePackageAddress, pathOf, withoutParameters } from "./package-url.js";
import { gcsGetter } from "./storage/gcs-getter.js";
import { s3Getter } from "./storage/s3-getter.js";
import { unpackArchive } from "./unpack-archive.js";

/** A download that is compared with a lock, or is to be locked. */
export interface PinnedFetch extends PackagePin {
  /** Called once the package is in place. */
  readonly onFetched: (content: FetchedContent) => void;
}

/** One version of a module in a registry. */
export interface Release {
  readonly module: RegistryModuleSource;
  readonly version: string;
}

interface Download extends Remote {
  /** `onFile` sees the answer that has an archive. */
  readonly fetch: (
    target: string,
    commit: string | undefined,
    onFile: (answer: HttpAnswer) => void,
  ) => Promise<FetchProblem | undefined>;
}

/** Where modules come from that are not on this machine. Remembers what it was told and what it fetched: for one run. */
export class ModuleSources {
  readonly registry: ModuleRegistry;
  readonly #hosts: ServiceHosts;
  /** Those that are the same for every download. */
  readonly #getters: PackageGetters;
  readonly #onDownload: DownloadListener | undefined;
  readonly #store: PackageStore;
  readonly #cache: ModuleCache | undefined;
  readonly #env: ProcessEnvironment;
  readonly #signal: AbortSignal | undefined;
  /** Of the pinned packages, by their names in the store. */
  readonly #contents: Map<string, FetchedContent>;

  constructor(
    hosts: ServiceHosts,
    env: ProcessEnvironment,
    signal?: AbortSignal,
    onDownload?: DownloadListener,
    shared?: SharedDownloads,
    log?: Log,
  ) {
    this.registry = new ModuleRegistry(hosts, shared?.moduleRegistry(hosts));
    this.#store = new PackageStore(shared);
    this.#cache = ModuleCache.open({ env, signal, log });
    this.#contents = shared?.moduleContents ?? new Map();
    this.#env = env;
    this.#signal = signal;
    this.#hosts = hosts;
    this.#onDownload = onDownload;
    this.#getters = new Map<string, PackageGetter>([
      ["file", fileGetter],
      ["gcs", gcsGetter(hosts.http, env)],
      ["hg", mercurialGetter(env, signal)],
      ...(hasFeature(hosts.dialect, "ociRegistries") ? [["oci", ociGetter(hosts)] as const] : []),
      ["s3", s3Getter({ dialect: hosts.dialect, env, signal })],
    ]);
  }

  /** Put the package at `address`, without `//subdirectory`, at `target`: all of it, or nothing. */
  fetch(address: string, target: string, pin?: PinnedFetch): Promise<FetchProblem | undefined> {
    const archive = httpArchiveAt(address);
    return this.#place(target, pin, {
      address,
      hasEtag: async (etag) => archive !== undefined && hasEtag(archive, etag, this.#hosts.http, this.#env),
      fetch: (staging, commit, onFile) => {
        const http = httpGetter(this.#hosts.http, this.#env, this.#onDownload, archive && onFile);
        const git = gitGetter(this.#env, this.#signal, commit);
        return fetchPackage(
          address,
          staging,
          new Map([...this.#getters, ["git", git], ["http", http], ["https", http]]),
        );
      },
    });
  }

  /** The same for a release, from where its registry says that it is. */
  async fetchRelease(
    release: Release,
    location: DirectLocation | IndirectLocation,
    target: string,
    pin?: PinnedFetch,
  ): Promise<FetchProblem | undefined> {
    const { address, subdirectory } =
      location.kind === "direct" ? { address: directAddress(location), subdirectory: "" } : location.source;
    const problem = await (location.kind === "direct"
      ? this.#place(target, pin, this.#directDownload(location, release.module.hostname))
      : this.fetch(address, target, pin));
    if (problem === undefined) await this.#cache?.keepRelease(nameOf(release), address, subdirectory);
    return problem;
  }

  /**
   * Put a locked release at `target` without asking its registry. Resolves to the module's directory in the package, or
   * to undefined if the cache lacks it.
   */
  async takeCachedRelease(release: Release, target: string, pin: PinnedFetch | undefined): Promise<string | undefined> {
    const [cache, hash] = [this.#cache, pin?.hash];
    if (cache === undefined || pin === undefined || hash === undefined) return undefined;
    const known = cache.releaseOf(nameOf(release));
    if (known === undefined) return undefined;
    const take = async (staging: string) =>
      (await cache.takeRelease(nameOf(release), known.origin, { hash, commit: pin.commit }, staging)) ??
      fetchProblem("not cached");
    const problem = await this.#placePinned(`cached ${known.origin}`, target, pin, take);
    return problem === undefined ? known.subdirectory : undefined;
  }

  /** Of a package that the registry of `hostname` has itself. */
  #directDownload(location: DirectLocation, hostname: string): Download {
    const { url, needsToken } = location;
    const ask = (headers: Readonly<Record<string, string>>) =>
      needsToken ? this.#hosts.ask(hostname, url, headers) : this.#hosts.http.send({ url, headers });
    const fetch: Download["fetch"] = async (staging, _commit, onFile) => {
      const answer = await ask({});
      if (isHttpProblem(answer)) return fetchProblem(answer.message);
      if (answer.status < 200 || answer.status >= 300) {
        discardBody(answer);
        return fetchProblem(`failed to download module package: server returned ${answer.statusLine}`);
      }
      onFile(answer);
      const archive = `${staging}.archive`;
      const problem = await saveDownload({ kind: "module", host: url.host }, answer, archive, this.#onDownload);
      return problem ? fetchProblem(problem.message) : unpackArchive(archive, await formatByContent(archive), staging);
    };
    return {
      address: directAddress(location),
      fetch,
      hasEtag: async (etag) => confirmsEtag(await ask({ "If-None-Match": etag }), etag),
    };
  }

  #place(target: string, pin: PinnedFetch | undefined, download: Download): Promise<FetchProblem | undefined> {
    const { address } = download;
    const cache = parsePackageAddress(address)?.kind === "file" ? undefined : this.#cache;
    let etag: string | undefined;
    const fetch: FetchAt = (staging, commit) =>
      download.fetch(staging, commit, (answer) => {
        etag = answer.headers.get("etag");
      });
    if (pin === undefined) {
      return this.#store.place(address, target, async (staging) => {
        if (await cache?.take(download, staging)) return undefined;
        const problem = await fetch(staging, undefined);
        if (problem === undefined) await cache?.keep(address, staging, { etag });
        return problem;
      });
    }
    return this.#placePinned(address, target, pin, async (staging) => {
      const cached = await cache?.take(download, staging, pin);
      if (cached !== undefined) return cached;
      const pinned = await fetchPinned(staging, pin, fetch, this.#env);
      if (!isFetchProblem(pinned)) await cache?.keep(address, staging, { etag, pinned });
      return pinned;
    });
  }

  async #placePinned(
    address: string,
    target: string,
    pin: PinnedFetch,
    fetch: (staging: string) => Promise<FetchedContent | FetchProblem>,
  ): Promise<FetchProblem | undefined> {
    const name = JSON.stringify([address, pin.hash, pin.commit]);
    const problem = await this.#store.place(name, target, async (staging) => {
      const fetched = await fetch(staging);
      if (isFetchProblem(fetched)) return fetched;
      this.#contents.set(name, fetched);
      return undefined;
    });
    const content = this.#contents.get(name);
    if (problem === undefined && content !== undefined) pin.onFetched(content);
    return problem;
  }
}

function nameOf({ module, version }: Release): string {
  return `${packageName(module)} ${version}`;
}

function directAddress({ url }: DirectLocation): string {
  return `direct::${url.href}`;
}

/** The URL of an archive that is all that `address` downloads, over HTTP. */
function httpArchiveAt(address: string): PackageUrl | undefined {
  const { kind = "", url } = parsePackageAddress(address) ?? {};
  if (url === undefined || !/^https?$/.test(kind) || parameterOf(url, "checksum") !== "") return undefined;
  return archiveFormatOf(parameterOf(url, "archive"), pathOf(url)) && withoutParameters(url, "archive", "checksum");
}

/** By the first bytes: what servers say of archives is often wrong. */
async function formatByContent(file: string): Promise<ArchiveFormat> {
  await using handle = await open(file);
  const { buffer } = await handle.read(Buffer.alloc(6), 0, 6, 0);
  const start = buffer.toString("hex");
  if (start.startsWith("504b")) return { kind: "zip" };
  if (start.startsWith("1f8b")) return { kind: "tar", compression: "gzip" };
  if (start.startsWith("425a68")) return { kind: "tar", compression: "bzip2" };
  return { kind: "tar", compression: start === "fd377a585a00" ? "xz" : "none" };
}
