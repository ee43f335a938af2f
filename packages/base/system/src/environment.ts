import process from "node:process";
import { isReadOnlyMode } from "./read-only-mode.js";

/** Environment variables by name. A variable whose value is undefined is not set. */
export type ProcessEnvironment = Readonly<Record<string, string | undefined>>;

/** The value of a variable. Windows ignores the case of names, and usually spells `PATH` as `Path`. */
export function environmentVariable(
  env: ProcessEnvironment,
  name: string,
  platform = process.platform,
): string | undefined {
  if (platform !== "win32") return env[name];
  return env[name] ?? Object.entries(env).find(([other]) => other.toUpperCase() === name.toUpperCase())?.[1];
}

/**
 * `base` with the variables of `given`, which replace those of the same name. On Windows the result ignores the case of
 * names, as `process.env` does; a copy made by spreading would not. If `base` is in read-only mode, so is the result.
 */
export function mergeEnvironments(
  base: ProcessEnvironment,
  given: ProcessEnvironment,
  platform = process.platform,
): ProcessEnvironment {
  const added = isReadOnlyMode(base) ? { ...given, LANDFORM_READ_ONLY: "1" } : given;
  if (platform !== "win32") return { ...base, ...added };
  const replaced = new Set(Object.keys(added).map((name) => name.toUpperCase()));
  const kept = Object.entries(base).filter(([name]) => !replaced.has(name.toUpperCase()));
  return new Proxy<ProcessEnvironment>(
    { ...Object.fromEntries(kept), ...added },
    { get: (env, name) => (typeof name === "string" ? environmentVariable(env, name, platform) : undefined) },
  );
}

/**
 * The environment for the programs of a project whose environment is `env`. One with a `PATH` is complete. One without
 * holds only settings, such as `TF_VAR_size`, and adds to this process's.
 */
export function programEnvironment(env: ProcessEnvironment): ProcessEnvironment {
  const isComplete = environmentVariable(env, "PATH") !== undefined;
  return isComplete ? env : mergeEnvironments(process.env, env);
}
