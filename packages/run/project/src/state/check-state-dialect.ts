import type { Diagnostic } from "@landform/diagnostics";
import type { StateManager } from "@landform/state";
import { ignoredTofuFiles, isStateOfOpenTofu } from "./ignored-tofu-files.js";
import type { SessionParts } from "./session-parts.js";
import { mayWrite } from "./state-options.js";

/** The errors that stop a session because the state that it has read belongs to the other dialect, Terraform or OpenTofu. */
export async function checkStateDialect(
  { project, options, encryption }: SessionParts,
  manager: StateManager,
): Promise<readonly Diagnostic[]> {
  // An encrypted state does not show its release, so it has no say.
  if (project.dialect.unconfirmed && manager.stored && encryption.state === undefined) {
    const { confirmDialect } = await import("../dialect-choice/confirm-dialect.js");
    const mismatch = await confirmDialect(project, manager.stored);
    if (mismatch.length > 0) return mismatch;
  }
  // Any write is refused, not only an apply: it would leave a state that looks like Terraform's.
  if (project.dialect.linkedTool !== undefined && (mayWrite(options) || options.onlyPlans === true)) {
    const ignored = ignoredTofuFiles(project, manager.stored?.terraformVersion);
    if (ignored !== undefined && isStateOfOpenTofu(manager, project.dialect)) return [ignored];
  }
  return [];
}
