import path from "node:path";
import { abridge, type Diagnostic, type WithDiagnostics } from "@landform/diagnostics";
import { openProjectForState, openRoots, type Root } from "@landform/multi-root";
import { openBackend, type Project, StateSession } from "@landform/project";
import { realPath } from "@landform/system";
import { Draft } from "../../files/draft.js";
import { type AdoptSession, importsUndeclaredResource } from "../session.js";
import { importedObjects, type ManagedObject, ManagedObjects, objectsInState } from "./managed-objects.js";
import { firstError } from "./read-object.js";

/** The objects of some states, and for each state that could not be read, its name and the reason. */
interface ReadStates {
  readonly objects: readonly ManagedObject[];
  readonly unread: readonly (readonly [string, string])[];
}

/**
 * Find the objects that are already managed: those in every workspace of every root of the repository, and those that
 * this root's `import` blocks name. A state that cannot be read gives a warning. No state is locked.
 */
export async function managedObjects(session: AdoptSession): Promise<WithDiagnostics<ManagedObjects>> {
  const { project, state } = session;
  const pending = await pendingImports(session);
  const opened = session.root.roots && (await openRoots(session.root.roots));
  const others = [...(opened?.value.roots.values() ?? [])].filter((root) => !isSameRoot(root, project));
  const read = [
    await readWorkspaces(project, ".", project.workspace),
    ...(await session.each("states", others, readRoot)),
  ];
  const problem = firstError(opened?.diagnostics.filter(({ extra }) => extra?.kind !== "noRoots") ?? []);
  const unread = [...(problem ? [["The other roots", problem] as const] : []), ...read.flatMap((each) => each.unread)];
  const own = [...objectsInState(state, project.root, undefined), ...pending.value];
  return {
    value: new ManagedObjects([...own, ...read.flatMap(({ objects }) => objects)], { isIncomplete: unread.length > 0 }),
    diagnostics: [...pending.diagnostics, ...(unread.length > 0 ? [unreadWarning(unread)] : [])],
  };
}

/**
 * The objects that this root's `import` blocks will import. Their IDs may be expressions, so finding them takes a plan.
 */
async function pendingImports(session: AdoptSession): Promise<WithDiagnostics<readonly ManagedObject[]>> {
  const { project } = session;
  if (project.root.module.imports.every((block) => importsUndeclaredResource(project, block)))
    return { value: [], diagnostics: [] };
  const { value: plan, diagnostics } = await session.plan(Draft.empty(), { refresh: false });
  const errors = diagnostics.filter(({ severity }) => severity === "error");
  return { value: plan ? importedObjects(plan, project.root) : [], diagnostics: errors };
}

function isSameRoot({ options, settings }: Root, { directory }: Project): boolean {
  // An environment has a state of its own, even if it shares this directory.
  const resolved = (each: string): string => realPath(each) ?? path.resolve(each);
  return settings.instance === undefined && resolved(options.directory) === resolved(directory);
}

async function readRoot(root: Root): Promise<ReadStates> {
  const { value: project, diagnostics } = await openProjectForState(root);
  if (project !== undefined) return readWorkspaces(project, root.name, undefined);
  return { objects: [], unread: [[root.name, firstError(diagnostics) ?? "Its backend is not known"]] };
}

async function readWorkspaces(project: Project, root: string, except: string | undefined): Promise<ReadStates> {
  const readOnly = { ...project, backendAccess: { ...project.backendAccess, readOnly: true } };
  const { value: backend } = await openBackend(readOnly);
  const listed = backend?.hasWorkspaces ? await backend.workspaces() : undefined;
  const unlisted = firstError(listed?.diagnostics ?? []);
  const objects: (readonly ManagedObject[])[] = [];
  const unread: (readonly [string, string])[] = unlisted ? [[`${root} (other workspaces)`, unlisted]] : [];
  for (const workspace of new Set([project.workspace, ...(listed?.value ?? [])])) {
    if (workspace === except) continue;
    const name = workspace === "default" ? root : `${root} (${workspace})`;
    const { value: session, diagnostics } = await StateSession.open({ ...readOnly, workspace }, { onlyPlans: true });
    if (session === undefined) unread.push([name, firstError(diagnostics) ?? "It cannot be opened"]);
    else objects.push(objectsInState(session.manager.state, project.root, name));
    await session?.close();
  }
  return { objects: objects.flat(), unread };
}

function unreadWarning(unread: ReadStates["unread"]): Diagnostic {
  const lines = unread.map(([name, reason]) => `${name}: ${reason}`);
  const detail = `The states below could not be read, so objects that they manage may be listed as unmanaged. Make the states readable, or check the result against them.\n\n${abridge(lines, 10).join("\n")}`;
  return { severity: "warning", summary: "Some states were not read", detail };
}
