import type { Provider } from "@landform/addrs";
import type { AnalyzedModule } from "@landform/analysis";
import type { ConfigFiles, ModuleNode } from "@landform/config";
import type { ProviderSchemas } from "@landform/provider-protocol";
import type { Environment } from "@landform/system";
import type { ClientCapabilities } from "vscode-languageserver";
import type { Document } from "./document.js";

/** What every feature reads. Paths are absolute and have slashes. An open file is read from the editor, not the disk. */
export interface Workspace {
  readonly folders: readonly string[];
  readonly files: ConfigFiles;
  readonly env: Environment;
  readonly settings: Settings;
  /** What the editor supports. */
  readonly client: ClientCapabilities;
  /** The files that are open in the editor, by path. The one that was edited last comes last. */
  readonly open: ReadonlyMap<string, OpenFile>;
  /** Aborted when the editor shuts the server down. */
  readonly signal: AbortSignal;
  document(path: string): Promise<Document | undefined>;
  /** The directory as a root module. The same object is returned until a file that it read changes. */
  module(directory: string): Promise<AnalyzedModule>;
  /** Count `path` among the files that `module` has read. */
  dependsOn(module: AnalyzedModule, path: string): void;
  /**
   * Every call of the directory, direct or not, from the modules in the folders that no other one calls. Each of those
   * is loaded again after a keystroke in the directory, so work that follows keystrokes asks for the first `most`.
   */
  callers(directory: string, most?: number): Promise<readonly Caller[]>;
  /** The schemas of a provider that `module` uses, if they are cached, embedded or installed. */
  schemas(module: AnalyzedModule, provider: Provider): Promise<ProviderSchemas | undefined>;
  /** `listener` is called after a file or a setting has changed. */
  onChange(listener: () => void): void;
}

export interface OpenFile {
  /** As the editor spells it. */
  readonly uri: string;
  readonly version: number;
  /** It has changed since it was opened. */
  readonly isEdited: boolean;
}

export interface Caller {
  readonly module: AnalyzedModule;
  /** The called module in the tree of `module`. */
  readonly node: ModuleNode;
}

/** From `initializationOptions`, and then from the section `landform` of the editor's configuration. */
export interface Settings {
  /** Providers may be started. Only `initializationOptions` can set it to false. */
  readonly trusted: boolean;
  /** Read after the automatic ones. A relative path counts in each root module that has such a file. */
  readonly variableFiles: readonly string[];
  readonly inlayHints: boolean;
}
