import { posix } from "node:path";
import type { Environment, UndeclaredRead } from "@landform/analysis";
import { plainEnvironment } from "@landform/analysis";
import { addToGroup, type Diagnostic, type SourceRange } from "@landform/diagnostics";
import { openRepository, type Repository, repositoryTop } from "@landform/repository";
import { homeDirectory, type ProcessEnvironment, withSlashes } from "@landform/system";
import { isBuffer } from "./document.js";
import type { EditorFiles } from "./editor-files.js";
import { Recent } from "./recent.js";

/** A place that gives a variable its value in an environment. */
export interface Assignment {
  readonly environment: Environment;
  readonly name: string;
  readonly nameRange: SourceRange;
}

/** All environments of a repository, arranged for the questions about one file or directory. */
interface Index {
  /** By the unit's directory, and by that of its template. */
  readonly units: Map<string, Environment[]>;
  /** By variable file. */
  readonly readers: Map<string, Environment[]>;
  /** By the file that has them. */
  readonly assignments: Map<string, Assignment[]>;
}

const mostRepositories = 32;

/** How the modules in the editor's folders are run. This keeps `@landform/repository` in step with the editor and the disk. */
export class Environments {
  readonly #files: EditorFiles;
  readonly #env: ProcessEnvironment;
  /** By their tops. */
  readonly #repositories = new Recent<Repository>(mostRepositories);
  readonly #indexes = new Map<Repository, Promise<Index>>();
  #tops: readonly string[] = [];
  #nextCheck = 0;

  constructor(files: EditorFiles, env: ProcessEnvironment) {
    this.#files = files;
    this.#env = env;
  }

  setFolders(folders: readonly string[]): void {
    this.#tops = [...new Set(folders.map((folder) => this.#topOf(folder)))];
  }

  /** The directories that are searched. One lies above its folder if that is only a part of a Git checkout. */
  get tops(): readonly string[] {
    return this.#tops;
  }

