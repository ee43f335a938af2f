export { AnswerCache } from "./answer-cache.js";
export { type CliConfig, emptyCliConfig } from "./cli-config/cli-config.js";
export { impliedMirrors, userCacheDirectory } from "./cli-config/cli-config-locations.js";
export { loadCliConfig } from "./cli-config/load-cli-config.js";
export { type DataDirectory, dataDirectoryName, dataDirectoryOf, usualModulesFolder } from "./data-directory.js";
export { findPlugin, userPluginDirectories } from "./find-plugin.js";
export { chooseModuleVersion } from "./modules/choose-module-version.js";
export { copyPackage } from "./modules/copy-package.js";
export type { FetchProblem } from "./modules/fetch-problem.js";
export { gitRefOf, listRemoteRefs, type RemoteRefs, withoutRef } from "./modules/git-refs.js";
export type { FetchedContent } from "./modules/locks/fetch-pinned.js";
export { type LockedFetch, type LockMode, lockFor, ModuleLocker } from "./modules/locks/module-locker.js";
export {
  formatModuleLocks,
  lockedSource,
  type ModuleLock,
  type ModuleLocks,
  moduleLocksName,
  readModuleLocks,
  unitSourceKey,
} from "./modules/locks/module-locks.js";
export { unverifiedPackages } from "./modules/locks/verify-packages.js";
export { mayWriteFiles } from "./modules/may-write-files.js";
export type { ModuleEvent } from "./modules/module-events.js";
export type { ModuleGate } from "./modules/module-installation.js";
export { ModuleInstaller } from "./modules/module-installer.js";
export {
  type ModuleManifest,
  type ModuleRecord,
  readModuleManifest,
  writeModuleManifest,
} from "./modules/module-manifest.js";
export { ModuleSources, type PinnedFetch } from "./modules/module-sources.js";
export { publicAddress } from "./modules/package-url.js";
export { type HeldFolder, type SharedPackages, sharePackages } from "./modules/share-packages.js";
export { type Authenticity, keyToShow, trustText } from "./providers/authenticity/authenticity.js";
export { constraintText, isLockAcceptable } from "./providers/choose-release.js";
export {
  type EmbeddedProvider,
  embeddedProviderFor,
  registryHosts,
  unmetConstraints,
} from "./providers/embedded-providers.js";
export { installProviders } from "./providers/install-providers.js";
export type { InstallEvent, ProviderGate } from "./providers/install-request.js";
export {
  type InstallationMethod,
  impliedMethods,
  mirrorMethods,
} from "./providers/installation-method.js";
export {
  formatLockFile,
  type LockFile,
  lockFileName,
  parseLockFile,
  readLockFile,
  sameSelections,
  writeLockFile,
} from "./providers/lock-file.js";
export { type LockEvent, lockProviders } from "./providers/lock-providers.js";
export { type MirrorEvent, mirrorProviders } from "./providers/mirror-providers.js";
export { PackageHasher } from "./providers/package-hasher.js";
export { platformOf, platformProblem } from "./providers/platform.js";
export { readPluginPath, writePluginPath } from "./providers/plugin-path.js";
export { withPredecessorLocks } from "./providers/predecessor-locks.js";
export { providerConstraints } from "./providers/provider-constraints.js";
export { findExecutable } from "./providers/provider-executable.js";
export type { ProviderLock } from "./providers/provider-lock.js";
export {
  moduleRequirements,
  type ProviderRequirement,
  providerRequirements,
  stateRequirements,
} from "./providers/provider-requirements.js";
export { bundleProgram } from "./providers/release/bundle-program.js";
export { packRelease, type ReleaseRequest } from "./providers/release/pack-release.js";
export {
  isSelectedInstalled,
  type SelectedPackages,
  selectedDirectory,
  selectedProblem,
} from "./providers/selected-packages.js";
export { downloadRetries } from "./providers/sources/download-retries.js";
export { unavailableText } from "./providers/sources/source-problem.js";
export type { Download, DownloadProgress } from "./save-download.js";
export { serviceUrl } from "./services/discover-services.js";
export { type LoginService, loginServiceOf } from "./services/login-service.js";
export { ServiceHosts, type ServiceHostsOptions } from "./services/service-hosts.js";
export { findTokenStorage, keepToken, type TokenStorage } from "./services/token-storage.js";
export { SharedDownloads } from "./shared-downloads.js";
export { withTemporaryDirectory } from "./temporary-directory.js";
export { readFileIfExists, replaceFile, writeFileAtomically } from "./write-file.js";
