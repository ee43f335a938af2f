import type { Connection, ServerCapabilities } from "vscode-languageserver";
import type { Workspace } from "./workspace/workspace.js";

/** A group of requests that the server answers. */
export interface Feature {
  readonly capabilities: ServerCapabilities;
  register(connection: Connection, workspace: Workspace): void;
}
