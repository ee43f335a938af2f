import type { Backend, ListOptions } from "@landform/backends";
import { type Diagnostic, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import { openBackend, type Project } from "@landform/project";
import { rootError } from "@landform/repository/roots";

interface RootWorkspaces {
  /** Opened for reading, so it creates no workspace. */
  readonly backend: Backend;
  /** Most backends list `default` even if it has no state. */
  readonly names: readonly string[];
  /**
   * Whether tags or a prefix select the workspaces on a server, so that they may be another configuration's.
   * Otherwise the backend's key selects them, and all belong to the root.
   */
  readonly mayBeShared: boolean;
}

export interface WorkspaceListing extends WithDiagnostics<RootWorkspaces | undefined> {
  /** Whether the error is that the credentials may not list. */
  readonly isDenied?: boolean;
}

/** List the workspaces in the backend of a root's project, without reading a state. A denied listing is an error. */
export async function workspacesOfRoot(project: Project, options?: ListOptions): Promise<WorkspaceListing> {
  const backendAccess = { ...project.backendAccess, readOnly: true };
  const { value: backend, diagnostics: problems } = await openBackend({ ...project, backendAccess });
  if (backend === undefined) return { value: undefined, diagnostics: problems };
  const { value: names, diagnostics, isDenied } = await backend.workspaces(options);
  if (isDenied) return { value: undefined, diagnostics: [listingDenied], isDenied };
  if (hasErrors(diagnostics)) return { value: undefined, diagnostics };
  const mayBeShared = backend.mapping?.kind === "tags" || backend.mapping?.kind === "prefix";
  return { value: { backend, names, mayBeShared }, diagnostics };
}

const listingDenied: Diagnostic = rootError(
  "Access denied",
  "These credentials may not list the workspaces of the backend.",
);
