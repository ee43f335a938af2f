import { posix } from "node:path";
import { formatProvider, type Provider } from "@landform/addrs";
import { type AnalyzedModule, isConfigurationFile, sourceFile } from "@landform/analysis";
import { type ModuleNode, nodeConfigFiles } from "@landform/config";
import type { Dialect } from "@landform/dialect";
import { dataDirectoryOf, lockFileName } from "@landform/installer";
import { analyzeDirectory, chooseDialect, currentWorkspace, pinFiles } from "@landform/project";
import type { ProviderSchemas } from "@landform/provider-protocol";
import { ancestorsOf, type Environment, withSlashes } from "@landform/system";
import type { ClientCapabilities } from "vscode-languageserver";
import { CallIndex } from "./call-index.js";
import { Document } from "./document.js";
import { EditorFiles, Reads } from "./editor-files.js";
import { Recent } from "./recent.js";
import { SchemaFinder } from "./schemas.js";
import { defaultSettings } from "./settings.js";
import type { Caller, OpenFile, Settings, Workspace } from "./workspace.js";

interface Loaded {
  readonly reads: Reads;
  /** By `formatProvider`. */
  readonly schemas: Map<string, Promise<ProviderSchemas | undefined>>;
}

interface Choice {
  /** Of the directory's own evidence. */
  readonly stamp: string;
  /** The lock files of the roots that it may follow. */
  readonly borrowed: Reads;
  readonly dialect: Promise<Dialect>;
}

const mostModules = 500;

/** Loads modules when they are asked for, and again after a file that they read has changed. */
export class EditorWorkspace implements Workspace {
  folders: readonly string[] = [];
  settings: Settings = defaultSettings;
  client: ClientCapabilities = {};
  readonly files = new EditorFiles();
  readonly open: ReadonlyMap<string, OpenFile> = this.files.open;
  readonly env: Environment;
  readonly signal: AbortSignal;
  readonly #modules = new Recent<{ readonly reads: Reads; readonly module: Promise<AnalyzedModule> }>(mostModules);
  readonly #dialects = new Recent<Choice>(mostModules);
  readonly #loaded = new WeakMap<AnalyzedModule, Loaded>();
  readonly #documents = new WeakMap<Uint8Array, Document>();
  readonly #calls = new CallIndex(this.files);
  readonly #schemas: SchemaFinder;
  readonly #listeners: (() => void)[] = [];

  constructor(env: Environment, signal: AbortSignal) {
    this.env = env;
    this.signal = signal;
    this.#schemas = new SchemaFinder(env);
  }

  /** `content` is undefined when the editor closes the file. */
  edit(path: string, content: Parameters<EditorFiles["edit"]>[1]): void {
    const wasOpen = this.open.has(path);
    this.files.edit(path, content);
    // A file that was never saved appears in its directory while it is open.
    const changed = wasOpen === this.open.has(path) || this.files.diskStamp(path) !== "" ? path : posix.dirname(path);
    this.#modules.deleteWhere(({ reads }) => reads.stamps.has(path) || reads.stamps.has(changed));
    this.notify();
  }

  /** Drop the modules whose files have changed on disk. Returns whether there were any. */
  checkDisk(isReported = false): boolean {
    this.#calls.expire(isReported);
    return this.#modules.deleteWhere(({ reads }) => !reads.isCurrent());
  }

  /** Free what has not been used since the previous call. */
  age(): void {
    const inUse = new Set([...this.open.keys()].map(posix.dirname));
    for (const cache of [this.#modules, this.#dialects, this.files.contents, this.#schemas.known]) cache.age(inUse);
  }

  notify(): void {
    for (const listener of this.#listeners) listener();
  }

  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  async document(path: string): Promise<Document | undefined> {
    const bytes = await this.files.read(path);
    if (bytes === undefined) return undefined;
    const known = this.#documents.get(bytes);
    const document = known?.file.path === path ? known : new Document(sourceFile(path, bytes));
    this.#documents.set(bytes, document);
    return document;
  }

  module(directory: string): Promise<AnalyzedModule> {
    const load = () => {
      const reads = new Reads(this.files);
      return { reads, module: this.#load(directory, reads) };
    };
    return this.#modules.get(directory, load, ({ reads }) => reads.isCurrent()).module;
  }

  dependsOn(module: AnalyzedModule, path: string): void {
    this.#loaded.get(module)?.reads.note(path);
  }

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

  schemas(module: AnalyzedModule, provider: Provider): Promise<ProviderSchemas | undefined> {
    const { reads, schemas }: Loaded = this.#loaded.get(module) ?? { reads: new Reads(this.files), schemas: new Map() };
    const roots = this.#rootsOf(module.directory, reads);
    const name = formatProvider(provider);
    const found =
      schemas.get(name) ?? this.#schemas.find({ module, provider, roots, reads, mayStart: this.settings.trusted });
    schemas.set(name, found);
    return found;
  }

  async #load(directory: string, reads: Reads): Promise<AnalyzedModule> {
    const { env } = this;
    const data = dataDirectoryOf(directory, env);
    for (const file of [directory, data.modulesManifest, data.workspaceName]) reads.note(withSlashes(file));
    const dialect = await this.#dialect(directory, reads);
    const workspace = await currentWorkspace(env, directory);
    const module = await analyzeDirectory(directory, { dialect, files: reads, env, workspace });
    this.#loaded.set(module, { reads, schemas: new Map() });
    return module;
  }

  /** The choice follows the saved files, so it is made again after a save, and not after a keystroke. */
  async #dialect(directory: string, reads: Reads): Promise<Dialect> {
    const names = ((await nodeConfigFiles.list(directory)) ?? []).filter(isConfigurationFile);
    const evidence = [
      ...[...names, lockFileName].map((name) => `${directory}/${name}`),
      ...ancestorsOf(directory).flatMap((each) => pinFiles.map((name) => posix.join(each, name))),
    ];
    const isTofuOpen = this.files.openIn(directory).some((name) => /\.tofu(?:test\.hcl|\.json)?$/.test(name));
    const stamp = [isTofuOpen, ...evidence.map((file) => this.files.diskStamp(reads.note(file)))].join();
    const choose = (): Choice => {
      const borrowed = new Reads(this.files);
      return { stamp, borrowed, dialect: this.#choose(directory, isTofuOpen, borrowed) };
    };
    const choice = this.#dialects.get(
      directory,
      choose,
      (known) => known.stamp === stamp && known.borrowed.isCurrent(),
    );
    const dialect = await choice.dialect;
    for (const file of choice.borrowed.stamps.keys()) reads.note(file);
    return dialect;
  }

  async #choose(directory: string, isTofuOpen: boolean, borrowed: Reads): Promise<Dialect> {
    const options = { directory, env: this.env, program: "landform" };
    const own = await chooseDialect(options);
    if (isTofuOpen && own.dialect.name !== "tofu") return (await chooseDialect({ ...options, asked: "tofu" })).dialect;
    if (isTofuOpen || own.isDefault !== true) return own.dialect;
    for await (const root of this.#rootsOf(directory, borrowed))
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

function descendants(node: ModuleNode): readonly ModuleNode[] {
  return [...node.children.values()].flatMap((child) => [child, ...descendants(child)]);
}
