import { setTimeout as sleep } from "node:timers/promises";
import { type InputValue, parseInputs } from "@landform/config";
import { dynamicUnknown } from "@landform/cty";
import { type Diagnostic, DiagnosticList, type SourceLookup } from "@landform/diagnostics";
import { sourceLookup } from "@landform/hcl";
import { type State, statesEqual } from "@landform/state";
import { mergeEnvironments } from "@landform/system";
import { unlessAborted } from "../cancellation.js";
import { currentWorkspace } from "../current-workspace.js";
import { collectInputs } from "../inputs/collect-inputs.js";
import { openProject } from "../open-project.js";
import type { StateReads } from "../other-states.js";
import type { ProjectPlan } from "../plan/plan-metadata.js";
import type { Project } from "../project.js";
import type { RequestOptions } from "../request-options.js";
import type { PlanRequest, RunHooks } from "../run/plan-request.js";
import { openPolicies, type PolicySource } from "../run/policies.js";
import { runPlan } from "../run/run-plan.js";
import type { VariableOption } from "../variable-option.js";
import { KeptProviders } from "./kept-providers.js";
import { namedPaths } from "./named-paths.js";
import { hasRemoteState, localStateFile, remoteStateChange } from "./state-changes.js";
import { nothingUnsaved, type UnsavedFiles } from "./unsaved-files.js";
import type { OpenRound, WatchedProject, WatchRound } from "./watch-round.js";
import { WatchedDisk } from "./watched-disk.js";

export interface WatchOptions {
  readonly project: WatchedProject | OpenRound;
  readonly options?: RequestOptions;
  /** They check each plan. */
  readonly policies?: readonly PolicySource[];
  /** `-state`. */
  readonly statePath?: string | undefined;
  /** Errors about the project that only higher layers find. They prevent its plan. */
  readonly check?: (project: Project) => Promise<readonly Diagnostic[]>;
  /** Completes the request for each plan, for what only higher layers know. */
  readonly prepare?: (
    project: Project,
  ) => Promise<Pick<PlanRequest, "project" | "originalDirectory" | "checkMoves" | "planTime">>;
  /** Shows the progress of each plan. */
  readonly watch?: RunHooks["watch"];
  /** How often a remote state is fetched to see whether it has changed. */
  readonly statePollMs?: number;
  /** A unit's after hooks wait for `finish`, because they may delete what the plans of drafts still need. */
  readonly finishesLater?: boolean;
}

export interface WatchedPlan extends Pick<WatchRound, "originalOf" | "unitFile" | "rootsDirectory" | "secrets"> {
  /** The variables and variable files that the plan was given, in rising precedence. */
  readonly variables: readonly VariableOption[];
  /** Undefined if the root could not be made ready. */
  readonly project: Project | undefined;
  /** Undefined after errors. A plan that a policy denies is still here. */
  readonly plan: ProjectPlan | undefined;
  readonly diagnostics: readonly Diagnostic[];
  /** The results of the policies. */
  readonly findings: readonly Diagnostic[];
  readonly sources: SourceLookup;
  /** No remote object or data source of the plan was read before this time. */
  readonly readAt: Date;
}

/** Why another plan is due. */
export type WatchCause =
  { readonly kind: "files"; readonly paths: readonly string[] } | { readonly kind: "state" | "asked" };

/** Time for a plan that is interrupted to close its ephemeral resources. */
const graceMs = 500;

/**
 * A series of plans of one root module, which share running providers and their answers. Call `plan` and `nextCause` in
 * turns, and `close` at the end. No plan takes a lock or writes to the backend.
 */
export class PlanWatch {
  readonly #options: WatchOptions;
  readonly #stateReads: StateReads = new Map();
  #disk = new WatchedDisk();
  #providers: KeptProviders | undefined;
  /** All that decides which programs the providers are, and what environment they see. */
  #setup = "";
  #state: State | undefined;
  /** That of the last plan, if it came as far as reading the state. */
  #project: Project | undefined;
  #directory = ".";
  #isAsked = false;
  #isClosed = false;
  #closing: Promise<void> | undefined;
  /** Each plan has its own, because listeners of a signal keep their plan in memory. */
  #interrupt = new AbortController();
  #wake = (): void => {};
  #finish: (() => Promise<readonly Diagnostic[]> | undefined) | undefined;
  #planning: Promise<unknown> = Promise.resolve();

  constructor(options: WatchOptions) {
    this.#options = options;
  }

