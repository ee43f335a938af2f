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

/** What the keys of all workspaces start with. */
export function stateFolder({ prefix }: StateLayout): string {
  return path.posix.join("/", prefix, "/").slice(1);
}
