import { readdir } from "node:fs/promises";
import type { Provider } from "@landform/addrs";
import { type AnalyzedModule, KeptFiles, sourceFile } from "@landform/analysis";
import { type ConfigFiles, type ModuleNode, nodeConfigFiles } from "@landform/config";
import { analyzeDirectory, chooseDialect } from "@landform/project";
import type { ProviderSchemas } from "@landform/provider-protocol";
import type { Environment } from "@landform/system";
import type { ClientCapabilities } from "vscode-languageserver";
import { Document } from "./document.js";
import { findSchemas } from "./schemas.js";
import { defaultSettings } from "./settings.js";
import type { Caller, Settings, Workspace } from "./workspace.js";

/** The files on disk, with the editor's open documents over them. */
export class EditorWorkspace implements Workspace {
  folders: readonly string[] = [];
  settings: Settings = defaultSettings;
  client: ClientCapabilities = {};
  readonly env: Environment;
  readonly #disk = new KeptFiles(nodeConfigFiles);
  readonly #open = new Map<string, Uint8Array>();
  readonly #modules = new Map<string, Promise<AnalyzedModule>>();
  readonly #listeners: (() => void)[] = [];

  readonly files: ConfigFiles = {
    list: (directory) => this.#disk.list(directory),
    read: async (path) => this.#open.get(path) ?? this.#disk.read(path),
    realPath: (directory) => this.#disk.realPath(directory),
  };

  constructor(env: Environment) {
    this.env = env;
  }

  /** `text` is undefined when the editor closes the file. */
  edit(path: string, text: string | undefined): void {
    if (text === undefined) this.#open.delete(path);
    else this.#open.set(path, new TextEncoder().encode(text));
    this.#disk.forget(path);
    this.#modules.clear();
    for (const listener of this.#listeners) listener();
  }

  async document(path: string): Promise<Document | undefined> {
    const bytes = await this.files.read(path);
    return bytes && new Document(sourceFile(path, bytes));
  }

  module(directory: string): Promise<AnalyzedModule> {
    const { files, env } = this;
    const module =
      this.#modules.get(directory) ??
      chooseDialect({ directory, env, program: "landform" }).then(({ dialect }) =>
        analyzeDirectory(directory, { dialect, files, env }),
      );
    this.#modules.set(directory, module);
    return module;
  }

  async callers(directory: string): Promise<readonly Caller[]> {
    const directories = (await Promise.all(this.folders.map(directoriesIn))).flat();
    const modules = await Promise.all(directories.map((each) => this.module(each)));
    const calls = modules.flatMap((module) => descendants(module.root).map((node) => ({ module, node })));
    const called = new Set(calls.map(({ node }) => node.module.directory));
    return calls.filter(({ module, node }) => node.module.directory === directory && !called.has(module.directory));
  }

  schemas(module: AnalyzedModule, provider: Provider): Promise<ProviderSchemas | undefined> {
    return findSchemas(module, provider, this.env);
  }

  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }
}

function descendants(node: ModuleNode): readonly ModuleNode[] {
  return [...node.children.values()].flatMap((child) => [child, ...descendants(child)]);
}

async function directoriesIn(directory: string): Promise<readonly string[]> {
  const entries = await readdir(directory, { withFileTypes: true }).catch(() => []);
  const below = entries.filter((entry) => entry.isDirectory() && !/^(?:\.|node_modules$)/.test(entry.name));
  return [directory, ...(await Promise.all(below.map(({ name }) => directoriesIn(`${directory}/${name}`)))).flat()];
}
