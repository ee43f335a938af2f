import path from "node:path";
import { type Diagnostic, hasErrors, limits } from "@landform/diagnostics";
import { isEmptyState } from "@landform/state";
import { ancestorsOf, findGitTop, readBounded } from "@landform/system";
import type { ProjectPlan } from "../plan/plan-metadata.js";
import type { PlanRequest } from "./plan-request.js";

/** The checks that need the code for many roots. `directory` is that of the plan's root. */
export interface MoveChecks {
  /** Checks a plan against the `moved` blocks of the roots file in `base`. */
  readonly pendingMoves: (plan: ProjectPlan, directory: string, base: string) => Promise<readonly Diagnostic[]>;
  /** Checks whether a first plan would recreate the objects of an abandoned state. */
  readonly abandonedState: (plan: ProjectPlan, directory: string, onlyWarns: boolean) => Promise<readonly Diagnostic[]>;
}

/** What a recognized rename does to a plan. */
export type RenameResponse = "refuse" | "warn" | "ignore";

/**
 * The `checkMoves` of a root that runs alone in `workingDirectory`. It calls `load` only below a `landform.roots.hcl` with
 * `moved` blocks, or for a first plan in a Git repository, so that other runs never load the code for many roots.
 */
export function guardMoves(
  workingDirectory: string,
  onRename: RenameResponse,
  load: () => Promise<MoveChecks>,
): PlanRequest["checkMoves"] {
  // Terragrunt runs a unit in a copy below the unit's own directory.
  const directory = path.resolve(workingDirectory).replace(/[\\/]\.terragrunt-cache[\\/].*$/, "");
  return async (plan) => {
    const diagnostics: Diagnostic[] = [];
    for (const base of ancestorsOf(directory).filter(hasMovedBlocks))
      diagnostics.push(...(await (await load()).pendingMoves(plan, directory, base)));
    if (onRename !== "ignore" && !hasErrors(diagnostics) && mayBeRenamed(plan, directory))
      diagnostics.push(...(await (await load()).abandonedState(plan, directory, onRename === "warn")));
    return { value: plan, diagnostics };
  };
}

function mayBeRenamed({ previousRunState, changes }: ProjectPlan, directory: string): boolean {
  const creates = isEmptyState(previousRunState) && changes.some(({ change }) => change.action === "create");
  return creates && findGitTop(directory) !== undefined;
}

function hasMovedBlocks(directory: string): boolean {
  try {
    const bytes = readBounded(path.join(directory, "landform.roots.hcl"), limits.sourceFileBytes);
    // Without its zero bytes, UTF-16 has the same letters.
    return /^\W*moved\b/m.test(Buffer.from(bytes).toString().replaceAll("\0", ""));
  } catch {
    return false;
  }
}
