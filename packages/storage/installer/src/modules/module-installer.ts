import path from "node:path";
import {
  formatModuleSource,
  type Module,
  type ModuleSource,
  parseModuleSource,
  parseVersion,
  satisfies,
} from "@landform/addrs";
import type { ResolvedModule } from "@landform/config";
import { type Diagnostic, type DiagnosticSink, hasErrors } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import { isValidIdentifier } from "@landform/hcl";
import { comparablePath, joinablePath } from "@landform/system";
import { clearAbandoned } from "../staging-directory.js";
import { installLocalModule } from "./install-local-module.js";
import { installRegistryModule } from "./install-registry-module.js";
import { installRemoteModule, isDirectory } from "./install-remote-module.js";
import type { FetchedContent } from "./locks/fetch-pinned.js";
import type { InstalledPackage, LockedFetch, ModuleLocker } from "./locks/module-locker.js";
import { lockedSource, type ModuleLocks, unitSourceKey } from "./locks/module-locks.js";
import { type ModuleEvent, OrderedModuleEvents } from "./module-events.js";
import type {
  InstallableCall,
  InstalledCode,
  ModuleGate,
  ModuleInstallation,
  ModuleInstallRequest,
} from "./module-installation.js";
import type { ModuleManifest, ModuleRecord } from "./module-manifest.js";
import type { ModuleSources } from "./module-sources.js";

export interface ModuleInstallerOptions {
  readonly dialect: Dialect;
  /** Where packages go, a directory for each call: `.terraform/modules`. */
  readonly directory: string;
  /** What was installed before. */
  readonly installed: ModuleManifest;
  /** Install all anew. */
  readonly upgrade?: boolean;
  /** The keys of calls that are installed anew, with all below them. */
  readonly unlock?: readonly string[] | undefined;
  /** Set if the root has a module lock file. */
  readonly locker?: ModuleLocker | undefined;
  /** Where the packages of `installed` are. Defaults to `directory`. */
  readonly installedDirectory?: string;
  /** Undefined: what is not on this machine is left out; `isComplete` tells of it. */
  readonly sources?: ModuleSources;
  readonly gate?: ModuleGate | undefined;
  /** In the order of the module tree. */
  readonly onEvent?: (event: ModuleEvent) => void;
}

/** Installs the modules that a configuration calls, each when the loader asks for it. */
export class ModuleInstaller {
  readonly #options: ModuleInstallerOptions;
  readonly #records = new Map<string, ModuleRecord>();
  readonly #sourcesByKey = new Map<string, ModuleSource>();
  /** Keys of modules that are installed anew; then those that they call are, too. */
  readonly #replaced = new Set<string>();
  /** The key of the call that has each package directory, by the directory's comparable name. */
  readonly #packageOwners = new Map<string, string>();
  readonly #events: OrderedModuleEvents;
  #cleared: Promise<void> | undefined;
  #isComplete = true;
  #hasFailed = false;

  constructor(options: ModuleInstallerOptions) {
    this.#options = options;
    this.#events = new OrderedModuleEvents((event) => options.onEvent?.(event));
  }

