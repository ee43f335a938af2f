// Which of a directory's environments a run is, and which others there are although no file describes them.

import path from "node:path";
import { type Environment, isVariablesFile, readSourceFiles, variablesIn } from "@landform/analysis";
import { isAutoVariablesFile } from "@landform/config";
import type { WithDiagnostics } from "@landform/diagnostics";
import { openBackend, type Project, StateSession } from "@landform/project";
import type { Repository } from "@landform/repository";
import { directoryOf, namedFiles, type Planned } from "../planned.js";
import { realPath } from "../trace/own-code.js";

/** An environment that the command does not plan. */
export interface OtherRun {
  readonly name: string;
  /** That of the repository's environment which it is, or which it varies. */
  readonly base: string;
  readonly workspace: string | undefined;
  /** Its variable files besides the automatic ones, if they are not those of `base`. */
  readonly files?: readonly string[];
  /** The variables that it may be given in a way that no file shows. */
  readonly unknown?: readonly string[];
}

export interface Siblings {
  /** The names of the repository's environments that the run and `others` stand for. */
  readonly covered: readonly string[];
  readonly others: readonly OtherRun[];
}

/** `workspaces` are the other ones of the run's backend. */
export async function siblingsOf(
  planned: Planned,
  workspaces: readonly string[],
  repository: Repository,
): Promise<Siblings> {
  const directory = directoryOf(planned);
  const all = await repository.environments();
  const here = all.filter((each) => path.resolve(each.directory) === directory);
  const described = here.filter((each) => each.origin === "unit" || (each.origin === "rootsFile" && isExplicit(each)));
  const base = here[0]?.name ?? "";
  if (described.length === 0) {
    // A file that the run reads through a link is no environment of its own.
    const automatic = here.flatMap((each) =>
      each.variableFiles.map((file) => path.resolve(file.path)).filter((file) => !ownFiles(each).includes(file)),
    );
    const read = [...automatic, ...namedFiles(planned)].map(realPath);
    const tied = here.filter(({ origin }) => origin === "variableFile").flatMap(ownFiles);
    const files = tied.filter((file) => !read.includes(file));
    return {
      covered: here.map(({ name }) => name),
      others: await inferred(planned, base, files, workspaces, repository),
    };
  }
  const matching = described.filter((each) => isRunOf(planned, each));
  const [self] = matching.length === 1 ? matching : [];
  const unnamed = workspaces.filter((name) => !described.some(({ workspace }) => workspace === name));
  return {
    covered: self ? [self.name] : [],
    others: unnamed.map((workspace) => ({ name: workspaceName(workspace), base: self?.name ?? base, workspace })),
  };
}

function isExplicit(environment: Environment): boolean {
  return environment.root?.name.includes("@") === true || ownFiles(environment).length > 0;
}

/** The variable files that are not read automatically. */
export function ownFiles({ variableFiles, moduleDirectory }: Environment): readonly string[] {
  const isAutomatic = (file: string): boolean => {
    const name = path.basename(file);
    const hasAutomaticName =
      isVariablesFile(name) && (name.startsWith("terraform.tfvars") || isAutoVariablesFile(name));
    return hasAutomaticName && path.dirname(file) === path.resolve(moduleDirectory);
  };
  return variableFiles.map((file) => path.resolve(file.path)).filter((file) => !isAutomatic(file));
}

/** Without `-all`, a run is the instance that has its variable files and its workspace. */
function isRunOf(planned: Planned, environment: Environment): boolean {
  const { instance, workspace } = planned.project;
  if (environment.origin === "unit") return true;
  if (instance !== undefined) return environment.name.endsWith(`@${instance}`);
  const hasSameFiles = ownFiles(environment).every((file) => namedFiles(planned).includes(file));
  return hasSameFiles && (environment.workspace ?? workspace) === workspace;
}

function workspaceName(workspace: string): string {
  return `workspace ${workspace}`;
}

/**
 * Each other variable file of the root is an environment, and so is each other workspace. A file belongs to the workspace
 * that its path names. It takes the place of the run's last file if that is the only one, or sets one of its variables.
 */
async function inferred(
  planned: Planned,
  base: string,
  tied: readonly string[],
  workspaces: readonly string[],
  repository: Repository,
): Promise<readonly OtherRun[]> {
  const { directory, workspace: current } = planned.project;
  const own = namedFiles(planned);
  const [files, last] = [tied.filter((file) => !own.includes(file)), own.at(-1)];
  const parsed = await readSourceFiles([...files, ...own], repository.files);
  const namesIn = (file: string | undefined): readonly string[] =>
    parsed.flatMap((each) => (each.path === file ? [...variablesIn(each).keys()] : []));
  const isNamedAfter = (file: string, workspace: string): boolean =>
    path
      .relative(directory, file)
      .split(/[\\/.]/)
      .includes(workspace);
  const common = { base, unknown: givenWithoutFile(planned) };
  const byFile = files.map((file): OtherRun => {
    const replacesLast = own.length === 1 || namesIn(file).some((name) => namesIn(last).includes(name));
    const workspace = workspaces.length === 0 ? current : workspaces.find((each) => isNamedAfter(file, each));
    const name = path.relative(directory, file).replaceAll(path.sep, "/");
    return { ...common, name, workspace, files: [...(replacesLast ? own.slice(0, -1) : own), file] };
  });
  const isLastOwn = last !== undefined && (files.length > 0 || isNamedAfter(last, current));
  const byWorkspace = workspaces
    .filter((workspace) => !byFile.some((run) => run.workspace === workspace))
    .map((workspace) => ({
      ...common,
      name: workspaceName(workspace),
      workspace,
      files: isLastOwn ? own.slice(0, -1) : own,
    }));
  return [...byFile, ...byWorkspace];
}

function givenWithoutFile({ plan, variables }: Planned): readonly string[] {
  const inMemory = variables.flatMap((each) => (each.kind === "file" && each.content ? each.path : []));
  return [...(plan.variableSources ?? [])].flatMap(([name, source]) =>
    source.kind === "file" && !inMemory.includes(source.filename) ? [] : name,
  );
}

/** Every backend lists `default`, so that one counts only if its state has objects. */
export async function otherWorkspaces(project: Project): Promise<WithDiagnostics<readonly string[]>> {
  const { value: backend, diagnostics } = await openBackend(project);
  if (backend?.hasWorkspaces !== true) return { value: [], diagnostics };
  const listed = await backend.workspaces();
  const others = listed.value.filter((name) => name !== project.workspace);
  if (!others.includes("default")) return { ...listed, value: others };
  const { value: session } = await StateSession.open({ ...project, workspace: "default" }, {});
  const isUsed = session === undefined || session.manager.state.resources.size > 0;
  await session?.close();
  return { ...listed, value: others.filter((name) => isUsed || name !== "default") };
}
