import path from "node:path";
import {
  type Environment,
  environmentInputs,
  fileInputs,
  isConfigurationFile,
  isVariablesFile,
  ModuleValues,
  readSourceFiles,
} from "@landform/analysis";
import { dynamicUnknown, isWhollyKnown, type Value } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import { analyzeDirectory, functionAccess } from "@landform/project";
import { UnsavedContents, unsavedFileAccess } from "@landform/project/watch";
import { type EnvironmentVariant, namedVariableFiles, openRepository, type Repository } from "@landform/repository";
import { findFileUsers, findOutputUsers } from "@landform/repository/picture";
import { isAtOrBelow, readRootsFile } from "@landform/repository/roots";
import type { ProcessEnvironment } from "@landform/system";
import type { Draft } from "../files/draft.js";
import { canonicalValueText, digest, hashProviderInputs } from "./fingerprint.js";
import { staticEvaluationContext } from "./surroundings.js";

export interface EnvironmentOptions {
  /** The environment variables of the command, without a unit's inputs. */
  readonly env: ProcessEnvironment;
  /** The top directory of the roots, for a command that runs on many roots. */
  readonly directory?: string;
  /** The variable files that are given for all roots, as absolute paths. */
  readonly sharedFiles?: readonly string[];
}

/** A view of the repository in which the edited files of one draft replace those on disk. */
export class RepositoryView {
  readonly repository: Repository;
  readonly #top: string;
  readonly #options: EnvironmentOptions;
  #files: Draft["files"] = new Map();
  readonly #digests = new Map<string, string>();

  constructor(top: string, options: EnvironmentOptions) {
    this.repository = openRepository({ directory: top, env: options.env, evaluator: "full", searchesHidden: true });
    this.#top = top;
    this.#options = options;
  }

  show({ files }: Pick<Draft, "files">): void {
    if (files === this.#files) return;
    for (const file of new Set([...this.#files.keys(), ...files.keys()]))
      if (files.get(file) !== this.#files.get(file)) this.repository.edit(file, files.get(file));
    this.#files = files;
    this.#digests.clear();
  }

  async readersOf(files: readonly string[]): Promise<readonly Environment[]> {
    const { repository } = this;
    const readers: Environment[] = [];
    for (const file of files) {
      const found = new Set([...(await repository.readersOf(file)), ...(await this.#evaluatingFile(file))]);
      const isLinked = repository.isLinked(file);
      // Assume that every environment uses a file given for all roots, or a symlinked data file. Symlinks are tracked
      // only for configuration files.
      if ((isLinked && !isConfigurationFile(file)) || this.#options.sharedFiles?.includes(file))
        return repository.environments();
      readers.push(...[...found].filter(({ directory }) => !(isLinked && this.#isOnlyLinkTarget(file, directory))));
    }
    return readers;
  }

  /**
   * Whether `directory` is no root, and only holds `file` as the target of symlinks. The roots file must exclude it.
   */
  #isOnlyLinkTarget(file: string, directory: string): boolean {
    if (path.resolve(directory) !== path.dirname(file)) return false;
    const name = path.relative(this.#top, directory).replaceAll(path.sep, "/");
    return readRootsFile(this.#top, new DiagnosticList()).exclude.some((pattern) => isAtOrBelow(name, pattern));
  }

  /** The names of the environments that take one of these outputs of the environment `name`, or that may. */
  async usersOfOutputs(name: string, outputs: readonly string[]): Promise<readonly string[]> {
    return (await findOutputUsers(await this.repository.picture(), name, outputs)).map((user) => user.name);
  }

  /** The environments whose functions, providers or programs read `file`, or could. */
  async #evaluatingFile(file: string): Promise<readonly Environment[]> {
    const picture = await this.repository.picture();
    const real = (each: string): string => picture.tree.follow(each).target;
    const { users } = await findFileUsers(picture, { top: real(this.#top), files: [real(file)], needsName: true });
    return (await this.repository.environments()).filter(({ name }) => users.some((user) => user.name === name));
  }

  /**
   * Whether an edit of `files` could change a unit without showing in its fingerprint, because one of its inputs
   * depends on a program or an output, and is unknown both before and after.
   */
  async mayChangeThroughUnknownInput(other: EnvironmentVariant, files: readonly string[]): Promise<boolean> {
    const environment = await this.#environmentOf(other);
    if (environment?.origin !== "unit") return false;
    const readers = await this.readersOf(files.filter((file) => !isConfigurationFile(file) && !isVariablesFile(file)));
    const given = [...environment.values.values()].flatMap((all) => all.at(-1) ?? []);
    const isOpen = environment.maySetAnyVariable || given.some(({ value }) => !isWhollyKnown(value));
    return isOpen && readers.includes(environment);
  }

  async digestOf(other: EnvironmentVariant, dialect: Dialect): Promise<string> {
    const key = JSON.stringify([other, dialect.name]);
    const known = this.#digests.get(key) ?? (await this.#digest(other, dialect));
    this.#digests.set(key, known);
    return known;
  }

  async #environmentOf({ base }: EnvironmentVariant): Promise<Environment | undefined> {
    return (await this.repository.environments()).find(({ name }) => name === base);
  }

  async #digest(other: EnvironmentVariant, dialect: Dialect): Promise<string> {
    const environment = await this.#environmentOf(other);
    // An environment that cannot be evaluated gets a digest of all edited files, so that any edit counts as changing
    // it.
    if (environment === undefined) return digest(Array.from(this.#files.values(), (bytes) => [...bytes]));
    const { moduleDirectory: directory, mayHaveOtherFiles } = environment;
    const { files } = this.repository;
    const module = await analyzeDirectory(directory, { dialect, files, env: this.#options.env, environment });
    const input = await this.#inputsOf(other, environment, environmentInputs(module.root.module, environment));
    const access = {
      ...functionAccess,
      files: unsavedFileAccess(functionAccess.files, new UnsavedContents(this.#files)),
    };
    const surroundings = staticEvaluationContext({
      dialect,
      directory,
      workspace: other.workspace,
      functionAccess: access,
    });
    const values = new ModuleValues(module.root, surroundings, input);
    // Generated or TypeScript code that we cannot see may use any variable or local, so include all of their values.
    const { variables, locals } = module.root.module;
    const hasUnseenCode = mayHaveOtherFiles || module.hasPrograms;
    const exposed = (): readonly Value[] => [
      ...[...environment.values.keys(), ...variables.keys()].map((name) => input(name) ?? values.variable(name)),
      ...Array.from(locals.values(), ({ expression }) => values.evaluate(expression)),
    ];
    return digest([hashProviderInputs(values), hasUnseenCode && exposed().map(canonicalValueText)]);
  }

  async #inputsOf(other: EnvironmentVariant, environment: Environment, own: (name: string) => Value | undefined) {
    const read = async (paths: readonly string[]) => fileInputs(await readSourceFiles(paths, this.repository.files));
    if (other.files === undefined) {
      const shared = await read(environment.origin === "variableFile" ? [] : (this.#options.sharedFiles ?? []));
      return (name: string) => shared(name) ?? own(name);
    }
    const all = environment.variableFiles.map((file) => path.resolve(file.path));
    const named = await read(other.files);
    const usual = await read(all.filter((file) => !namedVariableFiles(environment).includes(file)));
    return (name: string) => named(name) ?? (other.unknown?.includes(name) ? dynamicUnknown : usual(name));
  }
}
