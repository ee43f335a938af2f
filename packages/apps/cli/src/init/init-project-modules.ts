import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import { commandOf } from "@landform/dialect";
import {
  type LockMode,
  type ModuleEvent,
  type ModuleGate,
  type ModuleInstaller,
  moduleLocksName,
  writeModuleManifest,
} from "@landform/installer";
import {
  installProjectModules,
  openModuleInstaller,
  openProject,
  type Project,
  type ProjectOptions,
} from "@landform/project";
import type { CommandContext } from "../command.js";
import type { InitView } from "../views/init-view.js";
import { showMessage } from "../views/message.js";
import { withDownloadStatus } from "../views/with-status.js";
import type { HeldWarnings } from "./hold-warnings.js";

interface OpenedProject {
  readonly project: Project;
  readonly diagnostics: readonly Diagnostic[];
  /** Undefined with `-get=false`. */
  readonly installer?: ModuleInstaller;
}

/** What the flags of `init` say about modules. */
export interface ModuleFlags {
  readonly get: boolean;
  readonly upgrade: boolean;
  readonly lockfile: string;
  readonly "test-directory": string;
  readonly moduleGate?: ModuleGate;
}

/** A project with those of its modules that are on this machine already. */
export interface PartlyOpenedProject extends OpenedProject {
  readonly options: ProjectOptions;
  readonly flags: ModuleFlags;
  /** What is to be told once the modules' turn has come. */
  readonly events: readonly ModuleEvent[];
}

/** Most projects are complete then. Where modules must be fetched, other things come first, such as the backend. */
export async function openWithPresentModules(given: ProjectOptions, flags: ModuleFlags): Promise<PartlyOpenedProject> {
  const options: ProjectOptions = { ...given, partialProgramsFor: "init" };
  const events: ModuleEvent[] = [];
  if (!flags.get) {
    const { value: project, diagnostics } = await openProject(options);
    return { project, diagnostics, options, flags, events };
  }
  const onEvent = (event: ModuleEvent) => void events.push(event);
  const installer = await openModuleInstaller({
    ...options,
    upgrade: flags.upgrade,
    lockMode: lockModeOf(flags),
    gate: flags.moduleGate,
    onEvent,
  });
  const opened = await installProjectModules(options, installer, flags["test-directory"]);
  return { project: opened.value, diagnostics: opened.diagnostics, options, flags, events, installer };
}

/**
 * Install the modules and record them. Undefined when the configuration cannot be used. That is reported, unless
 * `startsAgain` finds another dialect for the downloaded modules.
 */
export async function initProjectModules(
  context: CommandContext,
  opened: PartlyOpenedProject,
  view: InitView,
  { report }: HeldWarnings,
  startsAgain?: () => Promise<boolean>,
): Promise<Project | undefined> {
  const { installer, flags, events } = opened;
  const hasCalls = opened.project.root.module.moduleCalls.size > 0;
  const installs = installer !== undefined && (hasCalls || installer.isUsed);
  if (installs) view.message(flags.upgrade ? "upgradingModules" : "modules");
  const complete = installer?.isComplete === false ? await openWithAllModules(context, opened, view) : opened;
  if (complete === opened) events.forEach(view.module);
  const { project, diagnostics } = complete;
  const updated = `Updated ${moduleLocksName}. Review and commit it.`;
  if (complete.installer?.hasSavedLocks) showMessage(context, { text: `${updated}\n`, line: updated });
  const records = complete.installer?.records ?? [];
  for (const { key, directory } of records) context.log.debug?.(`Module installer: ${key} installed at ${directory}`);
  const unwritten = installs ? await writeModuleManifest(project.dataDirectory.modulesManifest, records) : [];
  if (complete !== opened && hasErrors(diagnostics) && (await startsAgain?.())) return undefined;
  const introduction =
    hasErrors(diagnostics) && !installs && !isAboutVersion(diagnostics) ? [initProblems(context)] : [];
  const problems = [...introduction, ...diagnostics, ...unwritten];
  return report(context, problems, { sources: project.lookup }) ? undefined : project;
}

/** Reports the modules as they arrive. */
function openWithAllModules(
  context: CommandContext,
  { options, flags }: PartlyOpenedProject,
  view: InitView,
): Promise<OpenedProject> {
  const { upgrade } = flags;
  return withDownloadStatus(context, async (onDownload) => {
    const installer = await openModuleInstaller({
      ...options,
      upgrade,
      lockMode: lockModeOf(flags),
      gate: flags.moduleGate,
      mayFetch: true,
      onEvent: view.module,
      onDownload,
    });
    const { value: project, diagnostics } = await installProjectModules(options, installer, flags["test-directory"]);
    return { project, diagnostics, installer };
  });
}

function lockModeOf({ lockfile }: ModuleFlags): LockMode {
  return lockfile === "readonly" ? "readonly" : "update";
}

/** Then the configuration may be fine for another version. */
function isAboutVersion(diagnostics: readonly Diagnostic[]): boolean {
  return diagnostics.some(({ extra }) => extra?.kind === "requiredVersion" && !extra.isIncompatible);
}

function initProblems({ dialect }: CommandContext): Diagnostic {
  const { name, productName } = dialect;
  const summary = `${productName} encountered problems during ${name === "tofu" ? "initialization" : "initialisation"}, including problems
with the configuration, described below.

Fix them and run "${commandOf(dialect)} init" again.`;
  return { severity: "error", summary, detail: "" };
}
