import { isBuiltInProvider } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { hasErrors } from "@landform/diagnostics";
import { providerRequirements } from "@landform/installer";
import type { State } from "@landform/state";
import { wasWorkspaceRefused } from "../backend/missing-workspace.js";
import { settingsInUse } from "../backend/open-backend.js";
import type { Project } from "../project.js";
import { checkModuleLocks } from "../providers/check-module-locks.js";
import { selectionProblems } from "../providers/check-providers.js";
import { translateProviders } from "../providers/translate-providers.js";

/** Whether a module, a provider, the backend or the workspace is not set up as the configuration says. Other load errors count too. */
export async function needsInit(project: Project): Promise<boolean> {
  if (project.loadErrors.length > 0 || (await selectionProblems(project)).length > 0) return true;
  if (wasWorkspaceRefused(project) || !(await checkModuleLocks(project)).isVerified) return true;
  return hasErrors((await settingsInUse(project)).diagnostics);
}

/** Whether a provider that only the state or the modules of tests need is not available. */
export function lacksProviders(
  project: Project,
  state: State | undefined,
  testModules: readonly ModuleNode[] = [],
): boolean {
  const required = providerRequirements(project.root, state && translateProviders(project, state), testModules);
  return [...required.values()].some(
    ({ provider }) => !isBuiltInProvider(provider) && project.providers.get(provider) === undefined,
  );
}
