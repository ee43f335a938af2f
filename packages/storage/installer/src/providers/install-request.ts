import type { Provider } from "@landform/addrs";
import type { Diagnostic } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { ProcessEnvironment } from "@landform/system";
import type { ServiceHosts } from "../services/service-hosts.js";
import type { SharedDownloads } from "../shared-downloads.js";
import type { Authenticity } from "./authenticity/authenticity.js";
import type { FetchOptions } from "./fetch-package.js";
import type { InstallationMethod } from "./installation-method.js";
import type { LockFile } from "./lock-file.js";
import type { PackageHasher } from "./package-hasher.js";
import type { Platform } from "./platform.js";
import type { ProviderConstraint } from "./provider-constraints.js";
import type { ProviderRequirement } from "./provider-requirements.js";

/** Is asked before a provider is downloaded or kept. An error refuses it. */
export type ProviderGate = (provider: Provider, version: string) => readonly Diagnostic[];

export interface InstallRequest {
  /** Without those that are built in. */
  readonly requirements: readonly ProviderRequirement[];
  /** Where the constraints on a provider are written, for the error when no version meets them. */
  readonly constraintsOn?: (provider: Provider) => readonly ProviderConstraint[];
  readonly locks: LockFile;
  readonly methods: readonly InstallationMethod[];
  /** Registries and mirrors are asked through it, where `methods` has any. */
  readonly hosts: ServiceHosts;
  /** Of the user. */
  readonly env: ProcessEnvironment;
  /** Choose the newest versions that are allowed, whatever the lock file says. */
  readonly upgrade: boolean;
  /** `.terraform/providers` */
  readonly directory: string;
  /** `plugin_cache_dir`: packages are put there, and linked from `directory`. */
  readonly sharedDirectory?: string;
  /** Set for one of many roots. */
  readonly downloads?: SharedDownloads | undefined;
  /** Use a package of the shared directory even where the lock file has no hash for it. */
  readonly mayBreakLocks?: boolean;
  readonly platform: Platform;
  readonly hasher: PackageHasher;
  readonly dialect: Dialect;
  /** The version that runs in this process when no package can be obtained. A lock on another version rules it out. */
  embeddedVersion?(requirement: ProviderRequirement): string | undefined;
  /**
   * Select and lock embedded providers like any other, as `upgrade` does too. Otherwise that happens only if some
   * provider is not embedded, or has a package in a directory.
   */
  readonly locksEmbedded?: boolean;
  readonly gate?: ProviderGate | undefined;
  onEvent?(event: InstallEvent): void;
  readonly onDownload?: FetchOptions["onDownload"];
}

/** What happens, in order: for the lines that people read. */
export type InstallEvent =
  /** `constraints` in normal form; empty without any. */
  | { readonly kind: "find"; readonly provider: Provider; readonly constraints: string }
  | { readonly kind: "reuseLocked"; readonly provider: Provider }
  | {
      readonly kind: "alreadyInstalled" | "useShared" | "install" | "installShared";
      readonly provider: Provider;
      readonly version: string;
    }
  | {
      readonly kind: "installed";
      readonly provider: Provider;
      readonly version: string;
      readonly authenticity: Authenticity;
    };
