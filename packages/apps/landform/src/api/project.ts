import { parseAbsResourceInstance } from "@landform/addrs";
import type { Diagnostic } from "@landform/diagnostics";
import type { Adoption } from "@landform/edits/adopt";
import type { AvailableUpgrade } from "@landform/edits/releases";
import type { Upgrade } from "@landform/edits/upgrade";
import { importTargetProblem, type PlainObject, runImport, validateProject } from "@landform/project";
import { type AdoptSettings, adopt, adoptKeys } from "./adopt.js";
import { type DriftOutcome, type DriftSettings, driftKeys, projectDrift } from "./drift.js";
import {
  type ApplySettings,
  applyKeys,
  type CallOptions,
  callKeys,
  type EvaluateOptions,
  evaluateKeys,
  type PlanSettings,
  planKeys,
} from "./options.js";
import { contentOf, LandformPlan } from "./plan.js";
import {
  type ApplyOutcome,
  applyEarlierPlan,
  createPlan,
  loadPlan,
  planAndApply,
  runOptions,
  withProject,
} from "./plan-and-apply.js";
import type { QueryOutcome, QuerySettings } from "./query.js";
import { checkMayWrite } from "./read-only.js";
import type { TestRunOutcome, TestSettings } from "./run-tests.js";
import type { Runner } from "./runner.js";
import { ProjectState, parsed, readState } from "./state.js";
import { storedOutputs } from "./stored-values.js";
import { type UpgradeSettings, upgradeProject } from "./upgrade.js";
import { ProjectWorkspaces } from "./workspaces.js";

/** A plan, the path of a saved plan relative to the working directory, or the content of a saved plan. */
export type PlanSource = LandformPlan | string | Uint8Array;

/** The options of `project.destroy` and `project.refresh`. */
export type TargetedSettings = ApplySettings & Pick<PlanSettings, "targets" | "excludes">;

/**
 * An open project. Each operation reads the configuration as it is then, and holds the state lock only while it runs.
 * Operations that lock run in the order of their calls. Every failure is a `LandformError`.
 */
export class LandformProject {
  /** An absolute path. */
  readonly directory: string;
  readonly state: ProjectState;
  readonly workspaces: ProjectWorkspaces;
  readonly #runner: Runner;

  /** Use `open`. */
  constructor(runner: Runner) {
    this.#runner = runner;
    this.directory = runner.settings.project.directory;
    this.state = new ProjectState(runner);
    this.workspaces = new ProjectWorkspaces(runner);
  }

