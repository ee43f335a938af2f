// Accounts for the backend files of a root whose backends a roots file declares.

import path from "node:path";
import type { Root } from "@landform/multi-root";
import { loadUninitializedRoot } from "@landform/repository/states";
import type { Session } from "../run/environment.js";
import type { BackendChoice } from "./backend-choices.js";
import type { BackendFiles } from "./backend-files.js";
import { findStates, placeOfAllWorkspaces } from "./backend-places.js";
import { namesOneState } from "./file-contents.js";

export function declaresBackend({ settings }: Root): boolean {
  const { instance, backendFiles = [], backendArguments = [] } = settings;
  return instance !== undefined || backendFiles.length + backendArguments.length > 0;
}

/** Whether a passed backend file selects another declared environment of the root, and not this one. */
export function isOtherSelected(root: Root, session: Session): boolean {
  const passed = session.backendConfig.filter((each) => path.isAbsolute(each)).map(session.copy.scratch.scratchPathOf);
  const own = declaredFiles(root);
  if (!session.hasManyRoots || passed.length === 0 || own.length === 0) return false;
  const environments = environmentsBeside(root, session).map(declaredFiles);
  const isShared = (file: string): boolean => environments.every((files) => files.includes(file));
  const selecting = passed.filter((file) => !isShared(file) && environments.some((files) => files.at(-1) === file));
  return selecting.length > 0 && !selecting.some((file) => own.includes(file));
}

export interface UndeclaredBackends {
  /** Those that need no declaration. */
  readonly leftOut: readonly BackendChoice[];
  /** The files that may lead to an unread state of this root, even if they were passed, or another root uses them. */
  readonly unread: readonly string[];
}

/** Check the backend files that none of the root's environments declares. */
export async function checkUndeclaredBackends(
  root: Root,
  { project, groups, shared, selected, given }: BackendFiles,
  session: Session,
): Promise<UndeclaredBackends> {
  const environments = environmentsBeside(root, session);
  const configs = environments.map(({ backendConfig = [] }) => backendConfig);
  const declared = environments.flatMap(declaredFiles);
  const places = await Promise.all(configs.map((config) => placeOfAllWorkspaces(project, config)));
  /** Declared files override the passed ones. */
  const takesEffect = async (files: readonly string[]): Promise<boolean> => {
    const withFiles = await Promise.all(configs.map((config) => placeOfAllWorkspaces(project, [...config, ...files])));
    return withFiles.some((place, index) => place === places[index]);
  };
  const hasState = async (): Promise<boolean> => {
    for (const config of configs) if ((await findStates(project, config)) === "some") return true;
    return false;
  };

  const leftOut: BackendChoice[] = [];
  const unread: string[] = [];
  for (const group of groups.filter(({ files }) => !files.some((file) => declared.includes(file)))) {
    const config = [...shared, ...given, ...commonArguments(environments), ...group.files];
    const place = await placeOfAllWorkspaces(project, config);
    const choice = { ...group, root, place: undefined, isSpare: false };
    if (selected.includes(group)) unread.push(...((await takesEffect(group.files)) ? [] : group.files));
    else if (selected.length > 0) leftOut.push({ ...choice, leftOut: "notSelected" });
    else if (place === undefined || places.includes(place)) continue;
    else if ((await findStates(project, config)) === "none")
      leftOut.push(...((await hasState()) ? [{ ...choice, leftOut: "noState" as const }] : []));
    else if (!group.files.some(namesOneState) && !(await isDeclaredElsewhere(place, group.files, session)))
      unread.push(...group.files);
  }
  return { leftOut, unread };
}

/** The declared environments in a root's directory, selected or not. */
function environmentsBeside({ options }: Root, { set }: Session): readonly Root[] {
  return [...set.roots.values()].filter((each) => each.options.directory === options.directory);
}

function declaredFiles({ options, settings: { backendFiles = [] } }: Root): readonly string[] {
  return backendFiles.map((file) => path.resolve(options.directory, file));
}

/** The arguments of a single environment may be its own, so only what several share holds for a further one. */
function commonArguments(environments: readonly Root[]): readonly string[] {
  const [first = [], ...others] = environments.map(({ settings }) => settings.backendArguments ?? []);
  return others.length === 0 ? [] : first.filter((each) => others.every((other) => other.includes(each)));
}

/** Whether these files lead another root to the same states. */
async function isDeclaredElsewhere(place: string, files: readonly string[], { set }: Session): Promise<boolean> {
  for (const root of set.roots.values()) {
    if (!declaredFiles(root).some((file) => files.includes(file))) continue;
    const { project } = await loadUninitializedRoot(root);
    if ((await placeOfAllWorkspaces(project, root.backendConfig ?? [])) === place) return true;
  }
  return false;
}
