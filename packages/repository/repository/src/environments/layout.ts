import { existsSync, realpathSync } from "node:fs";
import path from "node:path";
import { isVariablesFile, variablesIn } from "@landform/analysis";
import { compareStrings } from "@landform/cty";
import { addToGroup, DiagnosticList } from "@landform/diagnostics";
import { ancestorsOf, realPath, withSlashes } from "@landform/system";
import { namesIn, undefinedOnError } from "../file-reader.js";
import { noSettings } from "../find/expand-roots.js";
import { sharedFilesDirectoryTest } from "../find/find-roots.js";
import type { Directory } from "../find/list-directories.js";
import type { ModuleScanner } from "../find/module-scanner.js";
import { pathOf } from "../find/path-patterns.js";
import { RootsDirectory } from "../find/roots-directory.js";
import { rootsFileName } from "../find/roots-file.js";
import { unitFileNames } from "../units/unit-file.js";
import { autoLoadedVariableFiles } from "./given-values.js";
import { createRunForRoot, type PlainRoot } from "./root-runs.js";
import { type RootsScope, searchScope } from "./roots-scope.js";
import { placeOfRun, type Run, variableFile } from "./run.js";
import { matcherOfVariableFilesToRoots } from "./tie-variable-files.js";
import { settingsForUndeclaredFile } from "./undeclared-files.js";

/** See `RepositoryOptions`. */
interface LayoutOptions {
  readonly stages?: readonly string[] | undefined;
  readonly infersUndeclared?: boolean;
}

/** Which modules of a repository are run, and how. It is valid until one of its files changes. Paths are absolute. */
export class Layout {
  /** The roots files, and the files that they read. */
  readonly filesRead = new Set<string>();
  readonly #top: string;
  readonly #infersUndeclared: boolean;
  readonly #scanner: ModuleScanner;
  readonly #directories: readonly Directory[];
  readonly #modules: ReadonlySet<string>;
  readonly #units: ReadonlyMap<string, readonly Run[]>;
  /** The roots that a `root` block in a roots file describes, by directory. */
  readonly #listed = new Map<string, PlainRoot[]>();
  /** The scope of each roots file, by its directory. */
  readonly #scopes = new Map<string, RootsScope>();
  #unlisted: RootsScope | undefined;
  readonly #runs = new Map<string, readonly Run[]>();
  #callers: ReadonlyMap<string, readonly string[]> | undefined;
  #found: ReadonlySet<string> | undefined;
  #hasPrograms: boolean | undefined;
  #ties: { readonly byRoot: ReadonlyMap<string, readonly string[]>; readonly untied: readonly string[] } | undefined;

  /** `directories` must list every directory at or below `top`. */
  constructor(
    top: string,
    directories: readonly Directory[],
    units: readonly Run[],
    scanner: ModuleScanner,
    { stages, infersUndeclared = false }: LayoutOptions = {},
  ) {
    this.#infersUndeclared = infersUndeclared;
    this.#top = top;
    this.#scanner = scanner;
    this.#directories = directories;
    this.#units = Map.groupBy(units, ({ module }) => module);
    const unitDirectories = new Set(units.map(({ directory }) => directory));
    const onlySharesFiles = sharedFilesDirectoryTest(top, directories, scanner);
    const isModule = (directory: Directory): boolean => {
      const scanned = scanner.scan(path.join(top, directory.name));
      const hasUnitFile = unitFileNames.some((name) => directory.entries.includes(name));
      return scanned.hasConfiguration && !hasUnitFile && !onlySharesFiles(directory) && !scanned.hasOnlyArguments();
    };
    this.#modules = new Set(directories.filter(isModule).map(({ name }) => path.join(top, name)));
    for (const { name, entries } of directories)
      if (entries.includes(rootsFileName)) this.#readRootsFile(path.join(top, name), unitDirectories, stages);
  }

  /** The runs in which `module` is the root module. Empty for a directory without configuration. */
  runsOfRootModule(module: string): readonly Run[] {
    const runs = this.#runs.get(module) ?? [
      ...(this.#units.get(module) ?? []),
      ...this.#plainRoots(module).map(createRunForRoot),
    ];
    this.#runs.set(module, runs);
    return runs;
  }

