import path from "node:path";
import type { Root } from "@landform/multi-root";
import { declaredBackend, type Project } from "@landform/project";
import { loadUninitializedRoot, type RootSketch } from "@landform/repository/states";
import { isWithin } from "@landform/system";
import type { Session } from "../run/environment.js";
import { placeOf } from "./backend-places.js";
import { groupBackendFiles } from "./group-backend-files.js";
import type { InputFiles } from "./input-files.js";
import { type SelectedFiles, selectBackendFiles } from "./select-backend-files.js";

/** The backend files that fit a root, sorted by environment. Their paths are those in the copy. */
export interface BackendFiles extends SelectedFiles, Pick<RootSketch, "project" | "location" | "hasBackend"> {
  readonly files: readonly string[];
  /** The `-backend-config` options of the command. */
  readonly passed: readonly string[];
  /** Those of them that are not among `files`. */
  readonly given: readonly string[];
}

/** Undefined if no file fits the root. Only `-all` looks for them. */
export async function loadBackendFiles(
  root: Root,
  inputs: InputFiles,
  session: Session,
): Promise<BackendFiles | undefined> {
  const candidates = session.hasManyRoots && !root.unit ? await inputs.backendFiles(root) : [];
  if (candidates.length === 0) return undefined;
  const { project, location, hasBackend } = await loadUninitializedRoot(root);
  const files = await filesForBackend(candidates, project);
  if (files.length === 0) return undefined;
  const inCopy = session.copy.scratch.scratchPathOf;
  const passed = session.backendConfig.map((each) =>
    path.isAbsolute(each) && files.includes(inCopy(each)) ? inCopy(each) : each,
  );
  const given = passed.filter((each) => !files.includes(each));
  const placeWith = (own: readonly string[]) => placeOf(project, [...given, ...own]);
  const grouped = await groupBackendFiles(files, { directory: root.options.directory, top: inputs.top }, placeWith);
  const selected = await selectBackendFiles(grouped, passed, placeWith);
  return { ...selected, project, location, hasBackend, files, passed, given };
}

/** A file beside the root may be for another type of backend. One inside it counts even with errors, so that they show. */
async function filesForBackend(files: readonly string[], project: Project): Promise<readonly string[]> {
  if (project.root.module.backend === undefined) return [];
  const fitting: string[] = [];
  for (const file of files)
    if (isWithin(file, project.directory) || (await declaredBackend(project, [file])).value) fitting.push(file);
  return fitting;
}
