import { hasErrors } from "@landform/diagnostics";
import type { Root } from "@landform/multi-root";
import { chooseDialect, type Project, settingsInUse } from "@landform/project";
import type { Session } from "../run/environment.js";
import type { BackendFiles } from "./backend-files.js";
import { findStates, placeOf } from "./backend-places.js";
import { declaresBackend, isOtherSelected } from "./declared-backends.js";
import type { BackendGroup } from "./group-backend-files.js";
import { selectedBackendConfig } from "./select-backend-files.js";

/** One way to run `init` in a root. */
export interface BackendChoice {
  /** The root, with the backend arguments of this choice. */
  readonly root: Root;
  /** The backend files that were chosen by name. The last one tells this choice from the others. */
  readonly files: readonly string[];
  /** The name of those files, such as `prod-eu`, and then its parts. Empty if they have none. */
  readonly names: readonly string[];
  /** Equal for two choices that lead to the same states. Undefined if the arguments are not complete. */
  readonly place: string | undefined;
  /** The root as it is, or with only its shared files, beside other choices. It counts only where it has a state of its own. */
  readonly isSpare: boolean;
  /** Why it is only named in the report, and not compared. */
  readonly leftOut?: "notSelected" | "noState";
}

/** A root that declares no backend arguments runs with each of its backend files, or with those that are selected. */
export async function findBackends(
  root: Root,
  found: BackendFiles | undefined,
  session: Session,
): Promise<readonly BackendChoice[]> {
  const own: BackendChoice = { root, files: [], names: [], place: undefined, isSpare: false };
  if (isOtherSelected(root, session)) return [{ ...own, leftOut: "notSelected" }];
  if (found === undefined || declaresBackend(root)) return [own];
  if (found.selected.length > 0) return selectedChoices(root, found, session);

  const { project, location, hasBackend, groups, shared, given } = found;
  const choices: BackendChoice[] = [];
  for (const group of groups) choices.push(await choiceOf(root, group, found, session));
  const commonPlace = await placeOf(project, [...shared, ...given]);
  // The last `init` was given more than the shared files, which name no state by themselves.
  if (groups.length === 0 && commonPlace === undefined && location !== undefined) return [own];
  const known = [undefined, await placeOf(project, given), ...choices.map(({ place }) => place)];
  if (groups.length === 0 || !known.includes(commonPlace))
    choices.push({ ...(await choiceOf(root, noGroup, found, session)), isSpare: groups.length > 0 });
  if (hasBackend && (await hasValidBackend(project))) choices.push({ ...own, isSpare: true });
  return leaveOutUnapplied(choices, project);
}

const noGroup: BackendGroup = { files: [], names: [] };

async function choiceOf(
  root: Root,
  group: BackendGroup,
  found: BackendFiles,
  session: Session,
): Promise<BackendChoice> {
  const { project, shared, given, selected, passed } = found;
  const backendConfig = selected.includes(group)
    ? selectedBackendConfig(group, found, passed)
    : [...shared, ...given, ...group.files];
  return {
    root: await withBackendConfig(root, backendConfig, session),
    files: [...shared, ...group.files],
    names: group.names,
    place: await placeOf(project, backendConfig),
    isSpare: false,
  };
}

/** The files of the other environments are not tried, because their backends may be in other accounts. */
async function selectedChoices(root: Root, found: BackendFiles, session: Session): Promise<readonly BackendChoice[]> {
  const { project, groups, selected, shared, given } = found;
  const leftOut = async ({ files, names }: BackendGroup): Promise<BackendChoice> => {
    const place = await placeOf(project, [...shared, ...given, ...files]);
    return { root, files, names, place, isSpare: false, leftOut: "notSelected" };
  };
  const choices: BackendChoice[] = [];
  for (const group of groups)
    choices.push(await (selected.includes(group) ? choiceOf(root, group, found, session) : leftOut(group)));
  const plain = await leftOut(noGroup);
  const isFurther = choices.every(({ place }) => place !== plain.place);
  return isFurther && (await findStates(project, [...shared, ...given])) === "some" ? [...choices, plain] : choices;
}

/** A backend file without a state is no gap in the evidence, if the root has a state elsewhere. */
async function leaveOutUnapplied(
  choices: readonly BackendChoice[],
  project: Project,
): Promise<readonly BackendChoice[]> {
  if (choices.length === 1) return choices;
  const statesOf = ({ root }: BackendChoice) => findStates(project, root.backendConfig ?? []);
  const empty = new Set<BackendChoice>();
  let hasState = false;
  // The spare choices come last, and need no look once a state is found.
  for (const choice of choices) {
    if (choice.isSpare && (hasState || empty.size === 0)) break;
    const states = await statesOf(choice);
    hasState ||= states === "some";
    if (states === "none" && !choice.isSpare) empty.add(choice);
  }
  return choices.map((choice) => (hasState && empty.has(choice) ? { ...choice, leftOut: "noState" } : choice));
}

/** A block may hold a placeholder that every backend file overrides. */
async function hasValidBackend(project: Project): Promise<boolean> {
  const { value: settings } = await settingsInUse(project);
  return !hasErrors(settings?.type.check?.(settings.config, { ...project, readOnly: true }) ?? []);
}

/** The dialect follows the state, and the workspace that the checkout has selected belongs to the backend of its last `init`. */
async function withBackendConfig(root: Root, backendConfig: readonly string[], { runner }: Session): Promise<Root> {
  const { directory, env = {}, variables = [] } = root.options;
  const workspace = root.settings.workspace ?? (env.TF_WORKSPACE || "default");
  const { askedDialect: asked, program } = runner;
  const { dialect } = await chooseDialect({
    asked,
    program,
    directory,
    env,
    workspace,
    state: { backendConfig, variables },
  });
  return { ...root, backendConfig, opened: undefined, options: { ...root.options, workspace, dialect } };
}
