import { existsSync } from "node:fs";
import path from "node:path";
import { Limiter } from "@landform/dag";
import { type Diagnostic, type DiagnosticList, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import { commandFor } from "@landform/dialect";
import {
  type InitOptions,
  initProject,
  needsInit,
  openProject,
  type Project,
  settingsInUse,
  wasWorkspaceRefused,
} from "@landform/project";
import { rootError } from "@landform/repository/roots";
import { unitOptions } from "@landform/repository/units";
import { withSlashes } from "@landform/system";
import { isOptionSet, type Unit } from "@landform/terragrunt";
import { withRetries } from "./error-rules.js";
import type { HookContexts } from "./hook-contexts.js";
import { copyStatesIntoWorkingCopy, stageLocalStateForMigration } from "./local-states.js";
import { type PreparedUnit, withCurrentWorkspace } from "./prepared-unit.js";
import type { RunnerOptions } from "./runner-options.js";
import { failureText, type HookContext, hasHooks, runAfterHooks, runBeforeHooks } from "./unit-hooks.js";
import { saveLockFile } from "./working-copy.js";

/**
 * When to run `init`. `"backend"`: only if the backend is not set up. `"all"`: also if a module or a provider is
 * missing. `"dependency"`: like `"backend"`, for a unit whose outputs another one reads. Options: always, because the user has asked for `init` with these options.
 */
export type InitRequest = "backend" | "dependency" | "all" | Partial<InitOptions>;

/** Runs `init` in working copies, automatically or on request. */
export class UnitInitializer {
  readonly #options: RunnerOptions;
  readonly #contexts: HookContexts;
  /** By working directory. Without shared downloads, which install providers in turn, all units have one. */
  readonly #limiters = new Map<string | undefined, Limiter>();
  /** For each working directory that this command has initialized, its `-backend-config` arguments as JSON. */
  readonly #initialized = new Map<string, string>();
  /** The configuration files of the units whose source has changed since their last `init`. */
  readonly #changedSources = new Set<string>();

  constructor(options: RunnerOptions, contexts: HookContexts) {
    this.#options = options;
    this.#contexts = contexts;
  }

  noteChangedSource({ file }: Unit): void {
    this.#changedSources.add(file);
  }

  /** Open a working copy as a project, after running `init` if `request` calls for it. */
  async initialize(
    prepared: PreparedUnit,
    request: InitRequest,
    diags: DiagnosticList,
  ): Promise<WithDiagnostics<Project>> {
    const opened = await this.#openInitialized(prepared, request, diags);
    if (!diags.hasErrors) diags.addAll(await copyStatesIntoWorkingCopy(prepared.unit, prepared.states, opened.value));
    return opened;
  }

  async #openInitialized(
    prepared: PreparedUnit,
    request: InitRequest,
    diags: DiagnosticList,
  ): Promise<WithDiagnostics<Project>> {
    const { unit, settings, options } = prepared;
    const opened = await openProject(options);
    const explicit = typeof request === "object" ? request : undefined;
    diags.addAll(checkBackend(prepared, opened.value, explicit === undefined));
    const extra = unitOptions(unit, settings, "init", diags);
    if (diags.hasErrors) return opened;
    const backendConfig = [
      ...(settings.backend?.overrides ?? []),
      ...extra.backendConfig,
      ...(explicit?.backendConfig ?? []),
    ];
    const isNeeded = await this.#isInitNeeded(prepared, opened.value, request);
    // Only `init` can detect that `-backend-config` arguments have changed. So it runs once for them, without hooks.
    const hasUncheckedArguments =
      backendConfig.length > 0 && this.#initialized.get(options.directory) !== JSON.stringify(backendConfig);
    const { env, initializes = !isOptionSet(env.TG_NO_AUTO_INIT) } = this.#options;
    const isAllowed = initializes || explicit !== undefined;
    if (!isAllowed || !(isNeeded || hasUncheckedArguments)) return opened;

    const context = (await this.#contexts.create(unit, settings, "init", diags)) ?? prepared;
    if (isNeeded) diags.addAll(await runBeforeHooks(context, "init"));
    if (diags.hasErrors) return opened;
    const variables = [...(options.variables ?? []), ...extra.variables];
    const all = { ...options, env: context.env, variables, ...extra.run, ...extra.init, ...explicit, backendConfig };
    // Terragrunt would run no `init` that is not needed, so that one must not refuse a new workspace.
    const workspaceRules = { allowsNewWorkspace: !isNeeded, isForReader: request === "dependency" };
    const result = await this.#runInit(context, { ...all, ...workspaceRules });
    // An automatic `init` reports no warnings, because the command that follows reports them too.
    diags.addAll(explicit ? result.diagnostics : result.diagnostics.filter(({ severity }) => severity === "error"));
    if (!diags.hasErrors) {
      this.#initialized.set(options.directory, JSON.stringify(backendConfig));
      this.#changedSources.delete(unit.file);
      saveLockFile(prepared, diags);
    }
    if (isNeeded) diags.addAll(await runAfterHooks(context, "init", failureText(result.diagnostics)));
    return diags.hasErrors ? result : openProject(await withCurrentWorkspace(options));
  }

  async #isInitNeeded(prepared: PreparedUnit, project: Project, request: InitRequest): Promise<boolean> {
    if (typeof request === "object" || this.#areInitHooksDue(prepared, project)) return true;
    if (request === "all") return needsInit(project);
    return wasWorkspaceRefused(project) || hasErrors((await settingsInUse(project)).diagnostics);
  }

  /**
   * Hooks of `init` may select the workspace, so they must run whenever Terragrunt would run them: after the source has
   * changed, and while no provider is installed.
   */
  #areInitHooksDue({ unit, settings, options }: PreparedUnit, { dataDirectory }: Project): boolean {
    if (!hasHooks(settings, "before", "init") && !hasHooks(settings, "after", "init")) return false;
    if (this.#changedSources.has(unit.file)) return true;
    return !this.#initialized.has(options.directory) && !existsSync(dataDirectory.providers);
  }

  /** Run `init` under the unit's `retry` rules. */
  async #runInit(context: HookContext, options: InitOptions): Promise<WithDiagnostics<Project>> {
    const { signal, downloads } = this.#options;
    const limiter = this.#limiters.getOrInsertComputed(downloads && options.directory, () => new Limiter(1));
    const { value, diagnostics } = await withRetries(
      context,
      () => limiter.run(() => initProject({ signal, downloads, ...options })),
      (result) => failureText(result.diagnostics),
      signal,
    );
    return { value, diagnostics: diagnostics.map((each) => withUnitAdvice(each, context.unit, this.#options)) };
  }
}

/** Check, before `init`, that the module has the backend of `remote_state` and that no local state is left behind. */
export function checkBackend(
  { unit, settings, states }: PreparedUnit,
  project: Project,
  isAutomatic: boolean,
): readonly Diagnostic[] {
  const { root, rootErrors, dataDirectory } = project;
  const { backend } = settings;
  const declared = root.module.backend?.type;
  if (rootErrors.length > 0) return [];
  if (backend !== undefined && declared !== backend.type) {
    const detail = `remote_state has no effect, because the module has no such backend. Add "generate" to it, or add terraform { backend "${backend.type}" {} } to the module.`;
    return [rootError("Missing backend block", detail, backend.range)];
  }
  return existsSync(dataDirectory.backendState) ? [] : stageLocalStateForMigration(unit, states, project, isAutomatic);
}

/**
 * The usual error about a changed backend suggests `init` in the current directory. With `-all`, and for a dependency,
 * that is not the unit's directory, so the suggested commands get a `-chdir`.
 */
function withUnitAdvice(diagnostic: Diagnostic, unit: Unit, { ownFile, launchDirectory }: RunnerOptions): Diagnostic {
  if (diagnostic.extra?.kind !== "backendChanged" || unit.file === ownFile) return diagnostic;
  const directory = launchDirectory ? withSlashes(path.relative(launchDirectory, unit.directory)) : unit.directory;
  if (directory === "") return diagnostic;
  const init = `${commandFor({ chdir: directory })} init`;
  const detail = [
    `The backend settings differ from those that ${directory} was initialized with. Choose what happens to the state:`,
    `  ${init} -migrate-state`,
    "    copies it to the new backend",
    `  ${init} -reconfigure`,
    "    switches without copying",
  ].join("\n");
  return { ...diagnostic, detail };
}
