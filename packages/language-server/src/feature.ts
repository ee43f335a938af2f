import type { CodeAction, CodeActionParams, Connection, ServerCapabilities } from "vscode-languageserver";
import type { Document } from "./workspace/document.js";
import type { Workspace } from "./workspace/workspace.js";

/**
 * A group of requests that the server answers. The protocol has one handler for each request, so the server itself
 * handles, and announces, those that several features contribute to: hover, code actions and commands.
 */
export interface Feature {
  readonly capabilities?: ServerCapabilities;
  register?(connection: Connection, workspace: Workspace): void;
  /** A section in Markdown. The sections are joined in the order of `features`. */
  hover?(document: Document, byte: number, workspace: Workspace): Promise<string | undefined>;
  codeActions?(document: Document, params: CodeActionParams, workspace: Workspace): Promise<CodeAction[]>;
  readonly commands?: Readonly<Record<string, (args: readonly unknown[], workspace: Workspace) => Promise<unknown>>>;
}