  /** Report that the editor has opened, changed or closed a file. */
  edited(path: string): void {
    if (isBuffer(path)) return;
    for (const repository of this.#repositories.values()) repository.edit(path, this.#files.open.get(path)?.bytes);
    this.#indexes.clear();
  }

  /** Returns whether a file has changed. Unless `isUrgent`, the checks take at most a tenth of the time. */
  checkDisk(isUrgent: boolean): boolean {
    const start = performance.now();
    if (!isUrgent && start < this.#nextCheck) return false;
    const changed = [...this.#repositories.values()].filter((repository) => repository.refresh());
    for (const repository of changed) this.#indexes.delete(repository);
    this.#nextCheck = start + 10 * (performance.now() - start);
    return changed.length > 0;
  }

  /** The environments in which a module runs, as their root module or through calls. There is at least one. */
  async of(directory: string): Promise<readonly Environment[]> {
    if (isBuffer(directory)) return [alone(directory)];
    const home = this.#repositoryOf(directory);
    const own = (await this.#besideUnit(directory)) ?? (await home.environmentsOf(directory));
    const isUsed = ({ definedBy, moduleDirectory }: Environment): boolean =>
      definedBy !== "default" || moduleDirectory !== directory;
    const others = this.tops.map((top) => this.#open(top)).filter((repository) => repository !== home);
    const fromOthers = (await Promise.all(others.map((each) => each.environmentsOf(directory))))
      .flat()
      .filter(({ directory: root, definedBy }) => root !== directory || definedBy === "unit");
    if (fromOthers.length > 0) return [...own.filter(isUsed), ...fromOthers];
    return own.length > 0 ? own : [alone(directory)];
  }

  /** The environments that have this module as their root module, or else a default one. This costs less than `of`. */
  async ownOf(directory: string): Promise<readonly Environment[]> {
    if (isBuffer(directory)) return [alone(directory)];
    const own =
      (await this.#besideUnit(directory)) ?? (await this.#repositoryOf(directory).ownEnvironmentsOf(directory));
    return own.length > 0 ? own : [alone(directory)];
  }

  /** The Terragrunt unit in a directory. For a template it is the first of its units. */
  async unitAt(directory: string): Promise<Environment | undefined> {
    return (await this.unitsAt(directory))[0];
  }

  /** The unit in a directory, or those that stack files make of it. */
  async unitsAt(directory: string): Promise<readonly Environment[]> {
    const file = `${directory}/terragrunt.hcl`;
    const hasFile = this.#files.open.has(file) || [file, `${file}.json`].some((each) => this.#files.diskStamp(each));
    const mayBeUnit = hasFile || directory.includes("/.terragrunt-stack/");
    return (mayBeUnit && (await this.#indexOf(directory))?.units.get(directory)) || [];
  }

  /** The errors of a Terragrunt file, in each place where it is used. */
  async checkTerragruntFile(file: string): Promise<readonly Diagnostic[]> {
    return isBuffer(file) ? [] : this.#repositoryOf(posix.dirname(file)).checkTerragruntFile(file);
  }

  /** The environments that read a variable file. */
  async readersOf(file: string): Promise<readonly Environment[]> {
    return (await this.#indexOf(posix.dirname(file)))?.readers.get(file) ?? [];
  }

  /** Whether units add the directory's files to another module, so that they are no whole module. */
  async isFragment(directory: string): Promise<boolean> {
    return !isBuffer(directory) && this.#repositoryOf(directory).isAddedToUnits(directory);
  }

  /** The reads of outputs that other roots do not declare, in a module and in the units that run it. */
  async undeclaredReadsIn(directory: string): Promise<readonly UndeclaredRead[]> {
    return isBuffer(directory) ? [] : this.#repositoryOf(directory).undeclaredReadsIn(directory);
  }

  /** Whether another module has this file through a symbolic link. Ask for the environments of its module first. */
  isShared(file: string): boolean {
    return !isBuffer(file) && this.#repositoryOf(posix.dirname(file)).isLinked(file);
  }

  /** The variable files in the editor's folders that no environment reads. */
  async untiedFiles(): Promise<readonly string[]> {
    return (await Promise.all(this.tops.map((top) => this.#open(top).untiedVariableFiles()))).flat();
  }

  /** The values that a file gives by name, in each environment that reads it. */
  async assignmentsIn(file: string): Promise<readonly Assignment[]> {
    return (await this.#indexOf(posix.dirname(file)))?.assignments.get(file) ?? [];
  }

  /** The files beside a `terragrunt.hcl` join the unit's source. Read alone, they get its inputs and lack its declarations. */
  async #besideUnit(directory: string): Promise<readonly Environment[] | undefined> {
    const unit = await this.unitAt(directory);
    if (unit === undefined || unit.moduleDirectory === directory) return undefined;
    return [{ ...unit, moduleDirectory: directory, extraFiles: [], mayHaveOtherFiles: true }];
  }

  #indexOf(directory: string): Promise<Index> | undefined {
    if (isBuffer(directory)) return undefined;
    const repository = this.#repositoryOf(directory);
    const index = this.#indexes.get(repository) ?? repository.environments().then(indexOf);
    this.#indexes.set(repository, index);
    return index;
  }

  #repositoryOf(directory: string): Repository {
    const top = this.tops.find((each) => `${directory}/`.startsWith(`${each}/`));
    return this.#open(top ?? this.#topOf(directory));
  }

  /** A home directory may be a checkout of its dotfiles, and is too large to search. */
  #topOf(directory: string): string {
    const top = withSlashes(repositoryTop(directory));
    return top === withSlashes(homeDirectory(this.#env) ?? "") ? directory : top;
  }

  #open(top: string): Repository {
    return this.#repositories.use(top, () => {
      const repository = openRepository({ directory: top, env: this.#env });
      for (const [path, { bytes }] of this.#files.open) if (!isBuffer(path)) repository.edit(path, bytes);
      return repository;
    });
  }
}

function indexOf(environments: readonly Environment[]): Index {
  const index: Index = { units: new Map(), readers: new Map(), assignments: new Map() };
  for (const environment of environments) {
    const { definedBy, directory, template = directory } = environment;
    if (definedBy === "unit")
      for (const each of new Set([directory, template])) addToGroup(index.units, each, environment);
    for (const { path } of environment.variableFiles) addToGroup(index.readers, path, environment);
    for (const [name, given] of environment.values)
      for (const { nameRange } of given)
        if (nameRange) addToGroup(index.assignments, nameRange.filename, { environment, name, nameRange });
  }
  return index;
}

/** For a module that is not on disk, such as a new buffer. */
function alone(directory: string): Environment {
  return plainEnvironment(".", directory);
}