  /** Check the configuration without reading the state or remote objects. Throws for errors, and returns the warnings. */
  validate(options: CallOptions = {}): Promise<readonly Diagnostic[]> {
    return this.#runner.queue(options, callKeys, async (call) => {
      const project = await this.#runner.load(call, this.#runner.variables(call, {}));
      call.check((await validateProject(project, runOptions(call, project, options))).diagnostics);
      return call.warnings;
    });
  }

  /** Plan the changes that would make the infrastructure match the configuration. Changes nothing. */
  plan(options: PlanSettings = {}): Promise<LandformPlan> {
    return this.#runner.queueChange(options, [...evaluateKeys, ...planKeys, "policies"], (call) =>
      createPlan(this.#runner, call, options),
    );
  }

  /** Find what was changed outside and would be undone, and the edits of the code that keep it. Takes no lock. */
  drift(options: DriftSettings = {}): Promise<DriftOutcome> {
    return this.#runner.queueChange(options, [...evaluateKeys, ...driftKeys, "policies"], (call) =>
      projectDrift(this.#runner, call, options),
    );
  }

  /** Read a plan that the library or the command line has saved for this project. */
  loadPlan(source: string | Uint8Array, options: CallOptions = {}): Promise<LandformPlan> {
    return this.#runner.call(options, callKeys, async (call) => {
      const content = await loadPlan(this.#runner, call, source, {});
      return new LandformPlan(content, call.warnings);
    });
  }

  /** Plan, review and apply under one lock. With `rounds`, repeat that until nothing is deferred. */
  apply(options?: PlanSettings & ApplySettings): Promise<ApplyOutcome>;
  /** Review a plan and apply exactly that. It is refused if the state has changed since it was made. */
  apply(plan: PlanSource, options?: ApplySettings): Promise<ApplyOutcome>;
  apply(
    ...args: [(PlanSource | (PlanSettings & ApplySettings) | undefined)?, (ApplySettings | undefined)?]
  ): Promise<ApplyOutcome> {
    const [first, options = {}] = args;
    // An argument that is undefined by mistake must not apply a plan that nobody has seen.
    if (args.length === 0 || (args.length === 1 && isSettings(first))) {
      const settings = isSettings(first) ? first : {};
      return this.#planAndApply(settings, planKeys, settings.mode);
    }
    return this.#runner.queueChange(options, applyKeys, async (call) => {
      checkMayWrite(call, this.#runner.settings.project.env, "apply a plan");
      const isSaved = typeof first === "string" || first instanceof Uint8Array;
      const content = isSaved ? await loadPlan(this.#runner, call, first, options) : first && contentOf(first);
      if (!content) return call.fail("Invalid plan", "Pass a plan, or the path or the bytes of a saved plan.");
      return applyEarlierPlan(this.#runner, call, content, options);
    });
  }

  /** Plan to destroy every managed object, then review and apply that plan. */
  destroy(options: TargetedSettings & Pick<PlanSettings, "rounds"> = {}): Promise<ApplyOutcome> {
    return this.#planAndApply(options, ["targets", "excludes", "rounds"], "destroy");
  }

  /** Update the state and the outputs from the remote objects, through a refresh-only plan. */
  refresh(options: TargetedSettings = {}): Promise<ApplyOutcome> {
    return this.#planAndApply(options, ["targets", "excludes"], "refresh-only");
  }

  #planAndApply(options: PlanSettings & ApplySettings, keys: readonly string[], mode: PlanSettings["mode"]) {
    return this.#runner.queueChange(options, [...applyKeys, ...keys], (call) => {
      checkMayWrite(call, this.#runner.settings.project.env, "apply a plan");
      return planAndApply(this.#runner, call, { ...options, mode });
    });
  }

  /** Add the existing object with the ID `id` to the state. The configuration must declare the resource at `address`. */
  import(address: string, id: string, options: EvaluateOptions = {}): Promise<void> {
    return this.#runner.queueChange(options, evaluateKeys, async (call) => {
      const target = parsed(call, parseAbsResourceInstance, address);
      call.checkString("The ID of the object to import", id);
      await withProject(this.#runner, call, options, ({ project, variables }, isReady) =>
        this.#runner.withState(call, project, "import", async (session) => {
          if (!isReady(session.manager.state)) return undefined;
          const problem = importTargetProblem(project.root, target);
          if (problem !== undefined) call.check([problem.diagnostic]);
          const imported = await runImport(project, session, target, id, {
            secrets: call.secrets,
            ...runOptions(call, project, options),
            variables,
          });
          call.check(imported.diagnostics);
          return imported;
        }),
      );
    });
  }

  /**
   * Find the objects of some resource types that no state of the repository manages, as `landform adopt` does. Each of `types`
   * is a type, a pattern or `TYPE=ID`. With `write`, their code is written to new files. No object and no state is changed.
   */
  adopt(types: readonly string[], options: AdoptSettings = {}): Promise<Adoption> {
    const keys = [...callKeys, "variables", "variableFiles", "parallelism", ...adoptKeys];
    return this.#runner.queueChange(options, keys, (call) => adopt(this.#runner, call, types, options));
  }

  /** Search for existing objects as the `list` blocks of the project's query files say. Changes nothing, and takes no lock. */
  query(options: QuerySettings = {}): Promise<QueryOutcome> {
    const keys = [...evaluateKeys, "generateConfig"];
    return this.#runner.queue(options, keys, async (call) => {
      const { query } = await import("./query.js");
      return query(this.#runner, call, options);
    });
  }

  /**
   * Try newer releases of modules and providers, as `landform upgrade NAME...` does. Each name is that of a module call or a
   * provider, with `=VERSION` unless the newest release is meant. The state is only read.
   */
  upgrade(names: readonly string[], options: UpgradeSettings = {}): Promise<Upgrade> {
    const keys = [...evaluateKeys.filter((key) => key !== "limits"), "write", "since"];
    return this.#runner.queueChange(options, keys, (call) => upgradeProject(this.#runner, call, names, options));
  }

  /** The root module's outputs in the stored state. */
  outputs(options: CallOptions = {}): Promise<PlainObject> {
    return readState(this.#runner, options, ({ manager }, project) => storedOutputs(manager.state, project));
  }

  /** The modules and providers that have newer releases, as `landform upgrade` lists them. It needs no initialization. */
  listUpgrades(options: CallOptions = {}): Promise<readonly AvailableUpgrade[]> {
    return this.#runner.call(options, callKeys, async (call) => {
      const [{ listUpgrades }, { standaloneRoot }] = await Promise.all([
        import("@landform/edits/releases"),
        import("@landform/multi-root"),
      ]);
      const root = standaloneRoot(this.#runner.projectOptions(this.#runner.variables(call, {})));
      const { upgrades } = await listUpgrades([root], {
        directory: this.directory,
        signal: call.signal,
        report(_, diagnostics, sources) {
          call.sources = sources ?? call.sources;
          call.record(diagnostics);
        },
      });
      call.checkSignal();
      return upgrades;
    });
  }

  /** Install the modules, and record the remote ones in `.landform.lock.hcl`, as `landform modules lock` does. */
  lockModules(options: CallOptions = {}): Promise<void> {
    return this.#runner.queue(options, callKeys, async (call) => {
      if (this.#runner.settings.memory)
        call.fail(
          "Project has no directory",
          "A module lock file needs a configuration on disk. Open one with directory.",
        );
      const { lockRootModules, standaloneRoot } = await import("@landform/multi-root");
      const root = standaloneRoot(this.#runner.projectOptions(this.#runner.variables(call, {})));
      const { diagnostics, sources } = await lockRootModules(root, { signal: call.signal });
      call.sources = sources;
      call.checkSignal();
      call.check(diagnostics);
    });
  }

  /** Run the project's `.tftest.hcl` files with their mocks and overrides. Throws if a run fails. */
  test(options: TestSettings = {}): Promise<readonly TestRunOutcome[]> {
    const keys = [...evaluateKeys, "filter", "testDirectory"];
    return this.#runner.queue(options, keys, async (call) => {
      const { runTests } = await import("./run-tests.js");
      return runTests(this.#runner, call, options);
    });
  }

  /** Wait for the operations that have been called, and refuse further ones. */
  close(): Promise<void> {
    return this.#runner.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

function isSettings(value: PlanSource | PlanSettings | undefined): value is PlanSettings & ApplySettings {
  return typeof value === "object" && value !== null && !(value instanceof Uint8Array || value instanceof LandformPlan);
}
