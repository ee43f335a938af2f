import path from "node:path";
import { hasErrors } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import { decodePlan } from "@landform/plan";
import { chooseDialect, type Project, type ProjectOptions, SchemaCatalog, schemaLookup } from "@landform/project";
import { withSlashes } from "@landform/system";
import { comparePlanners, notChecked, type Outcome, withRealPaths } from "../compare-planners.js";
import { type CompareOptions, type Comparison, type Obstacle, obstacle } from "../comparison.js";
import { entriesOfPlan } from "../plans/entries-of-plan.js";
import { tooLarge } from "../plans/read-document.js";
import type { CheckoutCopy } from "../run/checkout-copy.js";
import { failureOf } from "../run/environment.js";
import type { OtherPlan } from "../run/other-tool.js";
import { planWithLandform } from "../run/own-plan.js";
import type { Planners } from "../run/start-planners.js";
import { inspectState, versionOf } from "../run/stored-state.js";
import { filesToCommit, summarize } from "../summarize.js";
import { withCheckoutPaths } from "./checkout-paths.js";
import { locatePlan } from "./locate-plan.js";
import { openPlannedRoot } from "./open-planned.js";
import { changedFile } from "./planned-code.js";
import { firstNewerThan, recordingReads } from "./read-files.js";
import { optionsOfPlan, readSavedPlan, type SavedPlan } from "./read-saved-plan.js";

export interface SavedPlanOptions extends Pick<CompareOptions, "request" | "runner" | "signal"> {
  /** The working directory, and how a command would open the root there. */
  readonly project: ProjectOptions & { readonly directory: string };
  /** The directory in which the command was typed, which is `path.cwd`. */
  readonly originalDirectory: string;
  /** The working directory as the shell has entered it, which may be through a symbolic link. */
  readonly enteredDirectory: string;
}

/** Compare a plan that the other tool has saved with one that landform makes from the same inputs. Undefined if interrupted. */
export async function compareSavedPlan(
  copy: CheckoutCopy,
  savedPlan: string,
  options: SavedPlanOptions,
): Promise<Comparison | undefined> {
  const here = options.project.directory;
  const { file, directories } = await locatePlan(savedPlan, here, options.enteredDirectory, options.runner);
  const saved = await readSavedPlan(file, { ...options.project, directory: directories[0] });
  if (saved.kind === "obstacle")
    return { ...summarize([{ name: ".", root: ".", workspace: "", savedPlan, ...notChecked(saved) }]), files: [] };

  const directory = directories.find((each) => changedFile(saved, each) === undefined);
  const outcome = directory
    ? await compareIn(directory, saved, copy, options)
    : notChecked(
        obstacle(`${changedFile(saved, directories[0])} has changed since the plan, or is missing`, planAgain),
      );
  if (options.signal.aborted) return undefined;
  // A unit is named after its own directory, and not after its working copy.
  const home = directory === undefined || directory === directories[0] ? here : directory;
  const name = withSlashes(path.relative(here, home)) || ".";
  const { workspace } = saved.plan.backend;
  const dialects = new Map(outcome.dialect ? [[path.relative(copy.top, home), outcome.dialect]] : []);
  return {
    ...summarize([{ name, root: name, workspace, savedPlan, ...withRealPaths(outcome, copy) }]),
    files: filesToCommit(dialects, undefined),
  };
}

const planAgain = "Plan again, and compare in the same directory before the apply.";

async function compareIn(
  directory: string,
  saved: SavedPlan,
  copy: CheckoutCopy,
  options: SavedPlanOptions,
): Promise<Outcome> {
  const { runner, request, signal } = options;
  const dialect = runner.askedDialect || runner.env.LANDFORM_DIALECT ? options.project.dialect : saved.release;
  const opened = await openPlannedRoot(saved, directory, { ...options.project, dialect }, copy);
  if (opened.kind === "obstacle") return notChecked(opened);
  const { project, round, secrets } = opened;
  const state = await inspectState(project);
  if (state.kind === "obstacle") return notChecked(state, secrets);
  if (state.version !== versionOf(saved.priorState)) {
    const changed = obstacle("Its state has changed since the plan", planAgain);
    return { ...notChecked(changed), state: state.name, stateChanged: true };
  }
  const { dialect: usual } = await chooseDialect({
    asked: runner.askedDialect,
    program: runner.program,
    directory,
    env: runner.env,
    workspace: project.workspace,
    state: { backendConfig: [], variables: options.project.variables ?? [] },
  });
  const isHere = directory === options.project.directory;
  const entered = isHere ? options.enteredDirectory : directory;
  const originalDirectory = isHere ? options.originalDirectory : entered;
  const planTime = saved.plan.timestamp;
  const readFiles = new Set<string>();
  const prepare = async (each: Project) => ({
    project: recordingReads(withCheckoutPaths(each, copy, entered, saved), readFiles),
    originalDirectory,
    planTime,
  });
  const own = { project: async () => round, options: { ...request, ...optionsOfPlan(saved) }, prepare };
  const planners: Planners = {
    kind: "planners",
    releases: { tool: nameOf(saved.release), dialect: nameOf(dialect), usualDialect: nameOf(usual) },
    order: "saved",
    theirs: () => decodeChanges(saved, project),
    ours: () => planWithLandform(own, { signal, copy }),
  };
  const outcome = await comparePlanners(planners, { project, state, secrets }, signal);
  if (outcome.verdict !== "different") return outcome;
  const realFiles = [...readFiles].map((each) => copy.scratch.realPathOf(path.resolve(project.directory, each)));
  const edited = firstNewerThan(saved.file, realFiles);
  if (edited === undefined) return outcome;
  const reason = `The plans differ, but ${withSlashes(path.relative(directory, edited))} is newer than the saved plan`;
  return { ...outcome, ...notChecked(obstacle(reason, planAgain), secrets), differences: outcome.differences };
}

async function decodeChanges(
  { plan, priorState, previousRunState }: SavedPlan,
  project: Project,
): Promise<OtherPlan | Obstacle> {
  const changed = [...plan.changes, ...plan.drift, ...plan.deferred.map(({ change }) => change), ...plan.invocations];
  const schemas = await SchemaCatalog.load(
    project,
    changed.map(({ provider }) => provider.provider),
  );
  const states = { priorState: priorState.state, previousRunState: previousRunState.state };
  const { value, diagnostics } = decodePlan(plan, states, schemaLookup(schemas));
  if (hasErrors(diagnostics))
    return failureOf("The plan cannot be read", [...schemas.problems, ...diagnostics], planAgain);
  const entries = await entriesOfPlan(value, project);
  return entries ? { kind: "plan", entries, seconds: 0 } : tooLarge;
}

function nameOf({ name, version }: Dialect): string {
  return `${name}-${version}`;
}
