import { mkdir } from "node:fs/promises";
import path from "node:path";
import { formatProvider, type Provider } from "@landform/addrs";
import { type DiagnosticList, hasErrors } from "@landform/diagnostics";
import {
  type DataDirectory,
  isSelectedInstalled,
  type LockFile,
  readPluginPath,
  selectedDirectory,
} from "@landform/installer";
import { initProviders, type Project, StateSession } from "@landform/project";
import { linkDirectory } from "@landform/system";

/** A release to select in place of the locked one. */
export interface Selection {
  readonly provider: Provider;
  readonly version: string;
}

export interface ProviderInstallation {
  readonly selections: readonly Selection[];
  /** What `init` has installed. */
  readonly usual: DataDirectory;
  readonly launchDirectory: string;
  readonly signal: AbortSignal | undefined;
}

/**
 * Install a project's providers as `init` does, and return their locks. The project's own directory for providers is a
 * temporary one, which gets links to the packages that are installed as usual.
 */
export async function installProviders(
  project: Project,
  { selections, usual, launchDirectory, signal }: ProviderInstallation,
  diags: DiagnosticList,
): Promise<LockFile | undefined> {
  const lockFile = new Map(project.lockFile);
  for (const { provider, version } of selections)
    if (lockFile.get(formatProvider(provider))?.version !== version)
      lockFile.set(formatProvider(provider), { provider, version, hashes: [] });
  await linkInstalled(lockFile, project, usual);
  // The objects of a module that is no longer called still need their providers.
  const { value: session, diagnostics: unread } = await StateSession.open(project, {});
  await session?.close();
  const { value: pluginDirectories } = await readPluginPath(usual);
  const { locks, diagnostics } =
    session === undefined || hasErrors(unread)
      ? { locks: undefined, diagnostics: unread }
      : await initProviders(
          { ...project, lockFile },
          {
            state: session.manager.state,
            env: project.env,
            launchDirectory,
            signal,
            ...(pluginDirectories.length > 0 && { pluginDirectories }),
          },
        );
  diags.addAll(diagnostics);
  return hasErrors(diagnostics) ? undefined : locks;
}

async function linkInstalled(locks: LockFile, { providerSetup }: Project, dataDirectory: DataDirectory): Promise<void> {
  const { packages } = providerSetup;
  const usual = { ...packages, dataDirectory };
  for (const lock of locks.values()) {
    if (!(await isSelectedInstalled(lock, usual)) || (await isSelectedInstalled(lock, packages))) continue;
    const place = selectedDirectory(lock, packages);
    await mkdir(path.dirname(place), { recursive: true });
    await linkDirectory(selectedDirectory(lock, usual), place);
  }
}
