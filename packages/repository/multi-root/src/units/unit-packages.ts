import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import path from "node:path";
import {
  compareVersions,
  parseConstraints,
  parseRegistrySource,
  parseVersion,
  type RegistryModuleSource,
  satisfies,
} from "@landform/addrs";
import type { DiagnosticSink, Log } from "@landform/diagnostics";
import {
  chooseModuleVersion,
  emptyCliConfig,
  type FetchedContent,
  type FetchProblem,
  type LockedFetch,
  lockedSource,
  type ModuleLocker,
  ModuleSources,
  moduleLocksName,
  type PinnedFetch,
  ServiceHosts,
  type ServiceHostsOptions,
  type SharedDownloads,
  unitSourceKey,
} from "@landform/installer";
import type { SourcePackage, UnitSource } from "@landform/terragrunt";
import { type CopyRecord, readCopyRecord } from "./working-copy.js";

/** The directory that holds a source's package, or why it cannot be fetched. */
export type FetchedPackage = Omit<CopyRecord, "files"> | { readonly problem: string };
type RemotePackage = Exclude<SourcePackage, { readonly kind: "local" }>;
type RegistryPackage = Extract<SourcePackage, { readonly kind: "registry" }>;

export interface FetchOptions extends ServiceHostsOptions {
  /** Has the packages that other units or commits have fetched. */
  readonly downloads?: SharedDownloads | undefined;
  readonly log?: Log | undefined;
}

interface Download {
  readonly target: string;
  /** The directory of the downloaded package, or why the download failed. */
  readonly found: string | Pick<FetchProblem, "message" | "found">;
  readonly content: FetchedContent | undefined;
}

const packagesName = ".landform-packages";

/**
 * Fetches remote sources, each once in a command. As in Terragrunt, a unit reuses its package until its address
 * changes.
 */
export class UnitPackages {
  readonly #downloads = new Map<string, Promise<Download>>();

  /** Whether the working copy already has this remote package. */
  isFetched(source: UnitSource): boolean {
    return source.package.kind !== "local" && readCopyRecord(source)?.address === digestOf(source.package);
  }

  /** Fetch a package unless an earlier command has done so. `upgrade` fetches it in any case. */
  async directoryOf(source: UnitSource, options: FetchOptions, upgrade: boolean): Promise<FetchedPackage> {
    const { package: wanted } = source;
    if (wanted.kind === "local") return { packageDirectory: wanted.directory };
    const address = digestOf(wanted);
    const found =
      (upgrade ? undefined : fetchedPackage(source)) ?? (await this.#download(source, wanted, options)).found;
    return typeof found === "string" ? { address, packageDirectory: found } : { problem: found.message };
  }

  /**
   * Like `directoryOf`, for a unit with a module lock file. If the lock rejects the source, it reports that and
   * resolves to undefined.
   */
  async lockedDirectoryOf(
    source: UnitSource,
    options: FetchOptions,
    { locker, isUpgraded }: { readonly locker: ModuleLocker; readonly isUpgraded: boolean },
    diags: DiagnosticSink,
  ): Promise<FetchedPackage | undefined> {
    const { package: wanted, range } = source;
    const name = wanted.kind === "local" ? undefined : sourceAddressInLockFile(wanted, options);
    if (wanted.kind === "local" || name === undefined) return this.directoryOf(source, options, isUpgraded);
    if (wanted.kind === "registry" && (wanted.version ?? wanted.constraint) === undefined)
      return { problem: `A unit with ${moduleLocksName} needs "?version=" in its source, or a "version"` };
    const address = digestOf(wanted);
    const accepts = wanted.kind === "registry" ? (other: string) => allowsVersion(wanted, other) : undefined;
    // The version that a range has installed is not recorded. The locked hash shows whether it is the locked one.
    const locked = locker.locks.get(unitSourceKey)?.version;
    const exact = wanted.kind === "registry" ? wanted.version : undefined;
    const version = locked !== undefined && accepts?.(locked) ? locked : exact;
    const isUnknownRelease = wanted.kind === "registry" && version === undefined;
    const earlier = isUpgraded || isUnknownRelease ? undefined : fetchedPackage(source);
    const installed = earlier === undefined ? undefined : { directory: downloadDirectoryOf(earlier), version };
    const step = await locker.decide(
      { key: unitSourceKey, range, source: name, accepts, isUpgraded, installed },
      diags,
    );
    if (step === "refused") return undefined;
    if (step === "installed") return { address, packageDirectory: earlier ?? "" };
    const chosen = wanted.kind === "registry" ? (step.version ?? (await chooseVersion(wanted, options))) : undefined;
    if (typeof chosen === "object") return { problem: chosen.message };
    const release =
      wanted.kind === "registry" ? { kind: wanted.kind, address: wanted.address, version: chosen } : wanted;
    const { target, found, content } = await this.#download(source, release, options, step);
    if (typeof found === "string") {
      if (content) await step.record(target, content, chosen);
      return { address, packageDirectory: found };
    }
    const refusal = step.explain(found);
    if (refusal === undefined) return { problem: found.message };
    diags.add(refusal);
    return undefined;
  }

  async #download(
    { copyDirectory }: UnitSource,
    wanted: RemotePackage,
    options: FetchOptions,
    pin?: LockedFetch,
  ): Promise<Download> {
    // Include the locked hash in the name, so that units whose locks differ do not share a download.
    const name = pin ? digestOf(wanted, `locked ${pin.hash} ${pin.commit}`) : digestOf(wanted);
    const fetch = async (): Promise<Download> => {
      const target = path.join(copyDirectory, "..", packagesName, name);
      let content: FetchedContent | undefined;
      const onFetched = (fetched: FetchedContent): void => {
        content = fetched;
      };
      const found = await fetchPackage(target, wanted, options, pin && { ...pin, onFetched });
      return { target, found, content };
    };
    const fetching = this.#downloads.get(name) ?? fetch();
    this.#downloads.set(name, fetching);
    const download = await fetching;
    // Forget a failed download, so that a `retry` rule fetches again.
    if (typeof download.found !== "string") this.#downloads.delete(name);
    return download;
  }
}

