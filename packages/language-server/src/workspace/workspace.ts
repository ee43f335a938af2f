import { posix } from "node:path";
import { formatProvider, type Provider } from "@landform/addrs";
import { type AnalyzedModule, isConfigurationFile, sourceFile } from "@landform/analysis";
import type { ModuleNode } from "@landform/config";
import type { Dialect } from "@landform/dialect";
import { dataDirectoryOf, lockFileName } from "@landform/installer";
import { analyzeDirectory, chooseDialect, currentWorkspace, pinFiles } from "@landform/project";
import type { ProviderSchemas } from "@landform/provider-protocol";
import { ancestorsOf, type Environment, withSlashes } from "@landform/system";
import type { ClientCapabilities } from "vscode-languageserver";
import { CallIndex } from "./call-index.js";
import { Document } from "./document.js";
import { EditorFiles, type OpenFile, Reads } from "./editor-files.js";
import { type FoundProvider, lockedVersion, ProviderFinder, type ProviderRequest } from "./providers.js";
import { Recent } from "./recent.js";

/** From `initializationOptions`, and then from the section `landform` of the editor's configuration. */
export interface Settings {
  /** Providers may be started. Only `initializationOptions` can set it to false. */
  readonly trusted: boolean;
  /** Read after the automatic ones. A relative path counts in each root module that has such a file. */
  readonly variableFiles: readonly string[];
  readonly inlayHints: boolean;
}

export interface Caller {
  readonly module: AnalyzedModule;
  /** The called module in the tree of `module`. */
  readonly node: ModuleNode;
}

/** A result, with the files that it came from. */
type Derived<T> = { readonly reads: Reads; readonly value: T };
type ProvidersByName = Map<string, Promise<FoundProvider | undefined>>;

const mostModules = 500;
/** Each caller is loaded again after a keystroke in a module, so work that follows keystrokes asks for no more. */
export const fewCalls = 20;

/** What every request reads. Paths are absolute and have slashes. An open file is read from the editor, not the disk. */
export class Workspace {
  folders: readonly string[] = [];
  settings: Settings = { trusted: true, variableFiles: [], inlayHints: true };
  client: ClientCapabilities = {};
  readonly files = new EditorFiles();
  readonly open: ReadonlyMap<string, OpenFile> = this.files.open;
  readonly env: Environment;
  /** Aborted when the editor shuts the server down. */
  readonly signal: AbortSignal;
  readonly #savedFiles = new EditorFiles();
  readonly #modules = new Recent<Derived<Promise<AnalyzedModule>>>(mostModules);
  readonly #dialects = new Recent<Derived<Promise<Dialect>>>(mostModules);
  readonly #loaded = new WeakMap<AnalyzedModule, Derived<ProvidersByName>>();
  readonly #documents = new WeakMap<Uint8Array, Document>();
  readonly #calls = new CallIndex(this.files);
  readonly #providers: ProviderFinder;
  readonly #listeners: (() => void)[] = [];
  readonly #saveListeners: ((path: string) => void)[] = [];

  constructor(env: Environment, signal: AbortSignal) {
    this.env = env;
    this.signal = signal;
    this.#providers = new ProviderFinder(env);
  }

  /** `content` is undefined when the editor closes the file. */
  edit(path: string, content: Parameters<EditorFiles["edit"]>[1]): void {
    const wasOpen = this.open.has(path);
    this.files.edit(path, content);
    // A file that was never saved appears in its directory while it is open.
    const changed = wasOpen === this.open.has(path) || this.files.diskStamp(path) !== "" ? path : posix.dirname(path);
    for (const [directory, { reads }] of this.#modules)
      if (reads.stamps.has(path) || reads.stamps.has(changed)) this.#modules.delete(directory);
    this.notify();
  }

  /** Drop the modules whose files have changed on disk. Returns whether there were any. */
  checkDisk(isReported = false): boolean {
    this.#calls.expire(isReported);
    const before = this.#modules.size;
    for (const [directory, { reads }] of this.#modules) if (!reads.isCurrent()) this.#modules.delete(directory);
    return this.#modules.size < before;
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
    const document = known?.file.path === path ? known : new Document(sourceFile(path, bytes));
    this.#documents.set(bytes, document);
    return document;
  }

  /** The directory as a root module. The same object is returned until a file that it read changes. */
  module(directory: string): Promise<AnalyzedModule> {
    return derive(this.#modules, directory, this.files, (reads) => this.#load(directory, reads)).value;
  }

  /** Count `path` among the files that `module` has read. */
  dependsOn(module: AnalyzedModule, path: string): void {
    this.#loaded.get(module)?.reads.note(path);
  }

  /** The first `most` calls of the directory, direct or not, from the modules in the folders that no other one calls. */
  async callers(directory: string, most = Number.POSITIVE_INFINITY): Promise<readonly Caller[]> {
    const possibleCallers = await this.#calls.search(this.folders);
    const callsOf = async (called: string, caller: string): Promise<readonly Caller[]> => {
      const module = await this.module(caller);
      return descendants(module.root).flatMap((node) => (node.module.directory === called ? [{ module, node }] : []));
    };
    const isCalled = async (called: string): Promise<boolean> => {
      for (const caller of possibleCallers(called)) if ((await callsOf(called, caller)).length > 0) return true;
      return false;
    };
    const calls: Caller[] = [];
    // One at a time, so that other requests are answered in between.
    for (const caller of possibleCallers(directory))
      if (calls.length < most && !(await isCalled(caller))) calls.push(...(await callsOf(directory, caller)));
    return calls.slice(0, most);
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

  async #load(directory: string, reads: Reads): Promise<AnalyzedModule> {
    const { env } = this;
    const data = dataDirectoryOf(directory, env);
    for (const file of [directory, data.modulesManifest, data.workspaceName]) reads.note(withSlashes(file));
    const dialect = await this.#dialect(directory, reads);
    const workspace = await currentWorkspace(env, directory);
    const module = await analyzeDirectory(directory, { dialect, files: reads, env, workspace });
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

  /** A directory without a lock file borrows from the roots that contain it or call it, the initialized ones first. */
  async *#rootsOf(directory: string, reads: Reads): AsyncGenerator<string> {
    const hasLock = (each: string): boolean => this.files.diskStamp(reads.note(`${each}/${lockFileName}`)) !== "";
    yield directory;
    yield* ancestorsOf(directory).slice(1).filter(hasLock);
    const callers = (await this.#calls.search(this.folders))(directory);
    for (const caller of callers) if (hasLock(caller)) yield caller;
    yield* callers.slice(-1);
  }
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
