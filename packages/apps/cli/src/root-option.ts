// The global option -root, and ROOT:ADDRESS, which run a command in one environment.

import path from "node:path";
import { splitRootAddress } from "@landform/addrs";
import type { Diagnostic, SourceLookup } from "@landform/diagnostics";
import { type Dialect, ownNameOf, withTarget } from "@landform/dialect";
import type { SelectedEnvironment } from "@landform/multi-root";
import type { ProcessEnvironment } from "@landform/system";
import { takeFlags } from "@landform/system";
import { type GlobalOptions, severalRoots } from "./arguments/global-options.js";
import { takeSwitch } from "./arguments/view-flags.js";
import { familyHasTrait, hasTrait } from "./command-traits.js";

/** Put `-root` where the command reads it: users write it before or after the command's name. */
export function placeRootOption(options: GlobalOptions, commandLength: number): GlobalOptions {
  const { root, rest } = options;
  const [name = ""] = rest;
  if (familyHasTrait(name, "ownRoot") || takeSwitch(rest, "all").value === true) {
    const { root: _, ...others } = options;
    return root === undefined ? options : { ...others, rest: rest.toSpliced(commandLength, 0, `-root=${root}`) };
  }
  if (familyHasTrait(name, "noRoot") || !rest.some((word) => /^--?root(?:=|$)/.test(word))) return options;
  const { taken, rest: own } = takeFlags(rest, ["root"]);
  const [first, ...others] = new Set([root ?? [], taken.map(({ value }) => value)].flat());
  if (others.length > 0) return { ...options, error: severalRoots };
  return first ? { ...options, root: first, rest: own } : options;
}

/** Where a command runs, and with which arguments. */
export interface CommandPlace {
  /** Absolute. */
  readonly directory: string;
  readonly env: ProcessEnvironment;
  readonly options: GlobalOptions;
  readonly environment?: SelectedEnvironment;
  /** Why `-root` names no environment. */
  readonly failure?: { readonly diagnostics: readonly Diagnostic[]; readonly sources?: SourceLookup };
}

/** Follow `-root`, `ROOT:ADDRESS`, or a `TF_DATA_DIR` that names an environment. Other commands load no code for this. */
export async function placeOfCommand(
  typed: GlobalOptions,
  directory: string,
  env: ProcessEnvironment,
): Promise<CommandPlace> {
  const options = await withRootOfOperands(typed, directory);
  if ("severity" in options) return { directory, env, options: typed, failure: { diagnostics: [options] } };
  if (options.root === undefined) {
    if (!mayNameEnvironment(env)) return { directory, env, options };
    const { withEnvironmentWorkspace } = await import("./groups/all-roots.js");
    return { directory, env: await withEnvironmentWorkspace(directory, env), options };
  }
  const { ambiguousStateFile, openEnvironment } = await import("./groups/all-roots.js");
  const [command = "", member] = options.rest;
  const use = {
    takesAll: hasTrait(command, "-all") || hasTrait(`${command}_${member}`, "-all"),
    destroys: command === "destroy" || takeSwitch(options.rest, "destroy").value === true,
    isListedName: typed.root === undefined,
  };
  const { value: environment, ...failure } = await openEnvironment(options.root, directory, env, use);
  if (environment === undefined) return { directory, env, options, failure };
  const ambiguity = use.isListedName ? ambiguousStateFile(options.rest, directory, environment.directory) : undefined;
  if (ambiguity !== undefined) return { directory, env, options, failure: { diagnostics: [ambiguity] } };
  const backendConfig = hasTrait(command, "initsBackend") ? environment.backendConfig : [];
  const rest = options.rest.toSpliced(1, 0, ...backendConfig.map((each) => `-backend-config=${each}`));
  return { directory: environment.directory, env: environment.env, options: { ...options, rest }, environment };
}

async function withRootOfOperands(options: GlobalOptions, directory: string): Promise<GlobalOptions | Diagnostic> {
  const { rest } = options;
  if ((rest[0] !== "state" && rest[0] !== "why") || takeSwitch(rest, "all").value === true) return options;
  if (!rest.some((word) => !word.startsWith("-") && splitRootAddress(word).root !== undefined)) return options;
  return (await import("./groups/all-roots.js")).takeRootOfOperands(options, directory);
}

/** Whether `TF_DATA_DIR` looks like the data directory of an environment. */
function mayNameEnvironment(env: ProcessEnvironment): boolean {
  return path.basename(path.dirname(env.TF_DATA_DIR ?? "")) === "instances";
}

/** Add the options that have selected the environment to the commands that messages suggest. */
export function withTypedTarget(dialect: Dialect, { chdir, root }: GlobalOptions): Dialect {
  // Under their own names, Terraform and OpenTofu do not repeat -chdir.
  const isRepeated = root !== undefined || (chdir !== undefined && ownNameOf(dialect) === "landform");
  return isRepeated ? withTarget(dialect, { chdir, root }) : dialect;
}
