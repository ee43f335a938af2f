import { posix } from "node:path";
import { formatProvider, type Provider } from "@landform/addrs";
import { type AnalyzedModule, type Environment, isConfigurationFile, sourceFile } from "@landform/analysis";
import type { ModuleNode } from "@landform/config";
import { invariant } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import { dataDirectoryOf, lockFileName } from "@landform/installer";
import { analyzeDirectory, chooseDialect, currentWorkspace, pinFiles } from "@landform/project";
import type { ProviderSchemas } from "@landform/provider-protocol";
import { ancestorsOf, type ProcessEnvironment, withSlashes } from "@landform/system";
import type { ClientCapabilities } from "vscode-languageserver";
import { Document } from "./document.js";
import { EditorFiles, type OpenFile, Reads } from "./editor-files.js";
import { Environments } from "./environments.js";
import { followed } from "./followed.js";
import { type FoundProvider, lockedVersion, ProviderFinder, type ProviderRequest } from "./providers.js";
import { Recent } from "./recent.js";

/** From `initializationOptions`, and then from the section `landform` of the editor's configuration. */
export interface Settings {
  /** Providers may be started. Only `initializationOptions` can set it to false. */
  readonly trusted: boolean;
  /** The name of the environment to follow. Empty if none is chosen. */
  readonly environment: string;
  /** Read after those of the environment. A relative path counts in each root module that has such a file. */
  readonly variableFiles: readonly string[];
  readonly inlayHints: boolean;
}

/** A module as an environment runs it. */
export interface Use {
  readonly environment: Environment;
  /** The environment's root module. */
  readonly module: AnalyzedModule;
  /** The module in the tree of `module`. */
  readonly node: ModuleNode;
}

/** A result, with the files that it came from. */
type Derived<T> = { readonly reads: Reads; readonly value: T };
type LoadedModule = Derived<Promise<AnalyzedModule>> & Pick<Environment, "extraFiles">;
type ProvidersByName = Map<string, Promise<FoundProvider | undefined>>;

const mostModules = 500;
/** Each caller is loaded again after a keystroke in a module, so work that follows keystrokes asks for no more. */
export const fewCalls = 20;

/** What every request reads. Paths are absolute and have slashes. An open file is read from the editor, not the disk. */
export class Workspace {
  settings: Settings = { trusted: true, environment: "", variableFiles: [], inlayHints: true };
  client: ClientCapabilities = {};
  readonly files = new EditorFiles();
  readonly open: ReadonlyMap<string, OpenFile> = this.files.open;
  readonly env: ProcessEnvironment;
  /** Aborted when the editor shuts the server down. */
  readonly signal: AbortSignal;
  readonly environments: Environments;
  #folders: readonly string[] = [];
  readonly #savedFiles = new EditorFiles();
  readonly #modules = new Recent<LoadedModule>(mostModules);
  readonly #dialects = new Recent<Derived<Promise<Dialect>>>(mostModules);
  readonly #loaded = new WeakMap<AnalyzedModule, Derived<ProvidersByName>>();
  readonly #documents = new WeakMap<Uint8Array, Document>();
  readonly #providers: ProviderFinder;
  readonly #listeners: (() => void)[] = [];
  readonly #saveListeners: ((path: string) => void)[] = [];

  constructor(env: ProcessEnvironment, signal: AbortSignal) {
    this.env = env;
    this.signal = signal;
    this.#providers = new ProviderFinder(env);
    this.environments = new Environments(this.files, env);
  }

  get folders(): readonly string[] {
    return this.#folders;
  }

  set folders(folders: readonly string[]) {
    this.#folders = folders;
    this.environments.setFolders(folders);
  }

