import { existsSync } from "node:fs";
import { mkdir, rm } from "node:fs/promises";
import path from "node:path";
import { isAutoVariablesFile, type ModuleNode } from "@landform/config";
import { DiagnosticList } from "@landform/diagnostics";
import { providerRequirements } from "@landform/installer";
import { versionLine } from "@landform/json-output";
import type { EnvironmentInputs, SelectedEnvironment } from "@landform/multi-root";
import type { PlanMode } from "@landform/plan";
import {
  editProblems,
  lacksEmbeddedLocks,
  mayReceiveSecrets,
  missingOutputErrors,
  needsInit,
  openProject,
  type Project,
  type ProjectOptions,
  type RunSettings,
  type StateAccess,
  type StateOperation,
  type StateOptions,
  StateSession,
  stateOptionsFor,
  type VariableOption,
  variablesOption,
} from "@landform/project";
import { Call } from "./call.js";
import { checkRefusals, inputsOf, recordInit } from "./environment.js";
import { installListeners } from "./events.js";
import type { MemoryFiles } from "./memory-files.js";
import type { CallOptions, EvaluateOptions, OpenOptions } from "./options.js";
import { variableOptionOf } from "./variable-sources.js";

/** What `open` has resolved. */
export interface RunnerSettings {
  readonly options: OpenOptions;
  /** `directory` is absolute. */
  readonly project: ProjectOptions & { readonly directory: string; readonly workspace: string };
  readonly memory: MemoryFiles | undefined;
  /** The directory is created on first use and removed on close. */
  readonly isTemporary: boolean;
  /** Where relative paths on disk start: the project's directory, or the working directory if that one is temporary. */
  readonly base: string;
  /** The environment that the option `root` names. */
  readonly environment?: SelectedEnvironment | undefined;
}

/** Runs the operations of one open project: their order, loading, initialization and state locks. */
export class Runner {
  readonly settings: RunnerSettings;
  workspace: string;
  /** A reviewer is running. An operation that it queued would wait for itself. */
  isReviewing = false;
  /** A digest of the variables of each plan that this project has made. */
  readonly plannedVariables = new Set<string>();
  #queue: Promise<unknown> = Promise.resolve();
  readonly #running = new Set<Promise<unknown>>();
  #isClosed = false;
  #hasBeenCalled = false;
  #hasInitialized = false;
  #inputs: EnvironmentInputs | undefined;

  constructor(settings: RunnerSettings) {
    this.settings = settings;
    this.workspace = settings.project.workspace;
  }

  /** Run `work` now. `keys` are the options that it takes. */
  call<T>(options: CallOptions, keys: readonly string[], work: (call: Call) => Promise<T>): Promise<T> {
    const { onEvent, onOutput, outputFormat, secrets } = this.settings.options;
    const { directory, dialect } = this.settings.project;
    const owner = { directory, onEvent, onOutput, secrets, jsonDialect: outputFormat === "json" ? dialect : undefined };
    const result = Call.run(owner, options, keys, (call) => {
      if (!this.#hasBeenCalled) call.jsonLog?.line(versionLine(dialect));
      this.#hasBeenCalled = true;
      if (this.#isClosed) call.fail("Project is closed", "Open the project again to use it.");
      call.checkSignal();
      return work(call);
    });
    const forget = () => this.#running.delete(settled);
    const settled: Promise<unknown> = result.then(forget, forget);
    this.#running.add(settled);
    // A new promise, so that a rejection that the caller ignores is still reported as unhandled.
    return result.then((value) => value);
  }

  /** Run `work` after the operations queued before it. Everything that locks or initializes is queued. */
  queue<T>(options: CallOptions, keys: readonly string[], work: (call: Call) => Promise<T>): Promise<T> {
    return this.call(options, keys, (call) => {
      this.#checkNotReviewing(call);
      const result = this.#queue.then(async () => {
        call.checkSignal();
        await this.#readOtherRoots(call);
        return work(call);
      });
      const ignore = (): void => undefined;
      this.#queue = result.then(ignore, ignore);
      return result;
    });
  }

