import { existsSync, statSync } from "node:fs";
import { rm } from "node:fs/promises";
import path from "node:path";
import type { Log } from "@landform/diagnostics";
import type { ProcessEnvironment } from "@landform/system";
import { type Checkout, checkoutIn, checkoutSettings, recordCheckout } from "../git-checkout.js";
import { gitRefOf, withoutRef } from "../git-refs.js";
import { listPackage } from "../list-package.js";
import type { FetchedContent, PackagePin } from "../locks/fetch-pinned.js";
import { packageHash } from "../locks/package-content.js";
import { publicAddress } from "../package-url.js";
import { linksOfArchive } from "../unpack-archive.js";
import { CacheFolder, digestOfName, type RecordName } from "./cache-folder.js";
import { type CacheMiss, cacheMiss, isCacheMiss, loggedName, notCached } from "./cache-miss.js";
import { type Remote, type Revision, type RevisionOptions, revisionOf } from "./revision.js";
import { hashPackage } from "./stored-package.js";

/** Leads to a package, and has what its files do not show. */
interface PackageRecord extends Revision {
  readonly digest: string;
  /** See `linksOfArchive`. */
  readonly links: readonly (readonly [string, string])[];
}

interface Lock extends PackagePin {
  readonly hash: string;
}

interface CacheOptions extends RevisionOptions {
  /** Receives the reason for each miss. */
  readonly log?: Log | undefined;
}

/** Where a registry said that a release is. */
export interface ReleaseRecord {
  /** See `repositoryDigestOf`. */
  readonly origin: string;
  readonly subdirectory: string;
}

/**
 * The packages in `LANDFORM_MODULE_CACHE_DIR`. One is found by its commit, or else by a lock's hash. The record of an address only
 * says what it gave last, so the server is asked whether that still holds. A cache that fails only costs the download.
 */
export class ModuleCache {
  readonly #folder: CacheFolder;
  readonly #options: CacheOptions;
  #gitSettings: Promise<string> | undefined;
  #cleaning: Promise<void> | undefined;

  private constructor(directory: string, options: CacheOptions) {
    this.#folder = new CacheFolder(directory);
    this.#options = options;
  }

  /** Undefined unless the environment names a cache. */
  static open(options: CacheOptions): ModuleCache | undefined {
    const directory = options.env.LANDFORM_MODULE_CACHE_DIR;
    return directory ? new ModuleCache(directory, options) : undefined;
  }

  /** Copy what a download would give to `to`, whose parent is new. Undefined if that is not cached. */
  async take(remote: Remote, to: string, { hash, commit }: PackagePin = {}): Promise<FetchedContent | undefined> {
    const { address } = remote;
    const record =
      hash === undefined
        ? await this.#findCurrent(remote, commit, to)
        : await this.#findLocked(repositoryDigestOf(address), { hash, commit }, to);
    return this.#logMiss(loggedName(address), await this.#copy(record, to, hash));
  }

  /** The same for a locked release, whose package is at `origin`. It makes no request. */
  async takeRelease(release: string, origin: string, lock: Lock, to: string): Promise<FetchedContent | undefined> {
    return this.#logMiss(release, await this.#copy(await this.#findLocked(origin, lock, to), to, lock.hash));
  }

