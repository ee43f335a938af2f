import { realpath } from "node:fs/promises";
import path from "node:path";
import { fileURLToPath } from "node:url";
import {
  type Diagnostic,
  DiagnosticList,
  hasErrors,
  type SourceLookup,
  withRootOfLostObject,
} from "@landform/diagnostics";
import { nameOf } from "@landform/dialect";
import type { AvailableUpgrade } from "@landform/edits/releases";
import {
  actOnLocksOfRoots,
  applyRoots,
  defaultRootParallelism,
  encodeRootsPlan,
  includeRemovedRoots,
  initUsableRoots,
  lockModules,
  type Outputs,
  openRootsPlan,
  openRootsWithStages,
  outputsOfRoots,
  planRoots,
  type RootPlan,
  type RootSelection,
  type RootSet,
  type RootsPlan,
  type RootsReview,
  type RootsRun,
  rootError,
  rootNamesInWorkingDirectory,
  rootsInPlanFile,
  selectNames,
  selectRoots,
  validateRoots,
} from "@landform/multi-root";
import {
  declaredOptions,
  type LockAction,
  openPolicies,
  outputsAfter,
  outputsOf,
  type PlanningOptions,
  type Policies,
  type PolicySource,
  type StateLock,
  variablesOption,
} from "@landform/project";
import { Call } from "./call.js";
import { type DriftOutcome, driftKeys, driftOutcome } from "./drift.js";
import { fromEngineEvent } from "./events.js";
import { providersOf } from "./open.js";
import { keysOf, searchKeys } from "./options.js";
import { checkMayWrite, projectEnvironment } from "./read-only.js";
import {
  type ApplyAllSettings,
  applyKeys,
  type DriftAllSettings,
  type OpenAllOptions,
  type PlanAllSettings,
  planKeys,
  type RootsOutcome,
  type SelectSettings,
  selectKeys,
  sharedKeys,
  singleRootOptions,
} from "./roots-options.js";
import { contentOfRoots, LandformRootsPlan, publicPlan } from "./roots-plan.js";
import type { SearchOutcome, SearchSettings } from "./search.js";
import { checkLockAction } from "./state.js";
import { variableOptionOf } from "./variable-sources.js";

type EarlierPlan = LandformRootsPlan | string | Uint8Array;

/** The root modules below one directory. Every failure is a `LandformError`, whose diagnostics name their root. */
export class LandformRoots {
  /** The paths of the roots from the directory. */
  readonly names: readonly string[];
  readonly #set: RootSet;
  readonly #options: OpenAllOptions;
  /** The plans that were made or loaded with these options. */
  readonly #ownPlans = new WeakSet<RootsPlan>();

  private constructor(set: RootSet, options: OpenAllOptions) {
    this.#set = set;
    this.#options = options;
    this.names = rootNamesInWorkingDirectory(set);
  }

  /** Use `openAll`. */
  static async open(options: OpenAllOptions): Promise<LandformRoots> {
    const keys = [...sharedKeys, "init", "rootParallelism", "onEvent"];
    const set = await Call.run({ directory: "." }, options, keys, async (call) => {
      const given = path.resolve(
        options.directory instanceof URL ? fileURLToPath(options.directory) : (options.directory ?? "."),
      );
      const directory = await realpath(given).catch(() => given);
      return openSet(call, directory, options, "graph");
    });
    const roots = new LandformRoots(set, options);
    if (options.init === false) return roots;
    return new LandformRoots(await roots.#call({}, [], (_, run) => initUsableRoots(set, run)), options);
  }

  /** Throws for errors, and returns the warnings. */
  validate(options: SelectSettings = {}): Promise<readonly Diagnostic[]> {
    return this.#call(options, selectKeys, async (call, run) => {
      await validateRoots(await this.#setFor(call, run, "validate", options.roots), options, run);
      return call.warnings;
    });
  }

