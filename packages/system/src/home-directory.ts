import { homedir, userInfo } from "node:os";
import process from "node:process";
import { type Environment, environmentVariable } from "./environment.js";

/**
 * The user's home directory, from `env` or else from the operating system. Undefined for a user who has none, such as
 * a numeric user in a container, for whom Node's `homedir` throws.
 */
export function homeDirectory(env: Environment = {}): string | undefined {
  const named = env.HOME || (process.platform === "win32" ? environmentVariable(env, "USERPROFILE") : undefined);
  try {
    return named || homedir() || userInfo().homedir || undefined;
  } catch {
    return undefined;
  }
}