  /** `content` is undefined when the editor closes the file. */
  edit(path: string, content: Parameters<EditorFiles["edit"]>[1]): void {
    const wasOpen = this.open.has(path);
    this.files.edit(path, content);
    this.environments.edited(path);
    // A file that was never saved appears in its directory while it is open.
    const changed = wasOpen === this.open.has(path) || this.files.diskStamp(path) !== "" ? path : posix.dirname(path);
    for (const [directory, { reads }] of this.#modules)
      if (reads.stamps.has(path) || reads.stamps.has(changed)) this.#modules.delete(directory);
    this.notify();
  }

  /** Drop what came from files that have changed on disk. Returns whether there were any. */
  checkDisk(isReported = false): boolean {
    const hasNewEnvironments = this.environments.checkDisk(isReported);
    const before = this.#modules.size;
    for (const [directory, { reads }] of this.#modules) if (!reads.isCurrent()) this.#modules.delete(directory);
    return hasNewEnvironments || this.#modules.size < before;
  }

  notify(): void {
    for (const listener of this.#listeners) listener();
  }

  /** `listener` is called after a file or a setting has changed. */
  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  /** Report that the editor has saved a file. */
  saved(path: string): void {
    for (const listener of this.#saveListeners) listener(path);
  }

  onSave(listener: (path: string) => void): void {
    this.#saveListeners.push(listener);
  }

  async document(path: string): Promise<Document | undefined> {
    const bytes = await this.files.read(path);
    if (bytes === undefined) return undefined;
    const known = this.#documents.get(bytes);
    const document = known?.file.path === path ? known : new Document(sourceFile(path, bytes), this.open.has(path));
    this.#documents.set(bytes, document);
    return document;
  }

  /** The directory as a root module, with the files that the followed unit adds. */
  async module(directory: string): Promise<AnalyzedModule> {
    return this.moduleIn(await this.ownEnvironment(directory));
  }

  /** The environment that the editor follows when it reads a directory as a root module. */
  async ownEnvironment(directory: string): Promise<Environment> {
    const [environment] = followed(await this.environments.ownOf(directory), this.settings.environment);
    invariant(environment !== undefined, "every directory has an environment");
    return environment;
  }

  /** An environment's root module. The same object is returned until a file that it read changes. */
  moduleIn(environment: Environment): Promise<AnalyzedModule> {
    const { moduleDirectory, directory, extraFiles } = environment;
    const load = (): LoadedModule => {
      const reads = new Reads(this.files);
      return { reads, extraFiles, value: this.#load(environment, reads) };
    };
    const isCurrent = (known: LoadedModule): boolean =>
      areSame(known.extraFiles, extraFiles) && known.reads.isCurrent();
    return this.#modules.use(`${moduleDirectory} ${directory}`, load, isCurrent).value;
  }

  /** Count `path` among the files that `module` has read. */
  dependsOn(module: AnalyzedModule, path: string): void {
    this.#loaded.get(module)?.reads.note(path);
  }

  /** The environments of a module that the editor follows. */
  async followed(directory: string): Promise<readonly Environment[]> {
    return followed(await this.environments.of(directory), this.settings.environment);
  }

  /** The first `most` places of a module in `environments`: as their root module, or as one that is called, directly or not. */
  async uses(
    directory: string,
    environments: readonly Environment[],
    most = Number.POSITIVE_INFINITY,
  ): Promise<readonly Use[]> {
    const uses: Use[] = [];
    // One at a time, so that other requests are answered in between.
    for (const environment of environments) {
      if (uses.length >= most) break;
      const module = await this.moduleIn(environment);
      const nodes =
        environment.moduleDirectory === directory
          ? [module.root]
          : descendants(module.root).filter((node) => node.module.directory === directory);
      uses.push(...nodes.map((node) => ({ environment, module, node })));
    }
    return uses.slice(0, most);
  }

  /** The first `most` calls of a module, in one environment of each root module. */
  async callers(directory: string, most?: number): Promise<readonly Use[]> {
    const others = (await this.environments.of(directory)).filter((each) => each.moduleDirectory !== directory);
    const byRoot = Map.groupBy(others, ({ moduleDirectory }) => moduleDirectory);
    return this.uses(
      directory,
      [...byRoot.values()].flatMap((own) => followed(own, this.settings.environment)),
      most,
    );
  }

  /** A provider that `module` uses, if it is embedded or installed, or if its schemas are cached. */
  provider(module: AnalyzedModule, provider: Provider): Promise<FoundProvider | undefined> {
    const known = this.#loaded.get(module)?.value;
    const name = formatProvider(provider);
    const found = known?.get(name) ?? this.#providers.find(this.#requestFor(module, provider));
    known?.set(name, found);
    return found;
  }

  async schemas(module: AnalyzedModule, provider: Provider): Promise<ProviderSchemas | undefined> {
    return (await this.provider(module, provider))?.schemas;
  }

  /** The version in the lock file of the module, or of a root that uses it. */
  lockedVersion(module: AnalyzedModule, provider: Provider): Promise<string | undefined> {
    return lockedVersion(this.#requestFor(module, provider));
  }

  #requestFor(module: AnalyzedModule, provider: Provider): ProviderRequest {
    const reads = this.#loaded.get(module)?.reads ?? new Reads(this.files);
    return { module, provider, roots: this.#rootsOf(module.directory, reads), reads, mayStart: this.settings.trusted };
  }

  async #load(environment: Environment, reads: Reads): Promise<AnalyzedModule> {
    const { env } = this;
    const { moduleDirectory: directory, workingDirectory = directory } = environment;
    const data = dataDirectoryOf(workingDirectory, env);
    for (const file of [directory, data.modulesManifest, data.workspaceName]) reads.note(withSlashes(file));
    const dialect = await this.#dialect(directory, reads);
    const workspace = await currentWorkspace(env, workingDirectory);
    const module = await analyzeDirectory(directory, { dialect, files: reads, env, workspace, environment });
    this.#loaded.set(module, { reads, value: new Map() });
    return module;
  }

  /** The choice follows the saved files, so it is made again after a save, and not after a keystroke. */
  async #dialect(directory: string, reads: Reads): Promise<Dialect> {
    const isTofuOpen = this.files.openIn(directory).some((name) => /\.tofu(?:test\.hcl|\.json)?$/.test(name));
    const choose = (saved: Reads): Promise<Dialect> => this.#choose(directory, isTofuOpen, saved);
    const choice = derive(this.#dialects, `${directory} ${isTofuOpen}`, this.#savedFiles, choose);
    const dialect = await choice.value;
    for (const file of choice.reads.stamps.keys()) reads.note(file);
    return dialect;
  }

  async #choose(directory: string, isTofuOpen: boolean, reads: Reads): Promise<Dialect> {
    for (const name of ((await reads.list(directory)) ?? []).filter(isConfigurationFile))
      reads.note(`${directory}/${name}`);
    for (const each of ancestorsOf(directory)) for (const name of pinFiles) reads.note(posix.join(each, name));
    reads.note(`${directory}/${lockFileName}`);
    const options = { directory, env: this.env, program: "landform" };
    const own = await chooseDialect(options);
    if (isTofuOpen && own.dialect.name !== "tofu") return (await chooseDialect({ ...options, asked: "tofu" })).dialect;
    if (isTofuOpen || own.isDefault !== true) return own.dialect;
    for await (const root of this.#rootsOf(directory, reads))
      if (root !== directory) return (await chooseDialect({ ...options, directory: root })).dialect;
    return own.dialect;
  }

  /**
   * The directories whose lock files count for a module: its own, and then those of the roots and units that run it,
   * contain it or call it. The last directory, which may lack one, decides the dialect if nothing else does.
   */
  async *#rootsOf(directory: string, reads: Reads): AsyncGenerator<string> {
    const hasLock = (each: string): boolean => this.files.diskStamp(reads.note(`${each}/${lockFileName}`)) !== "";
    const own = await this.ownEnvironment(directory);
    const isRunElsewhere = own.workingDirectory !== undefined;
    if (isRunElsewhere) yield* placesOf(own).filter(hasLock);
    yield directory;
    yield* ancestorsOf(directory).slice(1).filter(hasLock);
    const all = await this.environments.of(directory);
    const roots = new Set([...followed(all, this.settings.environment), ...all].flatMap(placesOf));
    roots.delete(directory);
    for (const root of roots) if (hasLock(root)) yield root;
    yield* all.slice(0, 1).map((each) => each.directory);
  }
}

/** Where `init` leaves an environment's lock file. A unit has its providers in its working copy. */
function placesOf({ workingDirectory, directory }: Environment): readonly string[] {
  return workingDirectory === undefined ? [directory] : [workingDirectory, directory];
}

function areSame(a: Environment["extraFiles"], b: Environment["extraFiles"]): boolean {
  return a.length === b.length && a.every(({ name, content }, at) => name === b[at]?.name && content === b[at].content);
}

/** The kept result for `key`, unless a file that it came from has changed. */
function derive<T>(
  kept: Recent<Derived<T>>,
  key: string,
  files: EditorFiles,
  compute: (reads: Reads) => T,
): Derived<T> {
  const reads = new Reads(files);
  return kept.use(
    key,
    () => ({ reads, value: compute(reads) }),
    (known) => known.reads.isCurrent(),
  );
}

function descendants(node: ModuleNode): readonly ModuleNode[] {
  return [...node.children.values()].flatMap((child) => [child, ...descendants(child)]);
}
