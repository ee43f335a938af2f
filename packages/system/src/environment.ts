import process from "node:process";

/** Environment variables by name. A variable whose value is undefined is not set. */
export type Environment = Readonly<Record<string, string | undefined>>;

/** The value of a variable. Windows ignores the case of names, and usually spells `PATH` as `Path`. */
export function environmentVariable(env: Environment, name: string, platform = process.platform): string | undefined {
  if (platform !== "win32") return env[name];
  return env[name] ?? Object.entries(env).find(([other]) => other.toUpperCase() === name.toUpperCase())?.[1];
}

/** `base` with the variables of `added`, which replace those of the same name. */
export function mergeEnvironments(base: Environment, added: Environment, platform = process.platform): Environment {
  const kept = Object.entries(base).filter(([name]) => environmentVariable(added, name, platform) === undefined);
  return { ...(platform === "win32" ? Object.fromEntries(kept) : base), ...added };
}

/**
 * The environment for the programs of a project whose environment is `env`. One with a `PATH` is complete. One without
 * holds only settings, such as `TF_VAR_size`, and adds to this process's.
 */
export function programEnvironment(env: Environment): Environment {
  return environmentVariable(env, "PATH") === undefined ? mergeEnvironments(process.env, env) : env;
}
