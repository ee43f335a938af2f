import { stateLocation } from "@landform/backends";
import { type Diagnostic, hasErrors } from "@landform/diagnostics";
import {
  assumeReceivedSecrets,
  concealedOutputs,
  countObjects,
  openProject,
  StateSession,
  withBackend,
  withoutCreatingWorkspace,
  workspacesIfMissing,
} from "@landform/project";
import type { ModuleFetcher } from "@landform/repository/picture";
import { sketchRoot } from "@landform/repository/picture";
import { backendOfRoot, inputsOfRoot, loadUninitializedRoot } from "@landform/repository/states";
import type { LoadedRoot, StoredOutputs } from "../loaded-root.js";
import type { Root, RootsRun } from "../root.js";
import { projectWithUnitErrors } from "../root-unit.js";
import type { RootLink } from "../roots-plan.js";
import { withCrossRootSecretsMasked } from "../secrets/other-states.js";

type NamedProject = Pick<LoadedRoot, "name" | "project">;

/** Why roots are loaded: to run them, or only for their dependency graph, which needs no `init`. */
export type Purpose = "run" | "graph";

/**
 * Load a root to run it. If that fails, or for a graph, load it without `init`, which is enough to find its
 * dependencies. Undeclared variables in `shared` are ignored. With `remote`, missing modules are downloaded.
 */
export async function loadRoot(
  root: Root,
  shared: ReadonlySet<string>,
  purpose: Purpose = "run",
  remote?: ModuleFetcher,
): Promise<LoadedRoot> {
  await root.chooseDialect?.();
  const { unit } = root;
  const sketch = unit?.unprepared && (await sketchRoot(root, remote));
  if (sketch) {
    const { gaps, hasBackend: _, ...found } = sketch;
    const diagnostics = [...(root.problems ?? []), ...(unit.unprepared ?? []), ...(purpose === "graph" ? gaps : [])];
    return { ...root, ...found, isLoaded: false, isSketch: true, diagnostics };
  }
  const opened = purpose === "run" || unit ? await openInitialized(root) : undefined;
  const loaded =
    opened && (opened.isLoaded || unit) ? opened : await loadWithoutInit(root, opened?.diagnostics, remote);
  return { ...root, ...loaded, opened: undefined, inputs: await inputsOfRoot(root, loaded.project, shared) };
}

type Loaded = Pick<LoadedRoot, "project" | "isLoaded" | "isPartial" | "hasFailedProgram" | "location" | "diagnostics">;

async function openInitialized(root: Root): Promise<Loaded> {
  const { options, unit, problems = [], backendConfig = [] } = root;
  const opened = root.opened ?? (await openProject({ ...options, forOperation: true }));
  const { value: project, diagnostics: found } = unit ? projectWithUnitErrors(opened, unit) : opened;
  const diagnostics = hasErrors(problems) ? problems : found;
  const backend = hasErrors(diagnostics) || unit?.unprepared ? undefined : await backendOfRoot(project, backendConfig);
  const settings = backend?.value;
  return {
    project: settings ? withBackend(project, { ...settings, kind: "resolved" }) : project,
    isLoaded: settings !== undefined,
    location: settings && stateLocation({ ...project, type: settings.type.name, config: settings.config }),
    diagnostics: [...diagnostics, ...(backend?.diagnostics ?? [])],
  };
}

/**
 * Load a root without `init`. `errors` say why the normal load failed, and are reported instead of this load's
 * warnings.
 */
async function loadWithoutInit(
  root: Root,
  errors: readonly Diagnostic[] | undefined,
  remote?: ModuleFetcher,
): Promise<Loaded> {
  const { hasBackend, gaps, ...found } = await loadUninitializedRoot(root, remote);
  return { ...found, isLoaded: hasBackend, diagnostics: errors ?? gaps };
}

/**
 * Read a root's stored outputs, without a lock and without creating its workspace. An output is concealed if it derives from a secret in `links`, or if
 * the stored marks say so.
 */
export async function readOutputs(
  { name, project }: NamedProject,
  run: Pick<RootsRun, "report">,
  links: readonly RootLink[] = [],
): Promise<StoredOutputs> {
  const linked = withCrossRootSecretsMasked(project, [...links]);
  const reader = withoutCreatingWorkspace(linked);
  const { value: session, diagnostics } = await StateSession.open(reader, {
    onNotice: (warning) => run.report(name, [warning]),
  });
  if (session === undefined) return { value: undefined, diagnostics };
  const found = [...diagnostics, ...session.journalWarnings];
  const { state } = session.manager;
  if (links.some(({ isUnread }) => isUnread)) await assumeReceivedSecrets(linked, state, "linked");
  const value = hasErrors(found) ? undefined : concealedOutputs(state, linked);
  const all = [...found, ...(await session.close())];
  const isMissing = !session.manager.exists && (await workspacesIfMissing(reader)) !== undefined;
  return {
    value,
    hasResources: state.resources.size > 0,
    mayHaveObjects: countObjects(state) > 0 || session.journalWarnings.length > 0,
    ...(isMissing && { missingWorkspace: project.workspace }),
    diagnostics: all,
  };
}