  /** Plan from the files as they are now, or as they would be with `unsaved`. Undefined after `close`. */
  async plan(unsaved = nothingUnsaved): Promise<WatchedPlan | undefined> {
    if (this.#isClosed) return undefined;
    this.#interrupt = new AbortController();
    const { signal } = this.#interrupt;
    const planning = this.#plan(unsaved);
    this.#planning = planning;
    const planned = await unlessAborted(planning, signal);
    return signal.aborted ? undefined : planned;
  }

  /** Wait until the last plan is out of date. Undefined after `close`. */
  async nextCause(): Promise<WatchCause | undefined> {
    const { statePollMs = 30_000 } = this.#options;
    const waiting = new AbortController();
    this.#wake = () => waiting.abort();
    if (this.#isAsked || this.#isClosed) waiting.abort();
    const causes = [this.#disk.watched.changes(waiting.signal).then((paths): WatchCause => ({ kind: "files", paths }))];
    if (this.#project !== undefined && hasRemoteState(this.#project))
      causes.push(
        remoteStateChange(this.#project, this.#state, statePollMs, waiting.signal).then(() => ({ kind: "state" })),
      );
    const cause = await Promise.race(causes).finally(this.#wake);
    if (this.#isClosed) return undefined;
    return this.#isAsked ? { kind: "asked" } : cause;
  }

  /** Make the next plan due, and have it start the providers anew and read everything. */
  readAgain(): void {
    this.#isAsked = true;
    this.#wake();
  }

  /** End the last round, if that has been left for later, and return the diagnostics of doing so. */
  async finish(): Promise<readonly Diagnostic[]> {
    const finish = this.#finish;
    this.#finish = undefined;
    return (await finish?.()) ?? [];
  }

  /** Interrupt the plan, if one is running, and stop the providers. */
  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#isClosed = true;
    this.#interrupt.abort();
    this.#wake();
    await Promise.race([Promise.allSettled([this.#planning]), sleep(graceMs, undefined, { ref: false })]);
    await this.#providers?.close();
  }

  async #plan(unsaved: UnsavedFiles): Promise<WatchedPlan> {
    if (this.#isAsked) {
      this.#isAsked = false;
      await this.#forgetProviders();
    }
    const disk = new WatchedDisk(this.#disk, unsaved);
    this.#disk = disk;
    this.#project = undefined;
    const { project: given } = this.#options;
    const round: WatchRound =
      typeof given === "function" ? await given(disk, this.#interrupt.signal) : { project: given, diagnostics: [] };
    const { sources: withOwn = (others = sourceLookup(new Map())) => others } = round;
    const diags = new DiagnosticList();
    diags.addAll(round.diagnostics);
    const opened = round.project && (await this.#load(round.project, round.workspace, disk));
    diags.addAll(opened?.diagnostics ?? []);
    const project = opened && (round.complete?.(opened.value) ?? opened.value);
    const loaded = { project, plan: undefined, findings: [], sources: project?.lookup };
    const result = project === undefined || diags.hasErrors ? loaded : await this.#run(project, round, disk, diags);
    if (round.finish) this.#finish = () => round.finish?.(diags.items);
    if (!this.#options.finishesLater) diags.addAll(await this.finish());
    disk.finish();
    // A draft need not make all requests either, and the files on disk will be planned again.
    await this.#providers?.endPlan(result.plan === undefined || unsaved.size > 0);
    const readAt = this.#providers?.since ?? new Date();
    const { originalOf, unitFile, rootsDirectory, secrets, project: { variables = [] } = {} } = round;
    const setting = { originalOf, unitFile, rootsDirectory, secrets, variables };
    return { ...result, ...setting, sources: withOwn(result.sources), diagnostics: diags.items, readAt };
  }

  async #load(given: WatchedProject, chosen: string | undefined, disk: WatchedDisk): ReturnType<typeof openProject> {
    const { directory = ".", env = {}, variables = [] } = given;
    this.#directory = directory;
    await disk.watchRoot(directory, env, variables);
    const opened = await openProject({
      ...given,
      // What one version of a program sets must not reach the next.
      env: mergeEnvironments(env, {}),
      workspace: chosen ?? (await currentWorkspace(env, directory)),
      forOperation: true,
      readOnlyBackend: true,
      stateReads: this.#stateReads,
      ...disk.projectOptions(),
    });
    disk.finish();
    const { dataDirectory, providerSetup, workspace } = opened.value;
    const code = [dataDirectory.providers, ...(providerSetup.sourceFiles ?? [])].map((file) => disk.watched.tree(file));
    if (opened.value.loadErrors.length > 0) return opened;
    const locks = Array.from(opened.value.lockFile, ([name, { version }]) => [name, version]);
    // A unit's inputs are `TF_VAR_` variables, which reach a provider as arguments.
    const forProviders = Object.entries(opened.value.env).filter(([name]) => !name.startsWith("TF_VAR_"));
    const setup = JSON.stringify([code, locks, workspace, forProviders, directory]);
    if (setup !== this.#setup) await this.#forgetProviders();
    this.#setup = setup;
    return opened;
  }

  async #run(
    loaded: Project,
    round: WatchRound,
    disk: WatchedDisk,
    diags: DiagnosticList,
  ): Promise<Pick<WatchedPlan, "project" | "plan" | "findings" | "sources">> {
    const { unknownVariables = [], givenValues = [], optionalVariables = [] } = round;
    const { policies: policySources = [], statePath, prepare, watch = (_, work) => work(() => {}) } = this.#options;
    const { directory, env, root, onNotice } = loaded;
    const files = new Map<string, Uint8Array>();
    const given = await collectInputs({
      directory,
      env,
      options: round.project?.variables ?? [],
      sources: files,
      unsaved: disk.unsaved,
    });
    diags.addAll(given.diagnostics);
    diags.addAll((await this.#options.check?.(loaded)) ?? []);
    const unknown = unknownVariables.map((name) => [name, { value: dynamicUnknown, source: "caller" }] as const);
    const wired = new Map<string, InputValue>([...unknown, ...givenValues]);
    const declared = new Map([...root.module.variables].filter(([name]) => !wired.has(name)));
    const isUsed = (name: string): boolean =>
      declared.has(name) || !(wired.has(name) || optionalVariables.includes(name));
    const own = parseInputs(new Map([...given.value].filter(([name]) => isUsed(name))), declared, diags);
    const variables = new Map([...own, ...wired]);
    for (const source of policySources) if (typeof source === "string") disk.watched.tree(source);
    const { value: policies, diagnostics } = await openPolicies(policySources, env, disk.onRead);
    diags.addAll(diagnostics);
    const ofVariables = sourceLookup(files);
    const source: SourceLookup["source"] = (file) => loaded.lookup.source(file) ?? ofVariables.source(file);
    const sources = policies.withSources({ ...loaded.lookup, source });
    if (diags.hasErrors) return { project: loaded, plan: undefined, findings: [], sources };

    const stateFile = await localStateFile(loaded, statePath);
    if (stateFile !== undefined) disk.watched.file(stateFile);
    const providers: Project["providers"] = { get: (address) => this.#kept().over(loaded.providers).get(address) };
    const request = (await prepare?.({ ...loaded, providers })) ?? { project: { ...loaded, providers } };
    this.#project = request.project;
    const findings: Diagnostic[] = [];
    const state = { lock: false, lockTimeoutMs: 0, statePath, onNotice };
    const { signal } = this.#interrupt;
    const options = joinOptions(round.options, this.#options.options);
    const { kind, plan } = await runPlan(
      {
        ...request,
        goal: "plan",
        isOnlyShown: true,
        variables,
        policies,
        options,
        state,
        signal,
        secrets: round.secrets,
      },
      {
        report: (found, step) => (step === "policies" ? void findings.push(...found) : diags.addAll(found)),
        onUnsavedState() {},
        reviewers: [],
        watch: async (operation, work) => {
          if (operation.kind === "plan") await this.#seeState(operation.state);
          return watch(operation, work);
        },
      },
    );
    return { project: request.project, plan: kind === "failed" ? undefined : plan, findings, sources };
  }

  /** Whoever has changed the state has probably changed remote objects too. */
  async #seeState(state: State): Promise<void> {
    if (this.#state !== undefined && !statesEqual(this.#state, state)) await this.#forgetProviders();
    this.#state = state;
  }

  #kept(): KeptProviders {
    this.#providers ??= new KeptProviders(({ config, address = "" }) => [
      // A kept answer of `terraform_remote_state` needs the record of which outputs are sensitive.
      this.#stateReads.get(address),
      ...namedPaths(config, this.#directory).map((file) => this.#disk.watched.tree(file)),
    ]);
    if (this.#isClosed) void this.#providers.close();
    return this.#providers;
  }

  async #forgetProviders(): Promise<void> {
    await this.#providers?.close();
    this.#providers = undefined;
    this.#stateReads.clear();
  }
}

/** As on one command line, the later options win, and addresses add up. */
function joinOptions(first: RequestOptions = {}, second: RequestOptions = {}): RequestOptions {
  const joined = <Item>(pick: (options: RequestOptions) => readonly Item[] | undefined): readonly Item[] =>
    [first, second].flatMap((each) => pick(each) ?? []);
  return {
    ...first,
    ...second,
    targets: joined(({ targets }) => targets),
    excludes: joined(({ excludes }) => excludes),
    replace: joined(({ replace }) => replace),
  };
}
