import path from "node:path";
import { type Backend, LocalBackend } from "@landform/backends";
import type { Diagnostic } from "@landform/diagnostics";
import { commandOf } from "@landform/dialect";
import type { SideObjects } from "@landform/state";
import { type BackendRecord, readBackendRecord } from "../backend/backend-record.js";
import { type BackendSettings, createBackend } from "../backend/open-backend.js";
import type { Project } from "../project.js";
import { copiesDirectory, copyFiles } from "../state/copies/copy-files.js";
import type { CopyObjects } from "../state/copies/copy-names.js";
import { deleteCopies, findCopies, sideObjectsForCopies } from "../state/copies/copy-objects.js";
import { deleteMachineCopies } from "../state/copies/machine-copies.js";

export interface MigratedFrom {
  readonly backend: Backend;
  /** The copies that this machine has of one of that backend's states. */
  readonly machineCopies?: (workspace: string, lineage: string) => SideObjects | undefined;
}

/** Call once a state is in its new backend. Copies of version 1 stay, and so do those that cannot be deleted. */
export async function deleteMigratedCopies(
  { backend, machineCopies }: MigratedFrom,
  workspace: string,
  lineage: string,
): Promise<readonly Diagnostic[]> {
  const objects = await placeOfCopies(backend, workspace);
  const found = await findCopies(objects);
  const copies = found.kind === "done" ? found.value.filter(({ label }) => label !== undefined) : [];
  if (objects !== undefined) await deleteCopies(objects, copies);
  const files = machineCopies?.(workspace, lineage);
  return files === undefined ? [] : deleteMachineCopies(files);
}

/** After a migration: name the copies that commands can no longer reach. Both backends may be the same place. */
export async function reportLeftCopies(from: Backend, to: Backend, project: Project): Promise<readonly Diagnostic[]> {
  const list = await describeCopies(from, project, async (copies, workspace) => {
    if (!(await to.workspaces()).value.includes(workspace)) return copies;
    const reached = await findCopies(await placeOfCopies(to, workspace));
    return copies.filter(({ id }) => reached.kind !== "done" || !reached.value.some((copy) => copy.id === id));
  });
  if (list === "") return [];
  const cure =
    from instanceof LocalBackend
      ? "Delete each directory when you no longer need it."
      : `Initialize the earlier configuration in another directory. ${discardAdvice(project)}`;
  const detail = `These earlier states may hold secrets, and nothing will delete them:${list}\n\n${cure}`;
  return [{ severity: "warning", summary: "Copies of the state stay with the previous backend", detail }];
}

const placeArguments = ["bucket", "key", "prefix", "storage_account_name", "container_name"];
const encryptionArguments = [
  ...["encrypt", "kms_key_id", "sse_customer_key"],
  ...["encryption_key", "kms_encryption_key"],
  ...["customer_provided_key", "encryption_scope"],
];

/** After `init` has recorded the `current` settings: if they encrypt the same states in another way, name their copies. */
export async function reportCopiesWithOldKeys(
  before: BackendRecord,
  current: BackendSettings,
  project: Project,
): Promise<readonly Diagnostic[]> {
  const { value: after } = await readBackendRecord(project.dataDirectory.backendState);
  const hasChanged = (name: string) => (before.config[name] || "") !== (after?.config[name] || "");
  if (placeArguments.some(hasChanged) || !encryptionArguments.some(hasChanged)) return [];
  const { value: backend } = await createBackend(current, project);
  const list = backend === undefined ? "" : await describeCopies(backend, project);
  if (list === "") return [];
  const detail = `The backend's new encryption does not apply to copies from before the change:${list}\n\n${discardAdvice(project)}`;
  return [{ severity: "warning", summary: "Copies of the state keep their old encryption", detail }];
}

/** A line for each workspace that has selected copies, or whose copies cannot be listed. */
async function describeCopies(
  backend: Backend,
  { directory }: Project,
  select = async (copies: readonly CopyObjects[], _workspace: string) => copies,
): Promise<string> {
  let list = "";
  for (const workspace of (await backend.workspaces()).value) {
    const place =
      backend instanceof LocalBackend
        ? path.relative(directory, copiesDirectory(backend.statePaths(workspace).writePath))
        : `workspace ${workspace}`;
    const found = await findCopies(await placeOfCopies(backend, workspace));
    if (found.kind !== "done") list += `\n  - ${place}: any that exist (they cannot be listed: ${found.message})`;
    const copies = found.kind === "done" && found.value.length > 0 ? await select(found.value, workspace) : [];
    if (copies.length > 0) list += `\n  - ${place}: ${copies.map(({ id }) => id).join(", ")}`;
  }
  return list;
}

async function placeOfCopies(backend: Backend, workspace: string): Promise<SideObjects | undefined> {
  if (backend instanceof LocalBackend) return copyFiles(backend.statePaths(workspace).writePath);
  // A server keeps versions instead.
  if (backend.mapping !== undefined) return undefined;
  const { value: store } = await backend.open(workspace);
  return store && sideObjectsForCopies(store);
}

function discardAdvice({ dialect }: Project): string {
  return `To delete the copies, run this in each workspace:\n  ${commandOf(dialect)} state recover -discard copies`;
}
