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
import type { ConfigFiles, ModuleNode } from "@landform/config";
import { dynamicUnknown, isWhollyKnown, type Value } from "@landform/cty";
import type { Dialect } from "@landform/dialect";
import type { FileAccess } from "@landform/lang";
import { analyzeDirectory, functionAccess, programLoader, staticEvaluationContext } from "@landform/project";
import { UnsavedContents, unsavedConfigFiles, unsavedFileAccess } from "@landform/project/watch";
import { type EnvironmentVariant, namedVariableFiles, openRepository, type Repository } from "@landform/repository";
import type { RootSource } from "@landform/repository/picture";
import { type ProcessEnvironment, realPath } from "@landform/system";
import type { Draft } from "../files/draft.js";
import { canonicalValueText, digest, hashProviderInputs } from "./fingerprint.js";

export interface EnvironmentOptions {
  /** The environment variables of the command, without a unit's inputs. */
  readonly env: ProcessEnvironment;
  /** The top directory of the roots, for a command that runs on many roots. */
  readonly directory?: string;
  /** The variable files that are given for all roots, as absolute paths. */
  readonly sharedFiles?: readonly string[];
  /** A further property of a configuration that an edit must not change. */
  readonly alsoCompared?: (config: ModuleNode) => number;
}

/** What an environment's configuration gives without a state. */
export interface Evaluation {
  /** Two versions of the code with the same digest have the same plan, as far as they depend on files that were read. */
  readonly digest: string;
  /** The text of each output's value. Undefined for one that is not known before planning. */
  readonly outputs: ReadonlyMap<string, string | undefined>;
  /** Whether the evaluation has read a file. */
  readonly hasRead: (file: string) => boolean;
}

/** The repository that edits are checked against: with hidden directories, and with TypeScript run as in a plan. */
export function openRepositoryForEdits(top: string, env: ProcessEnvironment): Repository {
  return openRepository({ directory: top, env, evaluator: "full", searchesHidden: true, infersUndeclared: true });
}

/** A view of the repository in which the edited files of one draft replace those on disk. */
export class RepositoryView {
  readonly repository: Repository;
  readonly #options: EnvironmentOptions;
  #files: Draft["files"] = new Map();
  readonly #evaluations = new Map<string, Evaluation | undefined>();

  constructor(top: string, options: EnvironmentOptions) {
    this.repository = openRepositoryForEdits(top, options.env);
    this.#options = options;
  }

