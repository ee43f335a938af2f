import { existsSync, rmSync } from "node:fs";
import path from "node:path";
import { type Dialect, dialectNamed, hasFeature } from "@landform/dialect";
import { componentAddress } from "@landform/engine";
import { dataDirectoryOf } from "@landform/installer";
import { optionsWithOwnAddresses } from "@landform/multi-root/scratch";
import { chooseDialect, type Project, withBackend } from "@landform/project";
import type { WatchRound } from "@landform/project/watch";
import { mergeEnvironments } from "@landform/system";
import { type ComparedEnvironment, type Obstacle, obstacle } from "../comparison.js";
import { borrowedSyntaxObstacle, withFeatureHint } from "./borrowed-syntax.js";
import { type Environment, inWorkspace, type OpenedRoot, type Session } from "./environment.js";
import { trustInCopy } from "./find-tools.js";
import { initWithTool, type OtherPlan, planWithTool, type ToolRun, terragruntEnvironment } from "./other-tool.js";
import { type OwnPlan, planWithLandform } from "./own-plan.js";
import { readsOtherStates } from "./reads-other-states.js";
import type { StoredState } from "./stored-state.js";
import { variableArguments } from "./variables.js";

/** Both tools, ready to plan one environment as often as needed. */
export interface Planners {
  readonly kind: "planners";
  readonly releases: Pick<ComparedEnvironment, "tool" | "dialect" | "usualDialect">;
  /**
   * - `theirsFirst`: the tools take turns in a unit, whose files each generates.
   * - `oursFirst`: the other tool could create a missing state by reading it. landform's plan then fails, and stops it.
   * - `saved`: the other tool has planned already.
   */
  readonly order: "together" | "theirsFirst" | "oursFirst" | "saved";
  readonly theirs: () => Promise<OtherPlan | Obstacle>;
  readonly ours: () => Promise<OwnPlan | Obstacle>;
}

/** Find the other tool and run its `init`. landform plans with what that has installed, and follows the same release. */
export async function startPlanners(
  opened: OpenedRoot,
  environment: Environment,
  state: StoredState,
  session: Session,
): Promise<Planners | Obstacle> {
  const { root, project, directory } = opened;
  const { tools, cache, copy, signal, runner, hasManyRoots } = session;
  const usual = await usualDialect(opened, environment, session);
  const realDirectory = copy.scratch.realPathOf(directory);
  const engine = await tools.engine(usual, realDirectory, root.unit && runner.env.TG_TF_PATH);
  if (engine.kind === "obstacle") return engine;
  const tool = root.unit ? await tools.terragrunt(realDirectory) : engine;
  if (tool.kind === "obstacle") return tool;
  const release = dialectNamed(engine.release);
  if (release === undefined)
    return obstacle(`landform has no dialect for ${engine.release}`, "Name a later release with -with=PATH.");
  const unreadable = borrowedSyntaxObstacle(project, release);
  if (unreadable !== undefined) return unreadable;
  const dialect = runner.askedDialect || runner.env.LANDFORM_DIALECT ? usual : release;

  const request = hasManyRoots ? optionsWithOwnAddresses(root, session.request, []) : session.request;
  const { targets = [], excludes = [], replace = [] } = request;
  const component = [...targets, ...excludes, ...replace].find((text) => componentAddress(text, project.root));
  if (component !== undefined)
    return obstacle(`${engine.release} cannot select ${component}`, "Name the resources and modules of the component.");
  const variables = environment.variables.filter(
    (each) => each.kind === "file" || !hasManyRoots || project.root.module.variables.has(each.name),
  );
  const run: ToolRun = {
    file: tool.file,
    directory,
    env: mergeEnvironments(inWorkspace(opened.env, environment.workspace, project), {
      ...cache.environmentFor(directory),
      ...trustInCopy([tool, engine], opened.env, copy),
      ...(root.unit && terragruntEnvironment(engine.file, tool.release)),
    }),
    signal,
    request,
    planFile: path.join(copy.temporary, "other.tfplan"),
    variables: await variableArguments([...variables, ...opened.inputs], copy.temporary),
    hasEarlyVariables: hasFeature(release, "moduleSourceVariables"),
  };
  await opened.prepare("init");
  if (!state.isLocal) removeLocalStates([directory, project.directory]);
  await cache.completeLocks(directory, release.name);
  const backendArguments = (root.unit ? [] : (root.backendConfig ?? [])).map((each) => `-backend-config=${each}`);
  const initialized = await initWithTool(run, [...session.initArguments, ...backendArguments]);
  if (initialized.kind === "obstacle") return withFeatureHint(initialized, usual, release);
  await cache.learnFrom(project.directory);

  // Before 1.0, Terragrunt runs a unit without a source in the unit's own directory.
  const isInUnit = !/^terragrunt-[1-9]/.test(tool.release) && existsSync(dataDirectoryOf(directory, opened.env).path);
  const show = opened.hasShowArguments
    ? { file: engine.file, directory: isInUnit ? directory : project.directory }
    : undefined;
  const round = async () => withOwnBackend(await opened.round(environment, dialect), project);
  return {
    kind: "planners",
    releases: {
      tool: engine.release,
      dialect: `${dialect.name}-${dialect.version}`,
      usualDialect: `${usual.name}-${usual.version}`,
    },
    order: (await readsOtherStates(opened)) ? "oursFirst" : root.unit ? "theirsFirst" : "together",
    theirs: () => opened.prepare("plan").then(() => planWithTool({ ...run, show })),
    ours: () => planWithLandform({ project: round, options: request }, session),
  };
}

/** The dialect that landform chooses by itself. Each workspace has its own state, which says what tool has written it. */
async function usualDialect(
  { root, project }: OpenedRoot,
  { workspace, variables }: Environment,
  { runner }: Session,
): Promise<Dialect> {
  if (workspace === project.workspace) return project.dialect;
  const { directory, env } = project;
  const state = { backendConfig: root.backendConfig ?? [], variables };
  const { askedDialect: asked, program } = runner;
  return (await chooseDialect({ asked, program, tool: root.unit?.described?.tool, directory, env, workspace, state }))
    .dialect;
}

/** `init` would offer to upload a forgotten local state to the backend. */
function removeLocalStates(directories: readonly string[]): void {
  for (const directory of directories)
    for (const name of ["terraform.tfstate", "terraform.tfstate.d"])
      rmSync(path.join(directory, name), { recursive: true, force: true });
}

/** Plan with the state that landform has found by itself, and not with the one that the other tool has recorded. */
function withOwnBackend(round: WatchRound, { backendAccess: { override } }: Project): WatchRound {
  const { complete = (project: Project) => project } = round;
  return override ? { ...round, complete: (project) => complete(withBackend(project, override)) } : round;
}