  /** What is installed now. Modules that nobody calls any more stay recorded, as the reference tools have it. */
  get records(): readonly ModuleRecord[] {
    const before = [...this.#options.installed].filter(
      ([key]) => key !== "" && !this.#isReplaced(key) && this.#ownerOf(key) === key,
    );
    return [...new Map([...before, ...this.#records]).values()];
  }

  /** There are modules at all in the configuration. */
  get isUsed(): boolean {
    return this.#sourcesByKey.size > 0;
  }

  get isComplete(): boolean {
    return this.#isComplete;
  }

  /** A module is not installed; what is wrong inside of modules does not count. */
  get hasFailed(): boolean {
    return this.#hasFailed;
  }

  /** The entries of the module lock file, with those of the modules that were installed. Undefined without a file. */
  get locks(): ModuleLocks | undefined {
    return this.#options.locker?.locks;
  }

  get hasSavedLocks(): boolean {
    return this.#options.locker?.hasSaved === true;
  }

  /** Update the module lock file, if there is one. With `sawAllCalls`, the entries of calls that are gone are dropped. */
  async saveLocks(sawAllCalls: boolean): Promise<readonly Diagnostic[]> {
    return (await this.#options.locker?.save((key) => !sawAllCalls || key === unitSourceKey)) ?? [];
  }

  /** For the loader of configurations, as its options of these names. */
  readonly resolveModule = async (
    request: ModuleInstallRequest,
    diags: DiagnosticSink,
  ): Promise<ResolvedModule | undefined> => {
    const { path: callPath, call } = request;
    this.#events.begin(callPath);
    if (call.sourceAddress === undefined || !isValidIdentifier(call.name)) return undefined;
    const key = callPath.join(".");
    this.#sourcesByKey.set(key, call.sourceAddress);
    if (call.sourceAddress.kind !== "local") {
      const owner = this.#ownerOf(key);
      if (owner !== key) {
        diags.add(sharedDirectory(request, owner));
        this.#hasFailed = true;
        return undefined;
      }
      this.#packageOwners.set(comparablePath(key), key);
    }
    if (this.#options.sources !== undefined) this.#cleared ??= clearAbandoned(this.#options.directory);
    await this.#cleared;
    const record = await this.#fittingRecord(request, call.sourceAddress);
    const locked = await this.#askLocker(request, call.sourceAddress, record, diags);
    if (locked === "refused") {
      this.#hasFailed = true;
      return undefined;
    }
    // A package with the locked content stays even if its caller has been replaced.
    const isKept = locked === undefined ? !this.#replaced.has(callPath.slice(0, -1).join(".")) : locked === "installed";
    if (record !== undefined && isKept) {
      this.#records.set(key, record);
      return this.#admits(request, record.version, diags) ? resolvedAs(record) : undefined;
    }
    this.#replaced.add(key);
    const found = await this.#install(request, call.sourceAddress, locked === "installed" ? undefined : locked, diags);
    this.#hasFailed ||= found === undefined || found.isMissing === true;
    if (found === undefined) return undefined;
    const { directory, version } = found;
    const source = formatModuleSource(call.sourceAddress);
    this.#records.set(key, { key, source, directory, ...(version !== undefined && { version }) });
    return found.isMissing === true ? undefined : resolvedAs(found);
  };

  readonly onLoaded = (callPath: Module): void => this.#events.end(callPath);

  #admits(request: ModuleInstallRequest, version: string | undefined, diags: DiagnosticSink): boolean {
    const findings = this.#options.gate?.(request, version) ?? [];
    for (const finding of findings) diags.add(finding);
    this.#hasFailed ||= hasErrors(findings);
    return !hasErrors(findings);
  }

  /** What was installed before, when it is what the call wants. */
  async #fittingRecord({ path: callPath, call }: ModuleInstallRequest, source: ModuleSource) {
    const key = callPath.join(".");
    const record = this.#options.installed.get(key);
    if (this.#isUpgraded(key) || record?.source !== formatModuleSource(source)) return undefined;
    const fits = record.version === undefined || accepts(call, record.version);
    return fits && (await isDirectory(record.directory)) ? record : undefined;
  }

  #isUpgraded(key: string): boolean {
    const { upgrade, unlock = [] } = this.#options;
    return upgrade === true || unlock.some((each) => `${key}.`.startsWith(`${each}.`));
  }

  /** Undefined without a lock file, and for a directory on this machine. */
  async #askLocker(
    { path: callPath, call }: ModuleInstallRequest,
    address: ModuleSource,
    record: ModuleRecord | undefined,
    diags: DiagnosticSink,
  ) {
    const { locker, dialect } = this.#options;
    const source = locker && lockedSource(address, dialect);
    if (locker === undefined || source === undefined) return undefined;
    const key = callPath.join(".");
    const request = {
      key,
      range: call.range,
      source,
      accepts: address.kind === "registry" ? (version: string) => accepts(call, version) : undefined,
      isUpgraded: this.#isUpgraded(key),
      installed: record && this.#packageOf(record, source),
    };
    return locker.decide(request, diags);
  }

  #packageOf({ key, version }: ModuleRecord, source: string): InstalledPackage {
    const { dialect, directory, installed, installedDirectory = directory } = this.#options;
    const isCopy = (other: ModuleRecord): boolean => {
      const address = parseModuleSource(other.source, dialect.registryHost);
      return (
        other.version === version && address.kind !== "moduleSourceError" && lockedSource(address, dialect) === source
      );
    };
    const copies = () =>
      [...installed.values()].filter(isCopy).map((other) => path.join(installedDirectory, other.key));
    return { directory: path.join(installedDirectory, key), version, copies };
  }

  /** Where the file system ignores letter case, another call may have the directory that is named after `key`. */
  #ownerOf(key: string): string {
    return this.#packageOwners.get(comparablePath(key)) ?? key;
  }

  #isReplaced(key: string): boolean {
    return this.#replaced.has(key) || (key.includes(".") && this.#isReplaced(key.slice(0, key.lastIndexOf("."))));
  }

  async #install(
    { path: callPath, call, parentDirectory }: ModuleInstallRequest,
    source: ModuleSource,
    locked: LockedFetch | undefined,
    diags: DiagnosticSink,
  ): Promise<InstalledCode | undefined> {
    const { dialect, directory, sources } = this.#options;
    let content: FetchedContent | undefined;
    const onFetched = (fetched: FetchedContent): void => {
      content = fetched;
    };
    const installation: ModuleInstallation = {
      pin: locked && { ...locked, onFetched },
      path: callPath,
      call,
      parentDirectory,
      packageDirectory: path.posix.join(joinablePath(directory), callPath.join(".")),
      admits: (version) => this.#admits(installation, version, diags),
      dialect,
      diags,
      tell: (event) => this.#events.add(event),
      sourceOf: (module) => this.#sourcesByKey.get(module.join(".")),
    };
    if (source.kind !== "registry" && !this.#admits(installation, undefined, diags)) return undefined;
    if (source.kind === "local") return installLocalModule(source, installation);
    if (sources === undefined) {
      this.#isComplete = false;
      return undefined;
    }
    const found = await (source.kind === "registry"
      ? installRegistryModule(source, installation, sources)
      : installRemoteModule(source, installation, sources));
    if (found && content) await locked?.record(installation.packageDirectory, content, found.version);
    return found;
  }
}

function accepts({ versionConstraint }: InstallableCall, text: string): boolean {
  const version = parseVersion(text);
  return version === undefined || satisfies(version, versionConstraint?.constraints ?? []);
}

function sharedDirectory({ path: callPath, call }: ModuleInstallRequest, other: string): Diagnostic {
  const detail = `This file system ignores letter case, so the modules "${callPath.join(".")}" and "${other}" would be installed in one directory. Rename one of them, and add a "moved" block for it.`;
  return { severity: "error", summary: "Module names differ only in letter case", detail, subject: call.range };
}

function resolvedAs({ directory, version }: ResolvedModule): ResolvedModule {
  return { directory, ...(version !== undefined && { version }) };
}
