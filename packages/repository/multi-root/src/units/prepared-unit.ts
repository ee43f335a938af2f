import { currentWorkspace } from "@landform/project";
import type { FoundStates } from "@landform/repository/units";
import type { Root } from "../root.js";
import type { HookContext } from "./unit-hooks.js";

/** A unit whose working copy is up to date. It may still need `init`. */
export interface PreparedUnit extends HookContext {
  /** The options with which to open the working copy as a project. */
  readonly options: Root["options"];
  /** Why the dialect in `options` was chosen, for messages. */
  readonly dialectReason: string;
  readonly states: FoundStates;
}

/** Read the selected workspace again. Call this after hooks, because a hook may run `workspace select`. */
export async function withCurrentWorkspace(options: Root["options"]): Promise<Root["options"]> {
  return { ...options, workspace: await currentWorkspace(options.env ?? {}, options.directory) };
}
