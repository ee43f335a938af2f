import path from "node:path";
import {
  type ChooseDialectOptions,
  chooseDialect,
  type DialectChoice,
  type StateReach,
  type VariableOption,
} from "@landform/project";
import type { ProcessEnvironment } from "@landform/system";
import type { GlobalOptions } from "./arguments/global-options.js";
import { familyHasTrait } from "./command-traits.js";

interface Invocation extends Pick<ChooseDialectOptions, "searches">, Pick<StateReach, "siblings"> {
  readonly program: string;
  /** Those of the environment that `-root` names. */
  readonly variables?: readonly VariableOption[] | undefined;
  readonly directory: string;
  readonly env: ProcessEnvironment;
}

/**
 * The dialect for a command line, whose flags depend on the dialect and so have not been parsed yet. `directory` is
 * absolute. Only a command that opens the state anyway reads a remote one for this.
 */
export async function dialectForCommand(
  options: GlobalOptions,
  { program, directory, env, searches, siblings, variables = [] }: Invocation,
): Promise<DialectChoice> {
  const access = options.help || options.version ? undefined : stateAccess(options.rest, directory, variables);
  const state = access && { ...access, siblings };
  const choice = await chooseDialect({ asked: options.dialect, program, directory, env, state, searches });
  const [name, ...args] = options.rest;
  // Each root chooses its own dialect, and reports what is wrong with it.
  const isForAllRoots = args.some((argument) => /^--?all(?:=true)?$/.test(argument));
  const isAsked = Boolean(options.dialect ?? env.LANDFORM_DIALECT);
  const ignoresFiles =
    !options.version && (options.help || name === undefined || familyHasTrait(name, "anyRelease") || isForAllRoots);
  return ignoresFiles && !isAsked ? { ...choice, diagnostics: [] } : choice;
}

function stateAccess(
  [name = "", ...args]: readonly string[],
  directory: string,
  own: readonly VariableOption[],
): StateReach | undefined {
  if (args.some((argument) => /^--?(help|h|all|(backend|cloud)=false)$/.test(argument))) return undefined;
  if (name === "workspace") return args[0] === "new" || args[0] === "select" ? {} : undefined;
  if (name === "upgrade") return triesUpgrade(args) ? {} : undefined;
  const values = flagValues(args);
  if (name !== "init") {
    // A saved plan brings its release with it, and is shown without a backend.
    const showsFile = name === "show" && args.some((argument) => /^([^-]|--?(plan|config|module)\b)/.test(argument));
    return familyHasTrait(name, "dialectFromState") && !showsFile ? {} : undefined;
  }
  const variables = values.flatMap(([flag, value]): readonly VariableOption[] => {
    if (flag === "var-file") return [{ kind: "file", path: path.resolve(directory, value) }];
    const [, variable, text] = /^([^=]*)=(.*)$/s.exec(value) ?? [];
    return flag === "var" && variable !== undefined && text !== undefined
      ? [{ kind: "value", name: variable, text }]
      : [];
  });
  return {
    backendConfig: values.flatMap(([flag, value]) => (flag === "backend-config" ? [value] : [])),
    variables: [...own, ...variables],
  };
}

/** The flags that can decide where the state is, as `-name=value` or `-name value`. */
function flagValues(args: readonly string[]): readonly (readonly [string, string])[] {
  return args.flatMap((argument, index) => {
    const [, flag, value = args[index + 1]] = /^--?(backend-config|var|var-file)(?:=(.*))?$/s.exec(argument) ?? [];
    return flag === undefined || value === undefined ? [] : [[flag, value] as const];
  });
}

/** Without a name or a revision, `upgrade` only lists releases. */
function triesUpgrade(args: readonly string[]): boolean {
  const endsInName = /^[^-]/.test(args.at(-1) ?? "") && !/^--?(?:var|var-file)$/.test(args.at(-2) ?? "");
  return endsInName || args.some((argument) => /^--?since\b/.test(argument));
}
