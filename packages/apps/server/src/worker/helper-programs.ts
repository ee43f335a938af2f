import { once } from "node:events";
import { text } from "node:stream/consumers";
import { messageOf } from "@landform/diagnostics";
import { findProgram, type ProcessEnvironment, type ProcessUser, startProgram } from "@landform/system";

export type Command = readonly [program: string, ...args: string[]];

/** The path of a program that confinement needs. Throws if the machine lacks it. */
export function findHelper(name: string, packageName: string, env: ProcessEnvironment): string {
  // An ordinary user's PATH often lacks `ip`.
  const found =
    findProgram(name, { env }) ?? (name === "ip" && findProgram(name, { env: { PATH: "/usr/sbin:/sbin" } }));
  if (!found) throw new Error(`${name} is not on the PATH. Install the package ${packageName}.`);
  return found;
}

/**
 * Start a program that prints something when it is ready, and resolve to its process ID. It must exit when its input ends,
 * which also happens if the worker is killed.
 */
export async function startHelper(
  [program, ...args]: Command,
  user: ProcessUser | undefined,
  ended: AbortSignal,
): Promise<number> {
  const child = await startProgram(program, args, { env: {}, directory: "/", user, hasInput: true, isDetached: true });
  if (child.kind === "notStarted") throw new Error(child.message);
  ended.addEventListener("abort", () => void child.kill());
  const stderr = child.stderr && text(child.stderr).catch(messageOf);
  const ready = child.stdout && once(child.stdout, "data");
  const exit = await Promise.race([ready?.then(() => undefined), child.exited]);
  if (exit !== undefined) throw new Error((await stderr)?.trim() || exit.failure);
  return child.pid;
}