  /** The roots that each selected root depends on, in dependency order. */
  graph(options: SelectSettings = {}): Promise<Readonly<Record<string, readonly string[]>>> {
    return this.#call(options, selectKeys, async (call, run) => {
      const set = await this.#setFor(call, run, "graph", options.roots);
      const { selected, roots } = call.take({
        value: await selectRoots(set, { ...options, withExcluded: true }, run, "graph"),
        diagnostics: [],
      });
      return Object.fromEntries(selected.map((name) => [name, roots.get(name)?.dependsOn ?? []]));
    });
  }

  /** The stored outputs of each selected root. */
  outputs(options: SelectSettings = {}): Promise<RootsOutcome["outputs"]> {
    return this.#call(options, selectKeys, async (call, run) => {
      const outputs = await outputsOfRoots(await this.#setFor(call, run, "output", options.roots), options, run, {
        findsCopies: true,
        trustsRecord: true,
      });
      return plainOutputs([...(outputs ?? [])]);
    });
  }

  /** Search every workspace of the selected roots, as `state list -all` does. It needs no initialization. */
  search(options: SearchSettings & SelectSettings = {}): Promise<SearchOutcome> {
    return this.#call(options, [...selectKeys, ...searchKeys], async (call, run) => {
      const [{ queryOf, searchOutcome }, { searchRoots }] = await Promise.all([
        import("./search.js"),
        import("@landform/multi-root/search"),
      ]);
      const query = queryOf(call, options, projectEnvironment(this.#options));
      const set = await this.#setFor(call, run, "state", options.roots);
      const reported: Diagnostic[] = [];
      const report: RootsRun["report"] = (root, diagnostics) =>
        reported.push(...diagnostics.map((each) => inRoot(root, each)));
      return searchOutcome(call, await searchRoots(set, options, query, { ...run, report }), options, reported);
    });
  }

  /**
   * Who holds the lock of each selected root, and of its stages and other workspaces. The keys of those look like
   * `app@pr-12` and `app (prod)`. It never tries to take a lock.
   */
  showLocks(options: SelectSettings = {}): Promise<Readonly<Record<string, StateLock>>> {
    return this.#actOnLocks({ kind: "read" }, options);
  }

  /** As `project.state.freeze`. It covers what `showLocks` does. If it fails for some, the others are still frozen. */
  freeze(reason: string, options: SelectSettings = {}): Promise<Readonly<Record<string, StateLock>>> {
    return this.#actOnLocks({ kind: "freeze", reason }, options);
  }

  /** As `project.state.thaw`, for what `showLocks` covers. */
  thaw(options: SelectSettings = {}): Promise<Readonly<Record<string, StateLock>>> {
    return this.#actOnLocks({ kind: "thaw" }, options);
  }

  #actOnLocks(action: LockAction, options: SelectSettings): Promise<Readonly<Record<string, StateLock>>> {
    return this.#call(options, selectKeys, async (call, run) => {
      checkLockAction(call, action);
      if (action.kind !== "read") checkMayWrite(call, projectEnvironment(this.#options), `${action.kind} a state`);
      const set = await this.#setFor(call, run, "state", options.roots);
      const locks = await actOnLocksOfRoots(set, options, action, run);
      return Object.fromEntries((locks ?? []).flatMap(({ name, change }) => (change ? [[name, change.lock]] : [])));
    });
  }

  /** The modules, sources and providers of the selected roots that have newer releases. It needs no initialization. */
  listUpgrades(options: SelectSettings = {}): Promise<readonly AvailableUpgrade[]> {
    return this.#call(options, selectKeys, async (call, run) => {
      const { listUpgrades } = await import("@landform/edits/releases");
      const { roots, directory } = this.#set;
      const names = (await selectNames(this.#set, { ...options, withExcluded: true }, run)) ?? [];
      const selected = names.flatMap((name) => roots.get(name) ?? []);
      const { dialect } = this.#options;
      const askedDialect = typeof dialect === "object" ? nameOf(dialect) : dialect;
      const { upgrades } = await listUpgrades(selected, { ...run, directory, askedDialect });
      call.checkSignal();
      return upgrades;
    });
  }

  /** Record the remote modules of each selected root in its `.landform.lock.hcl`. */
  lockModules(options: SelectSettings = {}): Promise<void> {
    return this.#call(options, selectKeys, async (call, run) => {
      await lockModules(await this.#setFor(call, run, "modules", options.roots), options, run);
    });
  }

  plan(options: PlanAllSettings = {}): Promise<LandformRootsPlan> {
    return this.#call(options, planKeys, async (call, run) => {
      const { first } = await this.#plan(call, "plan", options, run);
      call.checkSignal();
      return this.#publish(first, call);
    });
  }

  /** As `project.drift`, for the selected roots. `targets` and `excludes` take `ROOT:ADDRESS`. */
  drift(options: DriftAllSettings = {}): Promise<DriftOutcome> {
    return this.#call(options, [...selectKeys, ...keysOf("both"), ...driftKeys], async (call, run) => {
      const [set, { keepRootsDrift }] = await Promise.all([
        this.#setFor(call, run, "plan", options.roots),
        import("@landform/edits/drift"),
      ]);
      const selected = call.take({ value: await selectRoots(set, options, run), diagnostics: [] });
      const env = projectEnvironment(this.#options);
      const policies = this.#policySources();
      const { allowWider, notSecret } = options;
      const kept = await keepRootsDrift(set, selected, run, { env, policies, allowWider, notSecret });
      return driftOutcome(call, kept, options);
    });
  }

  loadPlan(source: string | Uint8Array): Promise<LandformRootsPlan> {
    return this.#call({}, [], async (call, run) => this.#publish(await this.#load(call, source, run), call));
  }

  /** Plan, review and apply, in as many rounds as it takes. */
  apply(options?: PlanAllSettings & ApplyAllSettings): Promise<RootsOutcome>;
  /** Review a plan and apply exactly that. Changes that need another round are left. */
  apply(plan: EarlierPlan, options?: ApplyAllSettings): Promise<RootsOutcome>;
  apply(...args: [(EarlierPlan | (PlanAllSettings & ApplyAllSettings) | undefined)?, (ApplyAllSettings | undefined)?]) {
    const [first, options = {}] = args;
    const isEarlier = typeof first === "string" || first instanceof Uint8Array || first instanceof LandformRootsPlan;
    // An argument that is undefined by mistake must not apply a plan that nobody has seen.
    if (args.length === 0 || (args.length === 1 && first && !isEarlier))
      return this.#planAndApply(isEarlier ? {} : (first ?? {}), planKeys);
    return this.#call(options, applyKeys, async (call, run) => {
      checkMayWrite(call, projectEnvironment(this.#options), "apply a plan");
      const isSaved = typeof first === "string" || first instanceof Uint8Array;
      const plan = isSaved ? await this.#load(call, first, run) : first && contentOfRoots(first);
      if (!plan) return call.fail("Invalid plan", "Pass a plan, or the path or the bytes of a saved plan.");
      const names = plan.roots.map(({ name }) => name);
      const set = await this.#setFor(call, run, "apply", names);
      const current = set.roots;
      const isOurs = plan.roots.every(({ name, shown, former }) =>
        former
          ? !current.has(name)
          : shown
            ? shown.project.directory === current.get(name)?.options.directory
            : current.has(name),
      );
      if (!isOurs)
        call.fail("Plan is for another directory", "Apply the plan with the roots that created or loaded it.");
      // Loading checks a plan against the workspaces and variables of these roots.
      const checked =
        isSaved || this.#ownPlans.has(plan)
          ? plan
          : await this.#load(call, call.take(await encodeRootsPlan(plan)), run);
      const roots = checked.roots.map((root) => {
        const { unit } = current.get(root.name) ?? {};
        return unit ? { ...root, unit } : root;
      });
      return this.#apply(call, { ...plan, roots }, options, { set, policies: await this.#policies(call) }, run);
    });
  }

  /** Destroy the selected roots, dependents first. */
  destroy(options: Omit<PlanAllSettings, "mode"> & ApplyAllSettings = {}): Promise<RootsOutcome> {
    return this.#planAndApply(
      options,
      planKeys.filter((key) => key !== "mode"),
      { mode: "destroy" },
    );
  }

  #planAndApply(
    options: PlanAllSettings & ApplyAllSettings,
    keys: readonly string[],
    fixed: PlanningOptions = {},
  ): Promise<RootsOutcome> {
    return this.#call(options, [...new Set([...keys, ...applyKeys])], async (call, run) => {
      checkMayWrite(call, projectEnvironment(this.#options), "apply a plan");
      const planning = { ...run.options, ...fixed };
      const command = planning.mode === "destroy" ? "destroy" : "apply";
      const { first, ...rounds } = await this.#plan(call, command, options, { ...run, options: planning });
      return this.#apply(call, first, options, rounds, run);
    });
  }

  async #plan(call: Call, command: string, selection: RootSelection, run: RootsRun) {
    const policies = await this.#policies(call);
    const opened = await this.#setFor(call, run, command, selection.roots);
    const all = await includeRemovedRoots(opened, selection, run);
    const set = call.take({ value: all && (await selectRoots(all, selection, run)), diagnostics: [] });
    const replan = (selected: readonly string[], applied: readonly RootPlan[] = []) =>
      planRoots({ ...set, selected }, { policies, applied }, run);
    return { first: await replan(set.selected), replan, policies, set: opened };
  }

  #publish(plan: RootsPlan, call: Call): Promise<LandformRootsPlan> {
    this.#ownPlans.add(plan);
    return publicPlan(plan, call.warnings);
  }

  async #load(call: Call, source: string | Uint8Array, run: RootsRun): Promise<RootsPlan> {
    const set = await this.#setFor(call, run, "apply", await rootsInPlanFile(source));
    return call.take({ value: await openRootsPlan(source, set, "apply", run), diagnostics: [] });
  }

  /** The roots as `command` needs them. A stage is among them only if it is `named`. */
  async #setFor(call: Call, run: RootsRun, command: string, named: readonly string[] = []): Promise<RootSet> {
    const { directory, roots, past } = this.#set;
    const hasStages = [...roots.values()].some(({ settings }) => settings.stages?.length);
    if (hasStages && named.some((name) => name.includes("@") && !roots.has(name))) {
      const set = await openSet(call, directory, this.#options, command, named);
      return this.#options.init === false ? set : initUsableRoots(set, run);
    }
    // A root in Git's history may be a unit too.
    const mayHaveUnits = [...roots.values()].some(({ unit }) => unit) || past?.renames.length || past?.removals.length;
    return mayHaveUnits ? openSet(call, directory, this.#options, command) : this.#set;
  }

  #policySources(): readonly PolicySource[] {
    const { policies = [] } = this.#options;
    return policies.map((each) => (typeof each === "string" ? path.resolve(this.#set.directory, each) : each));
  }

  async #policies(call: Call): Promise<Policies> {
    const env = projectEnvironment(this.#options);
    return call.take(await openPolicies(this.#policySources(), env));
  }

  async #apply(
    call: Call,
    plan: RootsPlan,
    { review = [], allowUnknownCreates = false }: ApplyAllSettings,
    rounds: Pick<RootsReview, "set" | "policies" | "replan">,
    run: RootsRun,
  ) {
    const reviewers = [review]
      .flat()
      .map((reviewer) => async (each: RootsPlan, round: number) => reviewer(await this.#publish(each, call), round));
    const { status, roots } = await applyRoots(plan, { ...rounds, reviewers }, { ...run, allowUnknownCreates });
    call.standingOfRoots = Object.fromEntries(
      roots.flatMap(({ name, standing }) => (standing ? [[name, standing]] : [])),
    );
    const remaining = roots.filter((root) => root.status !== "applied").map(({ name }) => name);
    if (status !== "complete" && status !== "waiting" && remaining.length > 0)
      call.record([rootError("Some roots are not complete", `Apply again to complete ${remaining.join(", ")}.`)]);
    if (status !== "complete") call.checkSignal();
    call.check([]);
    if (status === "refused") call.fail("Plan not approved", "A reviewer declined the plan, so nothing was changed.");
    const complete = roots.filter((root) => root.status === "applied");
    const contents = new Map(plan.roots.map(({ name, content }) => [name, content]));
    const outputs = complete.map(async ({ name, state }) => {
      const content = contents.get(name);
      return [
        name,
        state && content ? await outputsAfter(content.plan, state, content.project) : state?.outputs,
      ] as const;
    });
    return { outputs: plainOutputs(await Promise.all(outputs)), waiting: remaining, warnings: call.warnings };
  }

  #call<T>(
    options: PlanAllSettings,
    keys: readonly string[],
    work: (call: Call, run: RootsRun) => Promise<T>,
  ): Promise<T> {
    const { onEvent, lockTimeoutMs = 0, rootParallelism = defaultRootParallelism } = this.#options;
    return Call.run({ directory: this.#set.directory, onEvent }, options, keys, (call) => {
      if (options.roots?.length === 0)
        call.fail("Invalid option", 'The option "roots" is empty. Leave it out to select every root.');
      call.check(singleRootOptions(options));
      const lookups = new Set<SourceLookup>();
      call.sources = combined(lookups);
      return work(call, {
        report(root, diagnostics, sources) {
          if (sources && diagnostics.length > 0) lookups.add(sources);
          call.record(diagnostics.map((each) => inRoot(root, each)));
        },
        onEvent: (root, event) => call.emit(Object.assign(fromEngineEvent(event), { root })),
        onTimings: (root, timings) => call.emit(Object.assign({ kind: "timings", timings } as const, { root })),
        onUnsavedState: (_, stateJson) => call.keepUnsaved(stateJson),
        signal: call.signal,
        lock: true,
        lockTimeoutMs,
        options: declaredOptions(options),
        onlyWarnsOfEnvironment: true,
        appliesIgnoreRules: true,
        rootParallelism,
      });
    });
  }
}

function inRoot(root: string | undefined, diagnostic: Diagnostic): Diagnostic {
  return root === undefined
    ? diagnostic
    : { ...withRootOfLostObject(diagnostic, root), detail: `In ${root}: ${diagnostic.detail}` };
}

/** Terragrunt units are read for one `command`, on which their hooks and arguments depend. */
async function openSet(
  call: Call,
  directory: string,
  options: OpenAllOptions,
  command: string,
  named: readonly string[] = [],
): Promise<RootSet> {
  const { dialect, log, variables = {}, variableFiles = [] } = options;
  const diags = new DiagnosticList();
  const files = variableFiles.map((file) => variableOptionOf(file, directory));
  const print = (_: unknown, text: string): void => log?.info?.(text);
  const opened = await openRootsWithStages({
    directory,
    named,
    dialect: typeof dialect === "object" ? nameOf(dialect) : dialect,
    env: projectEnvironment(options),
    variables: [...files, variablesOption(variables, diags)],
    selection: { patterns: [] },
    units: { command, args: [], print, initializes: options.init !== false, signal: call.signal },
    project: (chosen) => ({
      providers: providersOf(call, { providers: options.providers }, chosen),
      ...(log && { log }),
    }),
  });
  if (call.sources === undefined || hasErrors(opened.diagnostics)) call.sources = opened.value.sources;
  call.check(diags.items);
  return call.take(opened);
}

function plainOutputs(roots: readonly (readonly [string, Outputs | undefined])[]): RootsOutcome["outputs"] {
  return Object.fromEntries(roots.flatMap(([name, outputs]) => (outputs ? [[name, outputsOf({ outputs })]] : [])));
}

function combined(lookups: ReadonlySet<SourceLookup>): SourceLookup {
  const owner = (file: string) => [...lookups].find((lookup) => lookup.source(file) !== undefined);
  return {
    source: (file) => owner(file)?.source(file),
    hasSecret: (file, first, last) => owner(file)?.hasSecret?.(file, first, last) === true,
    blockContext: (file, byte) => owner(file)?.blockContext?.(file, byte),
  };
}