  /** Keep the package that has just been downloaded to `directory`. `pinned` is what `fetchPinned` has found. */
  async keep(address: string, directory: string, { etag, pinned }: Download): Promise<void> {
    try {
      // A clone's own files are left out: they hold the address with its credentials, and the whole history.
      const ofClone = [".git", ".hg"].find((name) => existsSync(path.join(directory, name)));
      const [found, checkout] = await Promise.all([
        listPackage(directory, true, ofClone).then(hashPackage),
        checkoutOf(directory, pinned, this.#options.env),
      ]);
      const links = pinned?.links ?? (await linksOfArchive(directory));
      await this.#folder.addPackage(found);
      const record: PackageRecord = { digest: found.digest, links: [...links], checkout, etag };
      const names = [byHash(repositoryDigestOf(address), packageHash(found.files, links)), byAddress(address)];
      if (checkout !== undefined && gitRefOf(address) !== undefined)
        names.push(byCommit(repositoryDigestOf(address), checkout.commit));
      const settings = await this.#settingsAt(directory);
      await Promise.all(names.map((name) => this.#folder.writeRecord([...name, ...settings], record)));
    } catch {
      // The cache is full or read-only.
    }
    await this.#deleteUnused();
  }

  /** `release` names a registry's module and its version. */
  releaseOf(release: string): ReleaseRecord | undefined {
    return this.#folder.readRecord(["release", release]);
  }

  keepRelease(release: string, address: string, subdirectory: string): Promise<void> {
    return this.#folder.writeRecord(["release", release], { origin: repositoryDigestOf(address), subdirectory });
  }

  /** A hash ignores file modes and line ends, so two commits can share one. A lock's commit therefore decides. */
  async #findLocked(origin: string, { hash, commit }: Lock, to: string): Promise<PackageRecord | CacheMiss> {
    const sameHash = await this.#read(byHash(origin, hash), to);
    if (commit === undefined) return sameHash ?? notCached("the locked hash");
    // An address that only redirects to Git has no record by commit.
    if (sameHash?.checkout?.commit === commit) return sameHash;
    return (await this.#read(byCommit(origin, commit), to)) ?? notCached(`the locked commit ${commit}`);
  }

  /** The record of the `preferred` commit, or else of what the server has now. */
  async #findCurrent(remote: Remote, preferred: string | undefined, to: string): Promise<PackageRecord | CacheMiss> {
    const last = await this.#read(byAddress(remote.address), to);
    const now =
      preferred === undefined
        ? await revisionOf(remote, last, this.#options)
        : { checkout: { commit: preferred, isBranch: false } };
    if (isCacheMiss(now)) return now;
    const { checkout } = now;
    if (checkout === undefined) return last ?? notCached("this address");
    const record = await this.#read(byCommit(repositoryDigestOf(remote.address), checkout.commit), to);
    return record ? { ...record, checkout } : notCached(`the commit ${checkout.commit}`);
  }

  #logMiss(name: string, result: FetchedContent | CacheMiss): FetchedContent | undefined {
    if (!isCacheMiss(result)) return result;
    this.#options.log?.debug?.(`Module cache: miss for ${name}, because ${result.reason}`);
    return undefined;
  }

  async #read(name: RecordName, to: string): Promise<PackageRecord | undefined> {
    return this.#folder.readRecord([...name, ...(await this.#settingsAt(to))]);
  }

  /** The same commit gives other files under other settings. The mode of the new directory around a package shows the umask. */
  async #settingsAt(directory: string): Promise<RecordName> {
    this.#gitSettings ??= checkoutSettings(this.#options.env);
    const mode = statSync(path.dirname(directory)).mode & 0o777;
    return [mode, await this.#gitSettings];
  }

  async #copy(record: PackageRecord | CacheMiss, to: string, locked?: string): Promise<FetchedContent | CacheMiss> {
    if (isCacheMiss(record)) return record;
    const copy = await this.#folder.copyPackage(record.digest, to);
    if (copy === undefined) return cacheMiss("its cached files are missing or damaged");
    const hash = packageHash(copy.files, new Map(record.links));
    if (locked !== undefined && hash !== locked) {
      await rm(to, { recursive: true, force: true });
      return cacheMiss("its cached files do not have the locked hash");
    }
    if (record.checkout !== undefined) await recordCheckout(to, record.checkout);
    await this.#deleteUnused();
    return { hash, files: copy.files, ...record.checkout };
  }

  #deleteUnused(): Promise<void> {
    this.#cleaning ??= this.#folder.deleteUnused();
    return this.#cleaning;
  }
}

interface Download {
  readonly etag?: string | undefined;
  readonly pinned?: FetchedContent | undefined;
}

async function checkoutOf(
  directory: string,
  pinned: FetchedContent | undefined,
  env: ProcessEnvironment,
): Promise<Checkout | undefined> {
  if (pinned === undefined) return checkoutIn(directory, env);
  return pinned.commit === undefined ? undefined : { commit: pinned.commit, isBranch: pinned.isBranch === true };
}

/** The same for all revisions of a repository and for all users. It is a digest, since a path can be a secret too. */
function repositoryDigestOf(address: string): string {
  return digestOfName([withoutRef(publicAddress(address))]);
}

function byHash(origin: string, hash: string): RecordName {
  return ["hash", origin, hash];
}

function byCommit(origin: string, commit: string): RecordName {
  return ["commit", origin, commit];
}

function byAddress(address: string): RecordName {
  return ["address", publicAddress(address)];
}
