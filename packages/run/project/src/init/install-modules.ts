import { rm } from "node:fs/promises";
import path from "node:path";
import { codeOf, fileProblem, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import {
  formatModuleLocks,
  type ModuleLocks,
  moduleLocksName,
  readModuleLocks,
  writeModuleManifest,
} from "@landform/installer";
import { writeInPlace } from "@landform/system";
import type { Project } from "../project.js";
import type { ProjectOptions } from "../project-options.js";
import { defaultTestDirectory } from "../test-runner/test-modules.js";
import { installProjectModules } from "./install-project-modules.js";
import { type ModuleInstallOptions, openModuleInstaller } from "./open-module-installer.js";

/** Install and record only the modules, as `get` does. This needs neither a backend nor providers. */
export async function installModules(
  options: ProjectOptions,
  install: Pick<ModuleInstallOptions, "upgrade" | "lockMode" | "downloads" | "signal" | "onEvent">,
  testDirectory = defaultTestDirectory,
): Promise<WithDiagnostics<Project>> {
  const installer = await openModuleInstaller({ ...options, ...install, mayFetch: true });
  const { value, diagnostics } = await installProjectModules(options, installer, testDirectory);
  if (!installer.isUsed || installer.hasFailed) return { value, diagnostics };
  const problems = await writeModuleManifest(value.dataDirectory.modulesManifest, installer.records, value.directory);
  return { value, diagnostics: [...diagnostics, ...problems] };
}

/**
 * Call `install` with a module lock file in `directory`, so that it records what it installs. A new file is removed again
 * after errors. The value has the file's entries afterwards.
 */
export async function lockingModules(
  directory: string,
  install: () => Promise<WithDiagnostics<unknown>>,
): Promise<WithDiagnostics<ModuleLocks | undefined>> {
  const file = path.join(directory, moduleLocksName);
  let isNew = true;
  try {
    await writeInPlace(file, formatModuleLocks(new Map()), { mustBeNew: true });
  } catch (error) {
    const detail = `${moduleLocksName} cannot be created: ${fileProblem(error, file)}.`;
    if (codeOf(error) !== "EEXIST")
      return {
        value: undefined,
        diagnostics: [{ severity: "error", summary: "Failed to update module lock file", detail }],
      };
    isNew = false;
  }
  const { diagnostics } = await install();
  if (!hasErrors(diagnostics)) return { value: (await readModuleLocks(directory)).value, diagnostics };
  if (isNew) await rm(file, { force: true });
  return { value: undefined, diagnostics };
}
