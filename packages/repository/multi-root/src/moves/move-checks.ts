import type { MoveChecks, Project } from "@landform/project";
import type { RootsOptions } from "../roots-options.js";
import { checkPendingMovesOfRoot } from "./guard-one-root.js";
import { abandonedStateProblems } from "./renamed-alone.js";

/** The checks that `guardMoves` runs on the plans of `project`. */
export function moveChecks(
  project: Project,
  options: Pick<RootsOptions, "project" | "dialect" | "program">,
  signal: AbortSignal,
): MoveChecks {
  return {
    pendingMoves: (plan, directory, base) =>
      checkPendingMovesOfRoot({ plan, project, directory, base, signal }, options),
    abandonedState: (plan, directory, onlyWarns) =>
      abandonedStateProblems({ project, plan }, directory, { ...options, env: project.env }, signal, { onlyWarns }),
  };
}
