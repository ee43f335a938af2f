import { readFileSync, statSync } from "node:fs";
import path from "node:path";
import { isVariablesFile } from "@landform/analysis";
import { once } from "@landform/diagnostics";
import type { Root } from "@landform/multi-root";
import { findBackendFiles, isMostlyForBackend, isOfStage, namedVariableFiles } from "@landform/repository";
import { isWithin } from "@landform/system";
import { openRepositoryForEdits } from "../../proof/repository-view.js";
import type { Session } from "../run/environment.js";
import { isUnreadable, namesOneState, namesSetBy } from "./file-contents.js";
import { stemOf } from "./file-names.js";
import { isExample, rootsOfFile } from "./file-owners.js";

/** A variable file that no roots file declares. */
export interface VariableFile {
  readonly file: string;
  /** The files that all declared environments of its root share. */
  readonly common: readonly string[];
  /** No environment gets such a file, so it ends as unused. */
  readonly isUnreadable?: boolean;
}

/** A script or a document may have "backend" in its name, and lines that look like arguments. */
const otherKindOfFile = /\.(?:sh|bash|ps1|py|md|mk|env|ya?ml|toml)$/;
const settingsFile = /\.(?:conf|config|hcl|tfvars)(?:\.json)?$/;
const stateArgument = /^\s*(?:key|bucket|prefix|storage_account_name|container_name)\s*=\s*"/m;

/** Finds the backend and variable files that fit a root, inside its directory or beside it. Paths are those in the copy. */
export class InputFiles {
  readonly top: string;
  readonly #session: Session;
  readonly #found = once(async () => {
    const repository = openRepositoryForEdits(this.top, this.#session.runner.env);
    const environments = await repository.environments();
    const roots = [...new Set(environments.map(({ directory }) => path.resolve(directory)))];
    const withSettings = await findBackendFiles(this.top, repository, hasStateArgument);
    const untied = (await repository.untiedVariableFiles()).map((file) => path.resolve(file));
    const unreadable = [...untied.filter(isUnreadable), ...this.#danglingVariableFiles()];
    return {
      environments,
      roots,
      untied,
      variableFiles: new Set(environments.flatMap((each) => each.variableFiles.map((file) => path.resolve(file.path)))),
      rootsOfSettings: new Map(
        withSettings
          .filter((file) => !otherKindOfFile.test(file))
          .map((file) => [file, rootsOfFile(file, roots, !namesOneState(file))]),
      ),
      rootsOfUnreadable: new Map(unreadable.map((file) => [file, rootsOfFile(file, roots, true)])),
    };
  });

  constructor(session: Session) {
    this.#session = session;
    this.top = session.copy.scratch.scratchPathOf(session.copy.top);
  }

  /** The caller must check that the root's backend takes their arguments. */
  async backendFiles({ options: { directory }, settings }: Root): Promise<readonly string[]> {
    const { rootsOfSettings, variableFiles } = await this.#found();
    return filesOf(directory, rootsOfSettings).filter(
      (file) =>
        isForBackend(file, directory, variableFiles) &&
        !isExample(file, directory) &&
        !isOfStage(directory, file, settings),
    );
  }

  /**
   * The files that fit a root, and those for its `workspaces` that have none with exactly their name. Such a file counts even
   * if it looks like an example, or is mostly for other roots, as long as it sets one of the root's `variables`.
   */
  async variableFilesOfWorkspaces(
    root: Root,
    workspaces: readonly string[],
    variables: ReadonlyMap<string, unknown>,
  ): Promise<readonly VariableFile[]> {
    const { environments, roots, untied, rootsOfSettings } = await this.#found();
    const { directory } = root.options;
    const fitting = await this.variableFiles(root);
    const withoutFile = workspaces.filter((name) => !fitting.some(({ file }) => stemOf(file) === name));
    const inferred = environments
      .filter(({ definedBy }) => definedBy === "variableFile")
      .flatMap((each) => namedVariableFiles(each).slice(-1));
    const further = [...new Set([...inferred, ...untied])]
      .filter((file) => withoutFile.includes(stemOf(file)) && rootsOfFile(file, roots, true).includes(directory))
      .filter((file) => namesSetBy(file).some((name) => variables.has(name)))
      .filter((file) => !(rootsOfSettings.has(file) && locatesState(file)));
    return [...fitting, ...further.map((file) => ({ file, common: [] }))];
  }

  async variableFiles(root: Root): Promise<readonly VariableFile[]> {
    const { environments, variableFiles, rootsOfSettings, rootsOfUnreadable } = await this.#found();
    const { directory } = root.options;
    const tied = environments
      .filter((each) => each.definedBy === "variableFile" && path.resolve(each.directory) === directory)
      .map(namedVariableFiles)
      .flatMap((files) => files.slice(-1).map((file) => ({ file, common: files.slice(0, -1) })));
    const unreadable = filesOf(directory, rootsOfUnreadable).map((file) => ({ file, common: [], isUnreadable: true }));
    const isBackendFile = (file: string): boolean =>
      rootsOfSettings.has(file) && isForBackend(file, directory, variableFiles);
    return [...tied, ...unreadable].filter(
      ({ file }) => !isBackendFile(file) && !isExample(file, directory) && !isOfStage(directory, file, root.settings),
    );
  }

  /** A link to a checkout of secrets, say, that is not there. Hidden folders such as `.terraform` have no inputs. */
  #danglingVariableFiles(): readonly string[] {
    const isHidden = (file: string): boolean => /(?:^|[\\/])\./.test(path.relative(this.top, file));
    return [...this.#session.copy.danglingLinks].filter((file) => isVariablesFile(file) && !isHidden(file));
  }
}

function filesOf(directory: string, rootsByFile: ReadonlyMap<string, readonly string[]>): readonly string[] {
  return [...rootsByFile].flatMap(([file, roots]) => (roots.includes(directory) ? file : []));
}

/** Whether a file that sets mostly backend arguments is a backend file. The folders above the root say nothing about that. */
function isForBackend(file: string, directory: string, variableFiles: ReadonlySet<string>): boolean {
  const saysBackend = /backend/i.test(path.relative(directory, file));
  if (!(isVariablesFile(file) && variableFiles.has(file)))
    return saysBackend || settingsFile.test(file) || hasStateArgument(file);
  if (!saysBackend || locatesState(file)) return saysBackend;
  // A variable file may set only a region and a profile, and a folder `backend` beside the root may be an application's.
  const setsOnlyArguments = namesSetBy(file).every((name) => isMostlyForBackend([name]));
  return setsOnlyArguments && (isWithin(file, directory) || /backend/i.test(path.basename(file)));
}

function locatesState(file: string): boolean {
  return hasStateArgument(file) || namesOneState(file);
}

/** Backend files have no standard extension, so any short file may be one if it says where a state is. */
function hasStateArgument(file: string): boolean {
  try {
    const found = statSync(file);
    return found.isFile() && found.size <= 4096 && stateArgument.test(readFileSync(file, "utf8"));
  } catch {
    return false;
  }
}
