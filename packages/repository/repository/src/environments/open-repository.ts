import path from "node:path";
import { type Environment, isConfigurationFile, type UndeclaredRead } from "@landform/analysis";
import { type ConfigFiles, nodeConfigFiles } from "@landform/config";
import { type Diagnostic, DiagnosticList, type SourceLookup } from "@landform/diagnostics";
import { sourceLookup } from "@landform/hcl";
import { isWithin, type ProcessEnvironment, withSlashes } from "@landform/system";
import type { UnitReader } from "@landform/terragrunt";
import { rangeWithCanonicalPath, undefinedOnError } from "../file-reader.js";
import type { ModuleScanner } from "../find/module-scanner.js";
import { RootNames } from "../find/resolve-names.js";
import { readRootsFile } from "../find/roots-file.js";
import type { Picture } from "../picture/picture.js";
import type { RootSource, UnitDefinition } from "../root-source.js";
import { createRemoteUseTest, type RemoteUseTest } from "../units/remote-units.js";
import type { UndeclaredReads } from "../uses/undeclared-reads.js";
import { autoLoadedVariableFiles } from "./given-values.js";
import { KeptFiles } from "./kept-files.js";
import type { Layout } from "./layout.js";
import { LayoutCache } from "./layout-cache.js";
import { placeOfRun, type Run } from "./run.js";

export interface RepositoryOptions {
  /** The top of the repository: see `repositoryTop`. Everything below it is searched. */
  readonly directory: string;
  /** The environment variables, for `TF_VAR_` values and Terragrunt's `get_env`. */
  readonly env: ProcessEnvironment;
  /**
   * How far the user's code is evaluated. "passive", the default, starts nothing. "full" runs TypeScript as a plan would.
   * Neither calls the `run_cmd` of a unit.
   */
  readonly evaluator?: "passive" | "full";
  /** Whether a variable file that no `root` block lists is an environment, even if its root declares others. */
  readonly infersUndeclared?: boolean;
  /** Whether hidden directories are searched too. By default only the Terragrunt units in them are, as with `-all`. */
  readonly searchesHidden?: boolean;
  /** The reader with which a command has evaluated its own units. The other units then get the results that it has. */
  readonly unitReader?: UnitReader | undefined;
  /** The names of the stages to include, where `on_demand` allows them. */
  readonly stages?: readonly string[] | undefined;
  /** Formats an absolute path for results. By default it only replaces backslashes with slashes. */
  readonly spell?: (file: string) => string;
}

/** Create a `Repository`. It reads no file until it is queried. */
export function openRepository(options: RepositoryOptions): Repository {
  return new Repository(options);
}

/**
 * How the modules below a directory are run. It needs no `init`, state or network, and writes nothing.
 * Only `checkTerragruntFile` reports mistakes in files. Elsewhere, what depends on them is unknown. An `Environment` stays the same object until a
 * file changes that it may come from.
 */
export class Repository {
  /** The files as the repository sees them. A module that is analyzed through these is not read or parsed again. */
  readonly files: ConfigFiles;
  readonly #top: string;
  readonly #options: RepositoryOptions;
  readonly #files: KeptFiles;
  readonly #cache: LayoutCache;
  #picture: Promise<Picture> | undefined;
  #undeclaredReads: Promise<UndeclaredReads> | undefined;

  constructor(options: RepositoryOptions) {
    const { directory, spell = withSlashes } = options;
    this.#options = options;
    const files = new KeptFiles(spell);
    this.#top = path.resolve(directory);
    this.#files = files;
    this.#cache = new LayoutCache(this.#top, files, options);
    this.files = {
      ...nodeConfigFiles,
      list: async (listed) =>
        undefinedOnError(() =>
          files.list(path.resolve(listed)).flatMap((entry) => (entry.isDirectory() ? [] : entry.name)),
        ),
      read: async (file) => undefinedOnError(() => files.read(path.resolve(file))),
    };
  }

  /** The environments in which a module runs: its own if it is a root, and those of the roots that call it. */
  async environmentsOf(moduleDirectory: string): Promise<readonly Environment[]> {
    return this.#cache.environmentsOf((await this.#cache.layout()).runsUsingModule(path.resolve(moduleDirectory)));
  }

  /**
   * The environments that have this module as their root module. A module that is only called gets a default one. This
   * costs less than `environmentsOf`, which reads the calls of all modules.
   */
  async ownEnvironmentsOf(moduleDirectory: string): Promise<readonly Environment[]> {
    return this.#cache.environmentsOf((await this.#cache.layout()).runsOfRootModule(path.resolve(moduleDirectory)));
  }

  async environments(): Promise<readonly Environment[]> {
    return this.#cache.environmentsOf((await this.#cache.layout()).allRuns());
  }