  /** The runs of `module` if it is a root, and those of the roots that call it, directly or not. */
  runsUsingModule(module: string): readonly Run[] {
    const users = new Set([module]);
    for (const each of users) for (const caller of this.#callersOf(each)) users.add(caller);
    const roots = [...users].filter((each) => this.#hasOwnRuns(each));
    // If the modules only call each other and none is a root, treat this one as the root.
    return (roots.length > 0 ? roots : [module]).flatMap((root) => this.runsOfRootModule(root));
  }

  /** The directories that have `file` among their configuration files: its own, and those with a link to it. */
  directoriesWithFile(file: string): readonly string[] {
    const target = undefinedOnError(() => realpathSync.native(file));
    const linking = this.#directories.filter(({ name, links }) =>
      links.some(
        (link) =>
          target !== undefined &&
          undefinedOnError(() => realpathSync.native(path.join(this.#top, name, link))) === target,
      ),
    );
    return [...new Set([path.dirname(file), ...linking.map(({ name }) => path.join(this.#top, name))])];
  }

  allRuns(): readonly Run[] {
    const modules = [...new Set([...this.#modules, ...this.#units.keys()])].sort(compareStrings);
    return modules.filter((each) => this.#hasOwnRuns(each)).flatMap((root) => this.runsOfRootModule(root));
  }

  /** The deployments of Terraform Stacks. `allRuns` lacks them, because only `-all` and `-root` can run one. */
  runsOfStacks(): readonly Run[] {
    const stacks = [...this.#listed.keys()].filter((module) => this.#scanner.scan(module).isStack);
    return stacks.flatMap((module) => this.runsOfRootModule(module));
  }

  /** The roots that belong together with a directory: those of the nearest roots file, or else all that have none. */
  scopeOf(directory: string): RootsScope {
    return ancestorsOf(directory).flatMap((each) => this.#scopes.get(each) ?? [])[0] ?? this.#topScope();
  }

  /** The scope of the top, and that of each roots file below it. */
  allScopes(): readonly RootsScope[] {
    return [...new Set([this.#topScope(), ...this.#scopes.values()])];
  }

  /** The runs that `-all` would find in a scope. So there is no example among them, and nothing that is guessed. */
  runsOfAll(scope: RootsScope): readonly Run[] {
    const { directory, paths, roots } = scope;
    const isInScope = (own: string): boolean => this.scopeOf(own) === scope;
    const found = new Set(paths);
    // A stack's unit need not have been generated.
    const isFound = (own: string): boolean => found.has(directory.nameOf(own)) || !existsSync(own);
    const units = [...this.#units.values()]
      .flat()
      .filter((run) => isInScope(placeOfRun(run)) && isFound(placeOfRun(run)));
    const labelled = directory.labelled(paths);
    const plain = roots.flatMap((root) => {
      const module = directory.directoryOf(root);
      // Beside units, a module without a state of its own is the source of one.
      const scanned = this.#scanner.scan(module);
      const isSource =
        units.length > 0 && !labelled.has(pathOf(root)) && !scanned.hasPrograms && !scanned.hasOwnState();
      const isPlain = this.#modules.has(module) && !this.#units.has(module) && !isSource && isInScope(module);
      const isDeployment = root.settings.deployment !== undefined && isInScope(module);
      return isPlain || isDeployment ? createRunForRoot({ ...root, definedBy: "default", module }) : [];
    });
    return [...plain, ...units];
  }

  /** The absolute paths of the directories with an app of the CDK for Terraform. */
  appDirectories(): readonly string[] {
    return this.#directories.flatMap(({ name, entries }) =>
      entries.includes("cdktf.json") ? path.join(this.#top, name) : [],
    );
  }

  unusedVariableFiles(): readonly string[] {
    return this.#assignVariableFiles().untied;
  }

  #hasOwnRuns(module: string): boolean {
    return this.#units.has(module) || this.#isRoot(module) || this.#assignVariableFiles().byRoot.has(module);
  }

  /** Whether a module is a root: `-all` treats it as one, or nothing calls it, as with an example. */
  #isRoot(module: string): boolean {
    if (this.#listed.has(module)) return true;
    if (!this.#modules.has(module) || this.#units.has(module)) return false;
    if (this.#callersOf(module).length === 0 && !this.#mayBeCalledByProgram(module)) return true;
    this.#found ??= new Set(this.#topScope().paths.map((name) => path.join(this.#top, name)));
    return this.#found.has(module);
  }

  /** The scan does not see the calls in TypeScript. So where there are programs, it cannot show that nothing calls a module. */
  #mayBeCalledByProgram(module: string): boolean {
    this.#hasPrograms ??= [...this.#modules].some((each) => this.#scanner.scan(each).hasPrograms);
    const scanned = this.#scanner.scan(module);
    return this.#hasPrograms && !scanned.hasPrograms && !scanned.hasOwnState();
  }

  #topScope(): RootsScope {
    this.#unlisted ??=
      this.#scopes.get(this.#top) ??
      searchScope(new RootsDirectory(this.#top, new DiagnosticList(), this.#scanner), this.#directories);
    return this.#unlisted;
  }

  #callersOf(module: string): readonly string[] {
    if (this.#callers === undefined) {
      const callers = new Map<string, string[]>();
      for (const caller of new Set([...this.#modules, ...this.#units.keys()]))
        for (const called of new Set(this.#scanner.scan(caller).calls())) addToGroup(callers, called, caller);
      this.#callers = callers;
    }
    return this.#callers.get(module) ?? [];
  }

  /** Read a roots file, which covers the directories below it except those with a nearer roots file. */
  #readRootsFile(base: string, unitDirectories: ReadonlySet<string>, stages?: readonly string[]): void {
    const ignored = new DiagnosticList();
    const filename = path.join(base, rootsFileName);
    const directory = new RootsDirectory(base, ignored, this.#scanner);
    const scope = searchScope(directory, directory.list(ignored), stages);
    this.#scopes.set(base, scope);
    const roots = scope.roots.filter(
      (root) => root.settings.range !== undefined && !unitDirectories.has(directory.directoryOf(root)),
    );
    for (const each of [filename, ...directory.file.filesRead]) this.filesRead.add(each);
    for (const [module, environments] of Map.groupBy(roots, (root) => path.join(base, pathOf(root)))) {
      const described = environments.map(({ name, settings }): PlainRoot => {
        for (const each of settings.filesRead ?? []) this.filesRead.add(each);
        const suffix = settings.instance === undefined ? "" : `@${settings.instance}`;
        const listed = { file: filename, name };
        return { name: `${this.#nameOf(module)}${suffix}`, definedBy: "rootsFile", module, settings, listed };
      });
      this.#listed.set(module, described);
    }
  }

  #plainRoots(module: string): readonly PlainRoot[] {
    const listed = this.#listed.get(module);
    if (!this.#hasNoListedVariableFiles(module))
      return listed ? [...listed, ...this.#undeclaredRoots(module, listed)] : [];
    if (!this.#scanner.scan(module).hasConfiguration) return [];
    const plain = listed?.[0] ?? { name: this.#nameOf(module), definedBy: "default", module, settings: noSettings };
    const inferred = (this.#assignVariableFiles().byRoot.get(module) ?? []).map(
      (file): PlainRoot => ({
        ...plain,
        name: `${plain.name} (${withSlashes(path.relative(module, file))})`,
        definedBy: "variableFile",
        settings: { ...plain.settings, variableFiles: [file] },
      }),
    );
    return inferred.length === 0 || this.#needsNoVariableFile(plain) ? [...inferred, plain] : inferred;
  }

  #undeclaredRoots(module: string, listed: readonly PlainRoot[]): readonly PlainRoot[] {
    if (!this.#infersUndeclared) return [];
    const declared = listed.map(({ settings }) => settings);
    // A link such as `common.auto.tfvars` gives its target to every environment.
    const { entries = [] } = this.#directories.find(({ name }) => path.join(this.#top, name) === module) ?? {};
    const automatic = autoLoadedVariableFiles(entries).map((entry) => realPath(path.join(module, entry)));
    return (this.#assignVariableFiles().byRoot.get(module) ?? []).flatMap((file): PlainRoot | [] => {
      if (automatic.includes(realPath(file))) return [];
      const settings = settingsForUndeclaredFile(module, file, declared);
      const name = `${this.#nameOf(module)} (${nameIn(module, file)})`;
      return settings ? { name, definedBy: "variableFile", module, settings } : [];
    });
  }

  /** Whether neither a unit nor a roots file says which variable files a module gets. */
  #hasNoListedVariableFiles(module: string): boolean {
    const isExplicit = ({ settings }: PlainRoot): boolean =>
      settings.instance !== undefined || settings.variableFiles.length > 0;
    const listed = this.#listed.get(module);
    return listed ? !listed.some(isExplicit) : !this.#units.has(module);
  }

  /** Whether each required variable has a value without a `-var-file`. */
  #needsNoVariableFile({ module, settings }: PlainRoot): boolean {
    const automatic = autoLoadedVariableFiles(namesIn(module, this.#scanner.files));
    const given = new Set([
      ...automatic.flatMap((name) => this.#namesSetBy(path.join(module, name))),
      ...(settings.variables?.keys() ?? []),
      ...settings.inputs.map(({ variable }) => variable),
    ]);
    return [...this.#scanner.scan(module).variables()].every(([name, isRequired]) => !isRequired || given.has(name));
  }

  #assignVariableFiles() {
    if (this.#ties !== undefined) return this.#ties;
    const explicit = [...[...this.#units.values()].flat(), ...[...this.#listed.values()].flat().map(createRunForRoot)];
    const named = new Set(explicit.flatMap(({ filesRead }) => filesRead));
    const readsAutomatic = new Set([...this.#modules, ...explicit.map(({ directory }) => directory)]);
    const rootsOf = matcherOfVariableFilesToRoots({
      top: this.#top,
      modules: new Set([...this.#modules, ...this.#units.keys(), ...explicit.map(({ directory }) => directory)]),
      isRoot: (module) => this.#units.has(module) || this.#isRoot(module),
      variablesOf: (module) => this.#scanner.scan(module).variables(),
    });
    const ofUnits = new Set([...this.#units.values()].flat().flatMap(({ filesRead }) => filesRead));
    const mayTake = (root: string, file: string): boolean => {
      if (!this.#infersUndeclared) return this.#hasNoListedVariableFiles(root);
      // A block that lists a file for one root says nothing about a root without a block.
      return this.#listed.has(root) ? !named.has(file) : !this.#units.has(root);
    };
    const byRoot = new Map<string, string[]>();
    const untied = [] as string[];
    for (const { name, entries } of this.#directories) {
      const directory = path.join(this.#top, name);
      const automatic = readsAutomatic.has(directory) ? autoLoadedVariableFiles(entries) : [];
      for (const entry of entries.filter((each) => isVariablesFile(each) && !automatic.includes(each)).sort()) {
        const file = path.join(directory, entry);
        if ((this.#infersUndeclared ? ofUnits : named).has(file)) continue;
        const roots = rootsOf(file, this.#namesSetBy(file)).filter(
          (root) => this.#modules.has(root) && mayTake(root, file),
        );
        if (roots.length === 0 && !named.has(file)) untied.push(file);
        for (const root of roots) addToGroup(byRoot, root, file);
      }
    }
    this.#ties = { byRoot, untied };
    return this.#ties;
  }

  #namesSetBy(file: string): readonly string[] {
    const { files } = this.#scanner;
    const content = undefinedOnError(() => files.read(file));
    return content ? [...variablesIn(variableFile(file, content, files)).keys()] : [];
  }

  #nameOf(directory: string): string {
    return nameIn(this.#top, directory);
  }
}

export function nameIn(top: string, directory: string): string {
  return withSlashes(path.relative(top, directory)) || ".";
}
