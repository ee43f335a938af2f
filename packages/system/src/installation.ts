import path from "node:path";
import process from "node:process";
import { pathToFileURL } from "node:url";
import { type Diagnostic, fileProblem, isRecord } from "@landform/diagnostics";
import type { Environment } from "./environment.js";
import { findProgram } from "./programs/find-program.js";

/** Whether this process is landform's single executable, so that `process.execPath` is the command itself. */
export function isSingleExecutable(): boolean {
  return executable() !== undefined;
}

/**
 * The program that runs JavaScript files: this one or, for the executable, the Node in the `PATH` of `env`. Without one,
 * a path that cannot exist, because packages read it when they load and seldom start it.
 */
export function nodeProgram(env: Environment): string {
  if (!isSingleExecutable()) return process.execPath;
  return findProgram("node", { env }) ?? path.join(process.execPath, "node");
}

/**
 * The URL from which `landform` and its entries resolve to the files of the running installation. In a package that is
 * `moduleUrl`, the caller's `import.meta.url`. The executable first writes those files to disk, and throws if it cannot.
 */
export function installationUrl(moduleUrl: string): string {
  const unpackLibrary = executable()?.unpackLibrary;
  if (typeof unpackLibrary !== "function") return moduleUrl;
  return pathToFileURL(path.join(String(unpackLibrary()), "dist", "lib", "index.js")).href;
}

/** An error if `installationUrl` would throw. */
export function installationProblems(): readonly Diagnostic[] {
  try {
    installationUrl(pathToFileURL(process.execPath).href);
    return [];
  } catch (error) {
    const detail = `This command needs the library that the executable contains: ${fileProblem(error)}. Set XDG_CACHE_HOME or TMPDIR to a directory that you own and can write.`;
    return [{ severity: "error", summary: "Failed to unpack the library", detail }];
  }
}

/** What scripts/executable/main.cjs provides. */
function executable(): Readonly<Record<string, unknown>> | undefined {
  const provided: unknown = Reflect.get(globalThis, Symbol.for("landform.executable"));
  return isRecord(provided) ? provided : undefined;
}
