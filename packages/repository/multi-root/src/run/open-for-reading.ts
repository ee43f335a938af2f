import { missingArguments } from "@landform/backends";
import { type Diagnostic, hasErrors, type SourceLookup, type WithDiagnostics } from "@landform/diagnostics";
import { commandOf } from "@landform/dialect";
import {
  type BackendSettings,
  backendSetup,
  declaredBackend,
  openBackend,
  type Project,
  wasWorkspaceRefused,
  withBackend,
} from "@landform/project";
import { rootsFileName } from "@landform/repository";
import { rootError } from "@landform/repository/roots";
import { backendOfRoot, openUninitialized } from "@landform/repository/states";
import type { Root } from "../root.js";

/** A root whose state can be opened. */
export interface ReadableRoot {
  /** Its backend is resolved, and creates no workspace. */
  readonly project: Project;
  readonly settings: BackendSettings;
  /** False if the backend is the one that the files describe, to which an `init` could add arguments. */
  readonly isInitialized: boolean;
  /** A remote module is not installed. */
  readonly lacksModules: boolean;
}

type Backend = Pick<ReadableRoot, "settings" | "isInitialized">;

interface Reading {
  readonly needsInit?: boolean;
  /** The backend of another workspace of this root, which is known already. */
  readonly backend?: Backend;
}

/** Load a root with the backend that `init` has set up, or else with the one that its files describe. */
export async function openForReading(
  root: Root,
  { needsInit = false, backend: known }: Reading = {},
): Promise<WithDiagnostics<ReadableRoot | undefined> & { readonly sources: SourceLookup }> {
  const { project: loaded, lacksModules } = await openUninitialized(root, undefined);
  const { rootErrors, lookup: sources } = loaded;
  // With a part of the files unread, another state than the right one might be found.
  if (hasErrors(rootErrors)) return { value: undefined, diagnostics: rootErrors, sources };
  const { value: backend, diagnostics } = known
    ? { value: known, diagnostics: [] }
    : await findBackend(loaded, root.backendConfig ?? [], needsInit);
  if (backend === undefined) return { value: undefined, diagnostics, sources };
  const reader = { ...loaded, backendAccess: { ...loaded.backendAccess, readOnly: true } };
  const project = withBackend(reader, { ...backend.settings, kind: "resolved" });
  return { value: { ...backend, project, lacksModules }, diagnostics, sources };
}

async function findBackend(
  project: Project,
  backendConfig: readonly string[],
  needsInit: boolean,
): Promise<WithDiagnostics<Backend | undefined>> {
  const { value: recorded, diagnostics } = await backendOfRoot(project, backendConfig);
  if (recorded) return { value: { settings: recorded, isInitialized: !wasWorkspaceRefused(project) }, diagnostics };
  const setup = needsInit ? undefined : await backendSetup(project, undefined, { mayBePartial: true });
  if (setup?.value?.kind !== "initial") return { value: undefined, diagnostics };
  const { value: declared, diagnostics: problems } = await declaredBackend(project, backendConfig);
  if (declared === undefined) return { value: undefined, diagnostics: problems };
  const { type, config } = declared;
  const missing = missingArguments({ ...project, type: type.name, config });
  if (missing.length > 0 || !declared.isComplete)
    return { value: undefined, diagnostics: [incompleteBackendError(project, missing)] };
  return { value: { settings: { type, config }, isInitialized: false }, diagnostics: problems };
}

/** An error if a root lacks `init` and has no state. It is for a command that would not read the state otherwise. */
export async function missingStateErrors({ project, isInitialized }: ReadableRoot): Promise<readonly Diagnostic[]> {
  if (isInitialized) return [];
  const { value: backend } = await openBackend(project);
  const stored = await (await backend?.open(project.workspace))?.value?.read();
  // Credentials that may only see locks cannot tell.
  const isMissing = stored !== undefined && !hasErrors(stored.diagnostics) && !stored.value?.length;
  return isMissing ? [missingStateError(project)] : [];
}

export function missingStateError({ dialect }: Project): Diagnostic {
  return rootError(
    "State is not read",
    `This root is not initialized, and no state is stored where its files point. Either it has never been applied, or init needs a -backend-config. Run "${commandOf(dialect)} init" as you usually do, or set backend_config or backend_files in ${rootsFileName}.`,
  );
}

function incompleteBackendError({ dialect }: Project, missing: readonly string[]): Diagnostic {
  const lack = missing.length > 0 ? `has no ${missing.join(" or ")}` : "is incomplete or invalid";
  const setting = missing.includes("workspace") ? "workspace" : "backend_config or backend_files";
  return rootError(
    "State is not read",
    `This root is not initialized, and its backend block ${lack}. Run "${commandOf(dialect)} init" as you usually do, or set ${setting} in ${rootsFileName}.`,
  );
}