  /**
   * The state, the files and the upstream roots of every environment, under its name. It is valid until a file changes.
   * An app of the CDK for Terraform is a further root there, of which nothing is known.
   */
  picture(): Promise<Picture> {
    this.#picture ??= this.#cache
      .layout()
      .then((layout) =>
        this.#createPicture(layout, [...layout.allRuns(), ...layout.runsOfStacks()], { nameOf: ({ name }) => name }),
      );
    return this.#picture;
  }

  /**
   * The roots that `-all` would find in the directory of the repository, named from `start`. Mistakes in files hide only what
   * depends on them. Those at or below `except` are left out.
   */
  async rootsOfAll(start: string, except?: string): Promise<readonly RootSource[]> {
    const { sourcesOfRuns } = await import("./run-sources.js");
    const layout = await this.#cache.layout();
    const runs = layout.runsOfAll(layout.scopeOf(this.#top));
    const kept = except === undefined ? runs : runs.filter((run) => !isWithin(placeOfRun(run), except));
    return sourcesOfRuns(kept, this.#sourceContext(layout, start));
  }

  /**
   * Like `picture`, but only with the roots that `-all` would find: at the top, or beside any roots file below it. The
   * module in the directory `including` is a further root unless they use it, such as an example.
   */
  async pictureOfRoots(options: { including?: string } & Pick<UnitDefinition, "fetchedSource"> = {}): Promise<Picture> {
    const { including, fetchedSource } = options;
    const layout = await this.#cache.layout();
    const runs = layout.allScopes().flatMap((scope) => layout.runsOfAll(scope));
    const directoriesOf = (run: Run) => [placeOfRun(run), run.module, ...this.scanner.modulesOf(run.module)];
    const isMissing = including !== undefined && !runs.some((run) => directoriesOf(run).includes(including));
    const further = isMissing ? layout.runsOfRootModule(including).slice(-1) : [];
    return this.#createPicture(layout, [...runs, ...further], { fetchedSource });
  }

  /**
   * The reads of outputs that their roots do not declare: in a module's files, and in the Terragrunt files of the units
   * that run it. It loads roots only if the module can get another root's outputs.
   */
  async undeclaredReadsIn(moduleDirectory: string): Promise<readonly UndeclaredRead[]> {
    const directory = path.resolve(moduleDirectory);
    const layout = await this.#cache.layout();
    const scanner = this.scanner;
    const readsOtherRoots = ({ definition, module }: Run): boolean =>
      (definition.kind === "unit" && definition.draft.dependencies.length > 0) ||
      [module, ...scanner.modulesOf(module)].some((each) => scanner.scan(each).outline().stateReaders.length > 0);
    const isRoot = scanner.scan(directory).hasOwnState();
    if (!(isRoot ? layout.runsOfRootModule(directory) : layout.runsUsingModule(directory)).some(readsOtherRoots))
      return [];
    this.#undeclaredReads ??= Promise.all([import("../uses/undeclared-reads.js"), this.pictureOfRoots()]).then(
      ([{ UndeclaredReads }, picture]) => new UndeclaredReads(picture),
    );
    return (await (await this.#undeclaredReads).inModule(directory)).map(({ range, unit, ...read }) => ({
      ...read,
      range: rangeWithCanonicalPath(range, this.#files),
      unit: unit && this.#files.spell(unit),
    }));
  }

  /** The errors of all roots files. The other methods go on without what such a file says. */
  async rootsFileErrors(): Promise<{ readonly errors: readonly Diagnostic[]; readonly sources: SourceLookup }> {
    const diags = new DiagnosticList();
    const sources = (await this.#cache.layout())
      .allScopes()
      .flatMap(({ directory }) => [
        ...readRootsFile(path.relative(".", directory.path) || ".", diags, this.#files).sources,
      ]);
    return {
      errors: diags.items.filter(({ severity }) => severity === "error"),
      sources: sourceLookup(new Map(sources)),
    };
  }

  /** An error for each `root` block that matches no root, as after a rename. The renamed root would run without its settings. */
  async unmatchedBlockErrors(): Promise<readonly Diagnostic[]> {
    const layout = await this.#cache.layout();
    const { directory, roots, paths } = layout.scopeOf(this.#top);
    // The stacks of an app are not known until it has run.
    if (layout.appDirectories().includes(directory.path)) return [];
    const units = this.#cache.unitRuns.map((run) => directory.nameOf(placeOfRun(run)));
    const diags = new DiagnosticList();
    new RootNames(roots, [...paths, ...units]).checkLabels(directory.file.blocks, diags);
    return diags.items;
  }

  /** The scanner that has read the modules, for a `Picture` of `rootsOfAll`. */
  get scanner(): ModuleScanner {
    return this.#cache.scanner;
  }

  /**
   * The environments of which a file is a part: as HCL configuration, a variable file or a Terragrunt file. It loads no module,
   * so the files that functions and programs read are only in the `picture`.
   */
  async readersOf(file: string): Promise<readonly Environment[]> {
    const layout = await this.#cache.layout();
    const target = path.resolve(file);
    const directories = isConfigurationFile(target) ? layout.directoriesWithFile(target) : [];
    const users = new Set(directories.flatMap((each) => layout.runsUsingModule(each)));
    const isAutomatic = autoLoadedVariableFiles([path.basename(target)]).length > 0;
    const isReader = (run: Run): boolean =>
      users.has(run) ||
      run.filesRead.includes(target) ||
      directories.includes(run.directory) ||
      (isAutomatic && [run.module, run.directory].includes(path.dirname(target)));
    return this.#cache.environmentsOf(layout.allRuns().filter(isReader));
  }

  /** Tests whether a unit with a remote source may use a local value. It is valid until a file changes. */
  async remoteUseTest(): Promise<RemoteUseTest> {
    await this.#cache.layout();
    const drafts = this.#cache.unitRuns.flatMap(({ definition }) =>
      definition.kind === "unit" ? definition.draft : [],
    );
    return createRemoteUseTest(drafts, this.#files);
  }

  /** Whether a unit copies this directory's configuration files into another module. */
  async isAddedToUnits(directory: string): Promise<boolean> {
    await this.#cache.layout();
    const wanted = path.resolve(directory);
    const isInside = (file: string): boolean => isConfigurationFile(file) && path.dirname(file) === wanted;
    return this.#cache.unitRuns.some(
      (run) => run.module !== wanted && (run.directory === wanted || run.filesRead.some(isInside)),
    );
  }

  /**
   * The errors of a Terragrunt file. A template is read in each place where a stack file puts it. With
   * `hidesEnvironment`, nothing is reported that depends on `get_env`.
   */
  async checkTerragruntFile(file: string, { hidesEnvironment = false } = {}): Promise<readonly Diagnostic[]> {
    const { createUnitReaderForPlan } = await import("./unit-runs.js");
    const { TemplatePlaces } = await import("../units/placed-units.js");
    const reader = createUnitReaderForPlan(this.#files, this.#options.env, { hidesEnvironment });
    const places = this.#cache.templatePlacesOf(await this.#cache.layout()) ?? (await TemplatePlaces.find([], reader));
    const problems = await places.check(path.resolve(file), reader, this.#top);
    return problems.map(({ subject, context, ...problem }) => ({
      ...problem,
      ...(subject && { subject: rangeWithCanonicalPath(subject, this.#files) }),
    }));
  }

  /** The variable files that no environment reads, such as those for `-backend-config`. */
  async untiedVariableFiles(): Promise<readonly string[]> {
    return (await this.#cache.layout()).unusedVariableFiles().map(this.#files.spell);
  }

  /** Whether a file is shared through a symbolic link. Valid only after environments have been listed. */
  isLinked(file: string): boolean {
    return this.#files.isLinked(path.resolve(file));
  }

  /** Use `content` instead of a file on disk, which need not exist. Undefined removes the override. */
  edit(file: string, content: Uint8Array | undefined): void {
    this.#files.setUnsaved(path.resolve(file), content);
    this.invalidate(file);
  }

  /** Report that a file or a directory has been changed, created or deleted. */
  invalidate(file: string): void {
    this.#picture = undefined;
    this.#undeclaredReads = undefined;
    this.#cache.invalidate(path.resolve(file));
  }

  /** Invalidate what has changed on disk, at the cost of one `stat` for each path. Returns whether anything has. */
  refresh(): boolean {
    const changed = this.#files.changedOnDisk();
    for (const file of changed) this.invalidate(file);
    return changed.length > 0;
  }

  async #createPicture(
    layout: Layout,
    runs: readonly Run[],
    { nameOf, fetchedSource }: { nameOf?: (run: Run) => string; fetchedSource?: UnitDefinition["fetchedSource"] },
  ): Promise<Picture> {
    const [{ Picture }, { sourceOfApp, sourcesOfRuns }] = await Promise.all([
      import("../picture/picture.js"),
      import("./run-sources.js"),
    ]);
    const context = { ...this.#sourceContext(layout, this.#top), fetchedSource };
    const sources = await sourcesOfRuns(runs, context, nameOf);
    const apps = layout.appDirectories().map((directory) => sourceOfApp(directory, context));
    return new Picture([...sources, ...apps], { scanner: this.scanner });
  }

  #sourceContext(layout: Layout, start: string) {
    const runsPrograms = this.#options.evaluator === "full";
    return { layout, scanner: this.scanner, files: this.files, env: this.#options.env, start, runsPrograms };
  }
}