  /** Like `queue`, for an operation that changes the state or leads to a change. It fails where `openAll` would refuse the root. */
  queueChange<T>(options: CallOptions, keys: readonly string[], work: (call: Call) => Promise<T>): Promise<T> {
    return this.queue(options, keys, async (call) => {
      await checkRefusals(call, this.settings);
      return work(call);
    });
  }

  #checkNotReviewing(call: Call): void {
    if (!this.isReviewing) return;
    call.fail(
      "Project is in use",
      "A plan is being reviewed. Until that ends, only outputs and the state can be read.",
    );
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    // A reviewer that closes the project would wait for its own operation.
    const closing = Promise.all(this.#running).then(() => this.#removeTemporary());
    if (!this.isReviewing) await closing;
  }

  async #removeTemporary(): Promise<void> {
    const { directory } = this.settings.project;
    // A state that the backend has refused must outlive the project.
    if (!this.settings.isTemporary || existsSync(path.join(directory, "errored.tfstate"))) return;
    await rm(directory, { recursive: true, force: true });
  }

  /** The project's variables and then the operation's, in rising precedence. */
  variables(call: Call, options: EvaluateOptions): readonly VariableOption[] {
    const { memory, project, options: defaults } = this.settings;
    const names = [...(memory?.contents.keys() ?? [])].map((file) => path.relative(project.directory, file)).sort();
    const automatic = [
      ...names.filter((name) => /^terraform\.tfvars(\.json)?$/.test(name)),
      ...names.filter((name) => !name.includes(path.sep) && isAutoVariablesFile(name)),
    ];
    const given = [{ variableFiles: automatic }, defaults, options].flatMap((each) => this.givenVariables(call, each));
    return [...(this.settings.environment?.variables ?? []), ...given, ...(this.#inputs?.variables ?? [])];
  }

  /** Read the outputs that the environment takes from other roots, which may have been applied since the last operation. */
  async #readOtherRoots(call: Call): Promise<void> {
    this.#inputs = await inputsOf(call, this.settings);
  }

  /** Fail if other roots lack outputs that an evaluation in `mode` needs. */
  checkInputs(call: Call, mode?: PlanMode): void {
    call.check(missingOutputErrors(this.#inputs?.variables ?? [], this.settings.project, mode));
  }

  givenVariables(call: Call, { variables, variableFiles = [] }: EvaluateOptions): readonly VariableOption[] {
    const { project, memory } = this.settings;
    const files = variableFiles.map((source) => variableOptionOf(source, project.directory, memory?.contents));
    const diags = new DiagnosticList();
    const values = variables === undefined ? [] : [variablesOption(variables, diags)];
    call.check(diags.items);
    return [...files, ...values];
  }

  projectOptions(variables: readonly VariableOption[]): ProjectOptions {
    return { ...this.#inputs?.project, ...this.settings.project, workspace: this.workspace, variables };
  }

  /** Load the configuration as it is now, and initialize the project if it needs that. */
  async load(call: Call, variables: readonly VariableOption[]): Promise<Project> {
    const opened = await openProject(this.projectOptions(variables));
    // Once is enough: without a network, the locks stay incomplete.
    const lacksLocks = !this.#hasInitialized && !this.settings.memory && lacksEmbeddedLocks(opened.value);
    if (this.mayInit && (lacksLocks || (await needsInit(opened.value))))
      return followingSecrets(await this.init(call, variables));
    call.sources = opened.value.lookup;
    if (this.settings.memory && needsDirectory(opened.value)) await this.#createDirectory();
    return followingSecrets(call.take(opened));
  }

  get mayInit(): boolean {
    return this.settings.options.init !== false;
  }

  /** `upgrade` and `changedBackend` apply only with `isFirst`: they are requests for one initialization. */
  async init(call: Call, variables: readonly VariableOption[], isFirst = false): Promise<Project> {
    const { options, base } = this.settings;
    const { upgrade, changedBackend, backendConfig = [], pluginDirectories, ...rest } = options.init || {};
    const resolve = (file: string): string => path.resolve(base, file);
    await this.#createDirectory();
    this.#hasInitialized = true;
    const { initProject } = await import("./init-project.js");
    const initialized = await initProject({
      ...this.projectOptions(variables),
      ...rest,
      ...(isFirst && { ...(upgrade && { upgrade }), ...(changedBackend && { changedBackend }) }),
      ...(pluginDirectories && { pluginDirectories: pluginDirectories.map(resolve) }),
      backendConfig: [
        ...(this.settings.environment?.backendConfig ?? []),
        ...backendConfig.map((item) => (item.includes("=") ? item : resolve(item))),
      ],
      allowsNewWorkspace: (options.workspace ?? this.settings.environment?.root.settings.workspace) !== undefined,
      lockTimeoutMs: options.lockTimeoutMs ?? 0,
      signal: call.signal,
      ...installListeners(call.emit),
    });
    call.sources = initialized.value.lookup;
    call.check(initialized.diagnostics);
    await recordInit(call, this.settings, initialized.value);
    this.workspace = initialized.value.workspace;
    call.checkSignal();
    return initialized.value;
  }

  async #createDirectory(): Promise<void> {
    if (this.settings.memory) await mkdir(this.settings.project.directory, { recursive: true, mode: 0o700 });
  }

  /** Load the configuration only to find the state. Errors in child modules and providers do not matter. */
  async loadForState(call: Call, use: "read" | "edit"): Promise<Project> {
    const opened = await openProject(this.projectOptions(this.variables(call, {})));
    call.sources = opened.value.lookup;
    call.check(use === "read" ? opened.value.rootErrors : editProblems(opened));
    return opened.value;
  }

  /** Call `use` with the state, locked for `operation`. `read` takes no lock. */
  async withState<T>(
    call: Call,
    project: Project,
    operation: StateOperation | "read",
    use: (session: StateSession) => Promise<T>,
    overrides: Partial<StateAccess> & Pick<StateOptions, "acceptsDamage"> = {},
  ): Promise<T> {
    const access = { ...this.stateAccess(call), ...overrides };
    const opened = await StateSession.open(project, {
      ...(operation !== "read" &&
        stateOptionsFor(operation, { ...access, ignoreRemoteVersion: false, signal: call.signal })),
      ...(access.acceptsDamage === true && { acceptsDamage: true }),
      ...(access.journal === false && { journal: false }),
      onNotice: (warning) => call.record([warning]),
    });
    const session = call.take(opened);
    try {
      call.check(session.journalWarnings);
      return await use(session);
    } finally {
      call.record(await session.close());
    }
  }

  /** How this project locks its state. */
  stateAccess(call: Call): RunSettings["state"] {
    const { memory, options } = this.settings;
    return {
      lock: true,
      lockTimeoutMs: options.lockTimeoutMs ?? 0,
      onSlowLock: (step) => {
        if (step === "acquire") call.emit({ kind: "lockWait" });
      },
      onNotice: (warning) => call.record([warning]),
      ...(memory && !options.backend && { journal: false }),
    };
  }
}

/** Provisioners and provider plugins run in the project's directory, so it must exist. */
function needsDirectory({ root, providerSetup }: Pick<Project, "root" | "providerSetup">): boolean {
  const providers = [...providerRequirements(root).values()];
  return (
    hasProvisioners(root) || providers.some(({ provider }) => providerSetup.resolve(provider)?.kind !== "embedded")
  );
}

function hasProvisioners({ module, children }: ModuleNode): boolean {
  const resources = [...module.managedResources.values()];
  return resources.some(({ provisioners }) => provisioners.length > 0) || [...children.values()].some(hasProvisioners);
}

/** A root that reads other states conceals their sensitive outputs, as it does on the command line. */
export async function followingSecrets(project: Project): Promise<Project> {
  if (project.otherStates !== undefined || !mayReceiveSecrets(project)) return project;
  const { withCrossRootSecretsMasked } = await import("@landform/multi-root/other-states");
  return withCrossRootSecretsMasked(project, []);
}
