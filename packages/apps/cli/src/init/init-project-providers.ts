import process from "node:process";
import { formatProviderForDisplay } from "@landform/addrs";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import { commandOf, hasFeature } from "@landform/dialect";
import { type ProviderGate, platformOf, writePluginPath } from "@landform/installer";
import {
  type InitializedProviders,
  type InitProvidersOptions,
  initProviders,
  legacyProviderProblems,
  type Project,
  StateSession,
  saveLocks,
  stateStoreProvider,
} from "@landform/project";
import type { CommandContext } from "../command.js";
import { endOnInterrupt } from "../end-on-interrupt.js";
import { readStateOf } from "../read-state.js";
import type { InitView } from "../views/init-view.js";
import { report } from "../views/report.js";
import { withDownloadStatus } from "../views/with-status.js";

export interface InitProviderFlags {
  readonly testDirectory: string;
  readonly upgrade: boolean;
  /** Is the backend set up? Otherwise its state counts only where it can be read. */
  readonly backend: boolean;
  /** `readonly`, or anything else for none. */
  readonly lockFileMode: string;
  readonly pluginDirectories: readonly string[];
  readonly gate?: ProviderGate | undefined;
}

/** Install the providers of a project and record the selections, telling what happens. False after errors. */
export async function initProjectProviders(
  context: CommandContext,
  project: Project,
  view: InitView,
  flags: InitProviderFlags,
): Promise<boolean> {
  const { backend } = flags;
  // With -backend=false the state is read only if that works as things are.
  const unasked = { ...project, askForInputs: async () => 0 };
  const found = backend ? await readStateOf(context, project) : (await StateSession.open(unasked, {})).value?.manager;
  if (found === undefined && backend) return false;
  return install(context, project, view, flags, found === undefined ? {} : { state: found.state });
}

/** Install the provider of the `state_store` block, without which the backend cannot be set up. False after errors. */
export async function initStoreProvider(
  context: CommandContext,
  project: Project,
  view: InitView,
  flags: InitProviderFlags,
): Promise<boolean> {
  if (report(context, project.rootErrors, { sources: project.lookup })) return false;
  const only = stateStoreProvider(project);
  return only === undefined || install(context, project, view, flags, { only });
}

async function install(
  context: CommandContext,
  project: Project,
  view: InitView,
  { upgrade, lockFileMode, pluginDirectories, testDirectory, gate }: InitProviderFlags,
  scope: Pick<InitProvidersOptions, "state" | "only">,
): Promise<boolean> {
  const { env, originalDirectory } = context;
  if (pluginDirectories.length > 0 && report(context, await writePluginPath(project.dataDirectory, pluginDirectories)))
    return false;
  if (report(context, legacyProviderProblems(project.root, scope.state), { sources: project.lookup })) return false;
  view.message(hasFeature(context.dialect, "uiVersion13") ? "providersOfConfig" : "providers");
  let hasUnlocked = false;
  const initialized = await endOnInterrupt(context, interrupted, () =>
    withDownloadStatus(context, (onDownload) =>
      initProviders(project, {
        ...scope,
        upgrade,
        testDirectory,
        gate,
        env,
        launchDirectory: originalDirectory,
        ...(pluginDirectories.length > 0 && { pluginDirectories: pluginDirectories.filter((one) => one !== "") }),
        onEvent(event) {
          hasUnlocked ||= event.kind === "embedded" && event.isUnlocked === true;
          view.provider(event);
        },
        onDownload,
      }),
    ),
  );
  const sources = { sources: project.lookup };
  if (initialized.isSignedByOthers) view.message("signedByOthers");
  if (hasErrors(initialized.diagnostics)) return !report(context, initialized.diagnostics, sources);
  const saved = await saveLocks(project, initialized.locks, { readOnly: lockFileMode === "readonly" });
  if (saved.outcome !== "unchanged") view.message(saved.outcome === "created" ? "lockFileCreated" : "lockFileChanged");
  if (hasUnlocked) view.message("embeddedUnlocked");
  view.gap();
  const incomplete = saved.outcome === "unchanged" ? [] : incompleteWarning(initialized, context);
  return !report(context, [...initialized.diagnostics, ...incomplete, ...saved.diagnostics], sources);
}

const interrupted = "Interrupted before all providers were installed.";

function incompleteWarning({ incomplete }: InitializedProviders, { dialect }: CommandContext): readonly Diagnostic[] {
  if (incomplete.length === 0) return [];
  const platform = platformOf(process);
  const names = incomplete.map((provider) => formatProviderForDisplay(provider, dialect.registryHost)).sort();
  return [
    {
      severity: "warning",
      summary: "Incomplete lock file information for providers",
      detail: `These providers came from a source without signed checksums, so the lock file covers only ${platform}:\n  - ${names.join("\n  - ")}\n\nInstalling them on another platform will fail. Add each platform that your team uses, for example:\n  ${commandOf(dialect)} providers lock -platform=linux_amd64`,
    },
  ];
}