  show({ files }: Pick<Draft, "files">): void {
    if (files === this.#files) return;
    for (const file of new Set([...this.#files.keys(), ...files.keys()]))
      if (files.get(file) !== this.#files.get(file)) this.repository.edit(file, files.get(file));
    this.#files = files;
    this.#evaluations.clear();
  }

  /**
   * Whether an edit of `files` could change a unit without showing in its digest, because one of its inputs depends on a
   * program or an output, and is unknown both before and after.
   */
  async mayChangeThroughUnknownInput(other: EnvironmentVariant, files: readonly string[]): Promise<boolean> {
    const environment = await this.#environmentOf(other);
    if (environment?.definedBy !== "unit") return false;
    const given = [...environment.values.values()].flatMap((all) => all.at(-1) ?? []);
    if (!environment.maySetAnyVariable && given.every(({ value }) => isWhollyKnown(value))) return false;
    for (const file of files.filter((each) => !isConfigurationFile(each) && !isVariablesFile(each)))
      if ((await this.repository.readersOf(file)).includes(environment)) return true;
    return false;
  }

  /** Evaluate an environment, whose programs run with the options of `source`. Undefined if that is not possible. */
  async evaluate(other: EnvironmentVariant, source: RootSource, dialect: Dialect): Promise<Evaluation | undefined> {
    const key = JSON.stringify([source.name, dialect.name]);
    if (!this.#evaluations.has(key)) this.#evaluations.set(key, await this.#evaluate(other, source, dialect));
    return this.#evaluations.get(key);
  }

  async #environmentOf({ base }: EnvironmentVariant): Promise<Environment | undefined> {
    return (await this.repository.environments()).find(({ name }) => name === base);
  }

  async #evaluate(other: EnvironmentVariant, source: RootSource, dialect: Dialect): Promise<Evaluation | undefined> {
    const environment = await this.#environmentOf(other);
    if (environment === undefined) return undefined;
    const { moduleDirectory: directory, mayHaveOtherFiles } = environment;
    const read = new Set([...(source.unit?.paths ?? []), ...(source.settings.filesRead ?? [])]);
    const { files, access } = this.#recordingFiles(read);
    const loadProgram = programLoader({ ...source.options, dialect, directory, disk: files });
    const module = await analyzeDirectory(directory, {
      dialect,
      files,
      env: this.#options.env,
      environment,
      loadProgram,
    });
    const input = await this.#inputsOf(other, environment, environmentInputs(module.root.module, environment));
    const surroundings = staticEvaluationContext({
      dialect,
      directory,
      workspace: other.workspace,
      functionAccess: { ...functionAccess, files: access },
    });
    const values = new ModuleValues(module.root, surroundings, input);
    const { variables, locals, outputs, program } = module.root.module;
    // Generated code that we cannot see may use any variable or local, and a program may branch on one.
    const hasUnseenCode = mayHaveOtherFiles || (module.hasPrograms && program?.usesKnown !== false);
    const exposed = (): readonly Value[] => [
      ...[...environment.values.keys(), ...variables.keys()].map((name) => input(name) ?? values.variable(name)),
      ...Array.from(locals.values(), ({ expression }) => values.evaluate(expression)),
    ];
    const textOf = (value: Value) => (isWhollyKnown(value) ? canonicalValueText(value) : undefined);
    const hasRead = (file: string): boolean => {
      evaluateAllLocals(values);
      return Array.from(read, realOrAbsolute).includes(realOrAbsolute(file));
    };
    const further = this.#options.alsoCompared?.(module.root);
    return {
      digest: digest([hashProviderInputs(values), hasUnseenCode && exposed().map(canonicalValueText), further]),
      outputs: new Map([...outputs.keys()].map((name) => [name, textOf(values.output(name))])),
      hasRead,
    };
  }

  /** The files of the view, for loading and for functions. Each one that is read is added to `read`. */
  #recordingFiles(read: Set<string>): { readonly files: ConfigFiles; readonly access: FileAccess } {
    const unsaved = new UnsavedContents(this.#files);
    const files = unsavedConfigFiles(this.repository.files, unsaved);
    const access = unsavedFileAccess(functionAccess.files, unsaved);
    const noted = (file: string): string => {
      read.add(file);
      return file;
    };
    return {
      files: { ...files, read: (file) => files.read(noted(file)) },
      access: { ...access, read: (file, options) => access.read(noted(file), options) },
    };
  }

  async #inputsOf(other: EnvironmentVariant, environment: Environment, own: (name: string) => Value | undefined) {
    const files = unsavedConfigFiles(this.repository.files, this.#files);
    const read = async (paths: readonly string[]) => fileInputs(await readSourceFiles(paths, files));
    if (other.files === undefined) {
      const shared = await read(environment.definedBy === "variableFile" ? [] : (this.#options.sharedFiles ?? []));
      return (name: string) => shared(name) ?? own(name);
    }
    const all = environment.variableFiles.map((file) => path.resolve(file.path));
    const named = await read(other.files);
    const usual = await read(all.filter((file) => !namedVariableFiles(environment).includes(file)));
    return (name: string) => named(name) ?? (other.unknown?.includes(name) ? dynamicUnknown : usual(name));
  }
}

/** The digest skips a local value that nothing uses. Its files have to count as read all the same. */
function evaluateAllLocals(values: ModuleValues): void {
  const { module, children } = values.node;
  for (const local of module.locals.values()) values.local(local);
  for (const node of children.values()) for (const child of values.childrenAt(node)) evaluateAllLocals(child.values);
}

function realOrAbsolute(file: string): string {
  return realPath(file) ?? path.resolve(file);
}
