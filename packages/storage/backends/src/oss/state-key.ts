import path from "node:path";
import { defaultWorkspace } from "../backend.js";

export interface StateLayout {
  readonly prefix: string;
  readonly key: string;
}

export const defaultLayout: StateLayout = { prefix: "env:", key: "terraform.tfstate" };

/** `PREFIX/KEY` for the default workspace, and `PREFIX/WORKSPACE/KEY` for the others. */
export function stateKey({ prefix, key }: StateLayout, workspace: string): string {
  return path.posix.join(prefix, workspace === defaultWorkspace ? "" : workspace, key);
}

/** Where workspaces are listed. Without a prefix nothing is found there, so other roots' folders are no workspaces. */
export function stateFolder({ prefix }: StateLayout): string {
  return path.posix.normalize(`${prefix}/`);
}
