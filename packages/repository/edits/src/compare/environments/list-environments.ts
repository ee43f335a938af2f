import path from "node:path";
import { type Root, stageOfWorkspace } from "@landform/multi-root";
import type { Project } from "@landform/project";
import { withSlashes } from "@landform/system";
import { locateState } from "../../proof/backend-facts.js";
import type { Environment, OpenedRoot, Session } from "../run/environment.js";
import { inspectState } from "../run/stored-state.js";
import type { BackendChoice } from "./backend-choices.js";
import { namesOfWorkspace } from "./file-names.js";
import type { InputFiles } from "./input-files.js";
import { usedWorkspaces, withNamedWorkspace } from "./list-workspaces.js";
import { withVariableFiles } from "./pair-variables.js";

export interface ListedEnvironments {
  readonly environments: readonly Environment[];
  /** The backend has refused to list its workspaces, so it may have further states. */
  readonly isIncomplete: boolean;
}

/** Lists the environments of one backend of a root: its own, and the workspaces that no root declares. */
export class EnvironmentLister {
  /** The stages that were found among the workspaces, and left out. */
  readonly stages = new Set<string>();
  readonly #session: Session;
  readonly #inputs: InputFiles;
  readonly #listedBackends = new Set<string>();
  readonly #listedStates = new Set<string>();

  constructor(session: Session, inputs: InputFiles) {
    this.#session = session;
    this.#inputs = inputs;
  }

  /** `choices` are all those of the root. */
  async list(
    opened: OpenedRoot,
    choice: BackendChoice,
    choices: readonly BackendChoice[],
  ): Promise<ListedEnvironments> {
    const { set, copy, hasManyRoots } = this.#session;
    const { root } = choice;
    const isEnvironment = root.settings.instance !== undefined;
    const listsWorkspaces = isEnvironment ? this.#session.listsWorkspaces : hasManyRoots;
    const project = await withNamedWorkspace(opened.project);
    const { workspace } = project;
    const variables = root.unit ? set.variables : (root.options.variables ?? []);
    const own = { name: nameOf(root.name, choice), workspace, variables };
    const backend = backendKey(root);
    if (!listsWorkspaces || this.#listedBackends.has(backend)) return { environments: [own], isIncomplete: false };
    this.#listedBackends.add(backend);

    const listed = await usedWorkspaces(project);
    const isDeclared = isEnvironment || root.settings.workspace !== undefined;
    const siblings = [...set.roots.values()].filter((each) => each.name !== root.name && backendKey(each) === backend);
    const taken = [workspace, ...siblings.map(({ options }) => options.workspace)];
    const others = (listed ?? []).filter((name) => !taken.includes(name) && !this.#leavesOutStage(name, root));
    const isOnlyDefault = others.length === 0 && workspace === "default";
    const isUnused = workspace === "default" && !isOnlyDefault && !listed?.includes(workspace);
    const undeclared = isDeclared || isUnused ? others : [workspace, ...others].sort();

    const workspaces = [...taken, ...others];
    const selectedNames = choices.flatMap(({ names, leftOut }) => (leftOut === "notSelected" ? [] : names));
    const allBackendNames = choices.flatMap(({ names }) => names);
    const pairing = {
      directory: opened.directory,
      top: this.#inputs.top,
      scratch: copy.scratch,
      files:
        root.unit || undeclared.length === 0
          ? []
          : await this.#inputs.variableFilesOfWorkspaces(root, workspaces, project.root.module.variables),
      backendNames: choice.names,
      allBackendNames,
      unselectedNames: allBackendNames.filter((name) => !selectedNames.includes(name)),
      workspaces,
    };
    const environments: Environment[] = isDeclared && !choice.isSpare ? [own] : [];
    for (const each of isDeclared && choice.isSpare ? [workspace, ...others] : undeclared) {
      if (!(await this.#isOwnState({ ...project, workspace: each }, choice, choices))) continue;
      const name = nameOf(
        isEnvironment ? root.name.replace(/@[^@]*$/, "") : root.name,
        choice,
        isOnlyDefault ? undefined : each,
      );
      // The variables of an environment may not fit any other workspace.
      environments.push(
        withVariableFiles({ name, workspace: each, variables: isEnvironment ? set.variables : variables }, pairing),
      );
    }
    if (isDeclared) await this.#isOwnState(project, choice, choices);
    return {
      environments,
      isIncomplete: listed === undefined && root.settings.workspace === undefined && !choice.isSpare,
    };
  }

  #leavesOutStage(workspace: string, { name, options, unit }: Root): boolean {
    const stage = unit ? undefined : stageOfWorkspace(workspace, options.directory);
    if (stage !== undefined) this.stages.add(`${name.replace(/@[^@]*$/, "")}@${stage}`);
    return stage !== undefined;
  }

  /** Several choices of a root can reach one state. It goes to the one that is named after its workspace, and to a spare only if no other has it. */
  async #isOwnState(project: Project, choice: BackendChoice, choices: readonly BackendChoice[]): Promise<boolean> {
    if (choices.length === 1) return true;
    const key = JSON.stringify([project.directory, (await locateState(project)).stateKey]);
    const isListed = this.#listedStates.has(key);
    this.#listedStates.add(key);
    if (choice.isSpare) {
      const state = await inspectState(project);
      return !isListed && (state.kind === "obstacle" || !state.isMissing);
    }
    const names = namesOfWorkspace(project.workspace);
    const namesake = choices.find((each) => each.place === choice.place && names.includes(each.names[0] ?? ""));
    return namesake === undefined || namesake === choice;
  }
}

/** Such as `app (prod.tfbackend, workspace eu)`. */
export function nameOf(rootName: string, { root, files }: BackendChoice, workspace?: string): string {
  const parts = [
    ...files.slice(-1).map((file) => withSlashes(path.relative(root.options.directory, file))),
    ...(workspace === undefined ? [] : [`workspace ${workspace}`]),
  ];
  return parts.length === 0 ? rootName : `${rootName} (${parts.join(", ")})`;
}

/** Equal for the environments of a root that differ only in their workspace. */
function backendKey({ unit, options, backendConfig }: Root): string {
  return JSON.stringify([path.resolve(unit?.directory ?? options.directory), backendConfig]);
}