/** The directory that an earlier command has fetched a unit's remote package into, if it is still there. */
export function fetchedPackage(source: UnitSource): string | undefined {
  if (source.package.kind === "local") return undefined;
  const record = readCopyRecord(source);
  const isCurrent = record?.address === digestOf(source.package) && existsSync(record.packageDirectory);
  return isCurrent ? record.packageDirectory : undefined;
}

/**
 * The directory of the whole download that contains a package. It is above the package if a registry names a
 * subdirectory.
 */
function downloadDirectoryOf(directory: string): string {
  const steps = directory.split(path.sep);
  return steps.slice(0, steps.lastIndexOf(packagesName) + 2).join(path.sep);
}

function sourceAddressInLockFile(wanted: RemotePackage, { dialect }: ServiceHostsOptions): string | undefined {
  if (wanted.kind === "remote") return lockedSource({ ...wanted, subdirectory: "" }, dialect);
  const module = parseRegistrySource(wanted.address, dialect.registryHost);
  return module.kind === "registry" ? lockedSource(module, dialect) : undefined;
}

/** Records store a digest of the address, because the address may contain a password. */
function digestOf(wanted: RemotePackage, variant = ""): string {
  const name = wanted.kind === "remote" ? wanted.address : `${wanted.address} ${wanted.constraint ?? wanted.version}`;
  return createHash("sha256").update(name).update(variant).digest("hex").slice(0, 32);
}

/**
 * Fetch a package into `target`. Resolves to the package's directory, which may be below `target`, or to the problem.
 */
export async function fetchPackage(
  target: string,
  wanted: RemotePackage,
  options: FetchOptions,
  pin?: PinnedFetch,
): Promise<string | Pick<FetchProblem, "message" | "found">> {
  if (wanted.kind === "remote")
    return (await moduleSources(new ServiceHosts(options), options).fetch(wanted.address, target, pin)) ?? target;
  const module = parseRegistrySource(wanted.address, options.dialect.registryHost);
  if (module.kind !== "registry") return module;
  const sources = moduleSources(await registryHosts(module, options), options);
  const version = wanted.version ?? (await newestVersion(module, wanted.constraint, sources));
  if (typeof version !== "string") return version;
  const cached = await sources.takeCachedRelease({ module, version }, target, pin);
  if (cached !== undefined) return path.join(target, cached);
  const location = await sources.registry.locationOf(module, version);
  if (location.kind !== "direct" && location.kind !== "indirect") return location;
  const problem = await sources.fetchRelease({ module, version }, location, target, pin);
  return problem ?? (location.kind === "direct" ? target : path.join(target, location.source.subdirectory));
}

function moduleSources(hosts: ServiceHosts, { env, signal, downloads, log }: FetchOptions): ModuleSources {
  return new ModuleSources(hosts, env, signal, undefined, downloads, log);
}

/** The source's exact version, or else the newest release that its constraint allows. */
async function chooseVersion(
  { address, version, constraint }: RegistryPackage,
  options: FetchOptions,
): Promise<string | Pick<FetchProblem, "message">> {
  if (version !== undefined) return version;
  const module = parseRegistrySource(address, options.dialect.registryHost);
  if (module.kind !== "registry") return module;
  return newestVersion(module, constraint, moduleSources(await registryHosts(module, options), options));
}

function allowsVersion({ version, constraint }: RegistryPackage, text: string): boolean {
  if (constraint === undefined) return text === version;
  const parsed = parseVersion(text);
  return parsed !== undefined && satisfies(parsed, parseConstraints(constraint) ?? []);
}

/** `TG_TF_REGISTRY_TOKEN` is sent to the registry of a `tfr://` source, unless the user has another token for that host. */
async function registryHosts({ hostname }: RegistryModuleSource, options: FetchOptions): Promise<ServiceHosts> {
  const { env, cliConfig = emptyCliConfig } = options;
  const hosts = new ServiceHosts(options);
  const token = env.TG_TF_REGISTRY_TOKEN;
  if (!token || (await hosts.tokenFor(hostname)) !== undefined) return hosts;
  const credentials = new Map(cliConfig.credentials).set(hostname, { token, file: "TG_TF_REGISTRY_TOKEN" });
  return new ServiceHosts({ ...options, cliConfig: { ...cliConfig, credentials } });
}

async function newestVersion(
  module: RegistryModuleSource,
  constraint: string | undefined,
  { registry }: ModuleSources,
) {
  const versions = await registry.versionsOf(module);
  if (versions !== undefined && "message" in versions) return versions;
  const texts: readonly string[] = Array.isArray(versions) ? versions : [];
  if (constraint === undefined)
    return chooseModuleVersion(texts, undefined).chosen ?? { message: "The registry has no release of this module" };
  // Unlike in a `module` block, a range that names a prerelease can select one.
  const constraints = parseConstraints(constraint) ?? [];
  const matching = texts.flatMap((text) => {
    const version = parseVersion(text);
    return version && satisfies(version, constraints) ? [{ text, version }] : [];
  });
  const [newest] = matching.sort((a, b) => compareVersions(b.version, a.version));
  return newest?.text ?? { message: `The registry has no release of this module that matches "${constraint}"` };
}
