import { formatResource } from "@landform/addrs";
import { type Backend, defaultWorkspace, stateLocation } from "@landform/backends";
import { Limiter } from "@landform/dag";
import { hasErrors } from "@landform/diagnostics";
import { openBackend, type Project, settingsInUse } from "@landform/project";
import { rootsFileName } from "@landform/repository";
import type { Picture } from "@landform/repository/picture";
import { pathOf } from "@landform/repository/roots";
import { StateManager } from "@landform/state";
import { matchesName } from "@landform/system";
import type { LoadedRoot } from "../loaded-root.js";
import type { RootsRun } from "../root.js";
import type { SelectedRoots } from "./select-roots.js";

/** Each name costs a read of its state, so the note stops at this many workspaces of a root, and this many roots. */
const mostNamed = 5;

/** A line that names the workspaces which a run of the selected roots leaves out. Undefined if none is known. */
export async function leftOutWorkspacesNote(set: SelectedRoots, run: RootsRun): Promise<string | undefined> {
  const selected = new Set(set.selected);
  // Whoever selects only some environments of a directory expects to leave out the rest.
  const whole = [...Map.groupBy([...set.allRoots.values()], pathOf)].filter(([, roots]) =>
    roots.every(({ name }) => selected.has(name)),
  );
  const limiter = new Limiter(run.rootParallelism);
  const described = await Promise.all(
    whole.map(async ([directory, environments]) => {
      const roots = environments.flatMap(({ name, former }) => (former ? [] : (set.roots.get(name) ?? [])));
      const list = async (root: LoadedRoot) =>
        run.signal.aborted ? [] : ((await undeclaredWorkspaces(root, set.picture, mostNamed + 1)) ?? []);
      const lists = await Promise.all((await oneForEachBackend(roots)).map((root) => limiter.run(() => list(root))));
      const names = [...new Set(lists.flat())];
      return names.length === 0 ? [] : [`${directory} (${abbreviated(names)})`];
    }),
  );
  const parts = described.flat();
  if (parts.length === 0) return undefined;
  const hasStack = whole.some(([, [root]], index) => root?.settings.deployment && described[index]?.length);
  const ofStack = hasStack ? " In a Terraform Stack, each needs a deployment block." : "";
  return `Not planned: other workspaces of ${abbreviated(parts)}. Declare them in ${rootsFileName}, or select one with TF_WORKSPACE.${ofStack}`;
}

/**
 * The first `limit` workspaces in a root's backend that hold something of its configuration, and that belong to no root
 * or stage. Undefined if the listing fails. This takes no lock, and writes and reports nothing.
 */
export async function undeclaredWorkspaces(
  root: Pick<LoadedRoot, "project" | "settings">,
  picture: Picture,
  limit = Number.POSITIVE_INFINITY,
): Promise<readonly string[] | undefined> {
  const backendAccess = { ...root.project.backendAccess, readOnly: true };
  const project = { ...root.project, backendAccess, onNotice: undefined };
  const { value: backend } = await openBackend(project);
  if (backend === undefined) return undefined;
  if (!backend.hasWorkspaces) return [];
  const listed = await backend.workspaces();
  if (hasErrors(listed.diagnostics)) return undefined;

  const stages = [...(root.settings.stages ?? [])];
  const unowned: string[] = [];
  for (const workspace of listed.value.filter((name) => name !== project.workspace)) {
    const location = await locationOf(project, workspace);
    const owners = location === undefined ? rootsWithWorkspace(workspace, picture) : await picture.ownersOf(location);
    stages.push(...owners.flatMap(({ name }) => picture.roots.get(name)?.settings.stages ?? []));
    if (owners.length === 0) unowned.push(workspace);
  }
  const found: string[] = [];
  for (const name of unowned) {
    const isStage = stages.some(({ workspace }) => workspace !== undefined && matchesName(name, workspace));
    if (found.length < limit && !isStage && (await mayBelongTo(project, backend, name))) found.push(name);
  }
  return found;
}

async function oneForEachBackend(roots: readonly LoadedRoot[]): Promise<readonly LoadedRoot[]> {
  if (roots.length === 1) return roots;
  const byBackend = new Map<string, LoadedRoot>();
  for (const root of roots) {
    const location = await locationOf(root.project, defaultWorkspace);
    byBackend.set(location === undefined ? root.name : `${location.server} ${location.key}`, root);
  }
  return [...byBackend.values()];
}

async function locationOf(project: Project, workspace: string) {
  const { value: used } = await settingsInUse(project);
  return used && stateLocation({ ...project, workspace, type: used.type.name, config: used.config });
}

/** For a backend whose states have no known location, the names of the workspaces have to do. */
function rootsWithWorkspace(workspace: string, { roots }: Picture) {
  return [...roots.values()].filter(({ options }) => options.workspace === workspace);
}

/** Other repositories may keep workspaces in the same backend. Their states have nothing that this root declares. */
async function mayBelongTo(project: Project, backend: Backend, workspace: string): Promise<boolean> {
  const { value: store } = await backend.open(workspace);
  const { value: encryption } = await project.encryption();
  const manager = store && new StateManager(store, project.dialect, project.log, encryption?.state);
  // A backend lists `default` even if it has no such state.
  if (manager === undefined || hasErrors(await manager.refresh())) return workspace !== defaultWorkspace;
  const { managedResources, moduleCalls, outputs } = project.root.module;
  const hasDeclaredResource = [...manager.state.resources.values()].some(({ module: [call], resource }) =>
    call === undefined ? managedResources.has(formatResource(resource)) : moduleCalls.has(call.name),
  );
  return hasDeclaredResource || [...manager.state.outputs.keys()].some((name) => outputs.has(name));
}

function abbreviated(names: readonly string[]): string {
  return `${names.slice(0, mostNamed).join(", ")}${names.length > mostNamed ? " and more" : ""}`;
}
