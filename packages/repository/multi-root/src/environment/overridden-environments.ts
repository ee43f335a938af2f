// Says when TF_WORKSPACE or TF_CLI_ARGS gives an environment another state, or another environment's variables, and
// when the roots file overrides TF_WORKSPACE.
import path from "node:path";
import { isSameLocation, missingArguments, stateLocation } from "@landform/backends";
import { declaredBackend } from "@landform/project";
import { rootsFileName } from "@landform/repository";
import { abbreviatedNameList, RootNaming, selectedWorkspace } from "@landform/repository/roots";
import { openUninitialized } from "@landform/repository/states";
import { isWithin, mergeEnvironments, realPath } from "@landform/system";
import type { Root } from "../root.js";
import { type Environment, environmentAt, environmentsOf } from "../select/variable-files.js";

/** What the process environment adds to a command. */
export interface Overrides {
  /** The value of `TF_WORKSPACE`. */
  readonly workspace: string | undefined;
  readonly flags: readonly PresetFlag[];
  /** Whether a preset `-backend-config` takes precedence over the roots file, as it does without `-all`. */
  readonly overridesBackendConfig: boolean;
}

/** An option from `TF_CLI_ARGS` or one of its variants. Paths start in the process's working directory. */
interface PresetFlag {
  readonly variable: string;
  readonly name: string;
  readonly value: string;
}

/** What one variable does to one environment. The environment's name belongs between the two texts. */
export interface Override {
  readonly root: string;
  readonly text: readonly [before: string, after: string];
}

/** The overrides that concern `roots`. `naming` has the roots file's directory, and the one where their names start. */
export async function findOverrides(
  roots: readonly Root[],
  naming: Pick<RootNaming, "base" | "directory">,
  overrides: Overrides,
): Promise<readonly Override[]> {
  const rootNaming = new RootNaming(naming.base, naming.directory);
  const found: Override[] = [];
  for (const root of roots) {
    const texts = [await otherWorkspace(root, overrides), await otherBackend(root, overrides)];
    for (const flag of overrides.flags) {
      if (flag.name === "var-file") texts.push(otherVariableFile(root, flag, environmentsOf(rootNaming)));
      if (flag.name === "state" || flag.name === "state-out")
        texts.push([`${flag.variable} gives`, `another state file, with -${flag.name}=${flag.value}.`]);
    }
    found.push(...texts.flatMap((text) => (text ? { root: root.name, text } : [])));
  }
  return found;
}

/** One sentence for all environments that are overridden in the same way. */
export function formatOverrides(overrides: readonly Override[]): readonly string[] {
  return [...Map.groupBy(overrides, ({ text }) => text.join("\n")).values()].map((group) => {
    const names = new Set(group.map(({ root }) => (root === "." ? "this root" : root)));
    return (group[0]?.text ?? []).join(` ${abbreviatedNameList([...names])} `);
  });
}

type Text = Override["text"] | undefined;

async function otherWorkspace({ settings, options }: Root, { workspace }: Overrides): Promise<Text> {
  if (!workspace || settings.workspace === workspace) return undefined;
  if (settings.workspace !== undefined)
    return [`TF_WORKSPACE=${workspace} is ignored for`, `because ${rootsFileName} sets another workspace.`];
  const env = mergeEnvironments(options.env ?? {}, { TF_WORKSPACE: undefined });
  const usual = await selectedWorkspace(env, options.directory);
  if (usual === workspace) return undefined;
  return ["TF_WORKSPACE gives", `the state of the workspace "${workspace}", instead of "${usual}".`];
}

/** Options that only complete a partial backend, or that set credentials, give no other state. */
async function otherBackend(root: Root, { flags, overridesBackendConfig }: Overrides): Promise<Text> {
  const presets = flags.filter(({ name }) => name === "backend-config");
  if (presets[0] === undefined || root.unit) return undefined;
  const given = presets.map(({ value }) => (value.includes("=") ? value : path.resolve(value)));
  const { backendConfig: own = [] } = root;
  const { project } = await openUninitialized(root, undefined);
  const locationWith = async (options: readonly string[]) => {
    const { value: backend } = await declaredBackend(project, options);
    const address = backend && { ...project, type: backend.type.name, config: backend.config };
    return address && missingArguments(address).length === 0 ? stateLocation(address) : undefined;
  };
  const usual = await locationWith(own);
  const actual = usual && (await locationWith(overridesBackendConfig ? [...own, ...given] : [...given, ...own]));
  if (usual === undefined || actual === undefined || isSameLocation(usual, actual)) return undefined;
  // The values can be credentials, so they are not shown.
  return [`${presets[0].variable} gives`, "another state, with -backend-config."];
}

/** A file is an environment's if its `var_files` has it, or else if it lies in the directory of that root alone. */
function otherVariableFile(root: Root, { variable, value }: PresetFlag, all: readonly Environment[]): Text {
  const file = realPath(value);
  const own = environmentAt(root.name, root.unit?.directory ?? root.options.directory, root.settings);
  if (file === undefined || own.files.includes(file)) return undefined;
  const listing = all.filter(({ files }) => files.includes(file));
  const holds = ({ directory }: Environment): boolean =>
    isWithin(file, directory) && !isWithin(own.directory, directory);
  const owners = listing.length > 0 || isInOwnDirectory(file, own, all) ? listing : all.filter(holds);
  if (owners.length === 0) return undefined;
  const names = abbreviatedNameList(owners.map(({ name }) => name));
  return [`${variable} gives`, `the variable file ${value}, which belongs to ${names}.`];
}

/** Whether no other root is nearer to `file` than `own`. */
function isInOwnDirectory(file: string, own: Environment, all: readonly Environment[]): boolean {
  const isNearer = ({ directory }: Environment): boolean =>
    directory.length > own.directory.length && isWithin(file, directory);
  return isWithin(file, own.directory) && !all.some(isNearer);
}
