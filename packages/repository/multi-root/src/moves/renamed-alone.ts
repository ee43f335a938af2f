import path from "node:path";
import type { Diagnostic } from "@landform/diagnostics";
import { commandFor, isOwnName } from "@landform/dialect";
import type { PlanToReview } from "@landform/project";
import { findRootsFile, rootsFileName } from "@landform/repository";
import { definesRoot } from "@landform/repository/reads";
import { RootNaming, splitDataDirectory } from "@landform/repository/roots";
import { mergeEnvironments } from "@landform/system";
import { GitFailure, gitChanges, gitRunnerFor } from "../changes/git-changes.js";
import { openRootsNamed } from "../open-roots.js";
import { defaultRootParallelism } from "../root.js";
import type { RootsOptions } from "../roots-options.js";
import type { LikelyRename } from "../roots-plan.js";
import { abandonedStateError, abandonedStateNote } from "./abandoned-state.js";
import { FormerStates } from "./former-states.js";
import { movingCommand } from "./guard-moves.js";
import { renamedRoots } from "./likely-renames.js";
import { findRootsWithMovedState } from "./relocated-roots.js";
import { workspaceForOtherRoots } from "./shared-workspace.js";

/**
 * Report if a single root, planned from an empty state, would recreate the objects of an abandoned state: that of a root
 * deleted when this directory was added, or its own under an earlier backend or workspace. That is an error if most objects
 * match, except with `onlyWarns`, for an exact plan, and under a link that stands in for another tool.
 */
export async function abandonedStateProblems(
  shown: PlanToReview,
  directory: string,
  options: Pick<RootsOptions, "project" | "dialect" | "program" | "env">,
  signal: AbortSignal,
  { onlyWarns = false } = {},
): Promise<readonly Diagnostic[]> {
  const { parent, instance } = splitDataDirectory(options.env.TF_DATA_DIR);
  const TF_DATA_DIR = instance === undefined || path.isAbsolute(parent ?? "") ? undefined : parent;
  const env = mergeEnvironments(options.env, { TF_DATA_DIR });
  try {
    const git = gitRunnerFor(directory, env);
    // Fall back to HEAD if the files were added by the first commit, which has no parent.
    const [since = "HEAD"] = (await git([...lastAddition, "--", ...definitions])).match(/[\da-f]{40,}/) ?? [];
    const { base: own, top, deleted } = await gitChanges(directory, since, env);
    const mayBeRenamed = deleted.some((file) => definesRoot(file) && path.dirname(file) !== own);
    const base = findRootsFile(own);
    const { backend, cloud } = shown.project.root.module;
    if (!mayBeRenamed && (base ?? backend ?? cloud) === undefined) return [];
    const naming = new RootNaming(base ?? top, own);
    const name = naming.inFile(".") + (instance === undefined ? "" : `@${instance}`);
    const units = { command: "output", args: [], print() {}, signal };
    const TF_WORKSPACE = workspaceForOtherRoots(shown.project.workspace, own);
    const opening = {
      ...options,
      env: mergeEnvironments(env, { TF_WORKSPACE }),
      base: naming.base,
      directory: naming.base,
      variables: [],
      units,
      offline: true,
    };
    const { value: set } = await openRootsNamed(opening, name);
    const states = new FormerStates(set, { signal, rootParallelism: defaultRootParallelism });
    const plans = [{ name, shown }];
    const renames =
      mayBeRenamed && (await renamedRoots(plans, { ...set, past: set.past && { ...set.past, since } }, states));
    const left =
      (renames ? renames.get(name) : undefined) ?? (await findRootsWithMovedState(plans, set, states)).get(name);
    if (left === undefined) return [];
    const { chdir = "." } = shown.project.dialect.target ?? {};
    const isUnderLink = options.program !== undefined && !isOwnName(options.program);
    if (left.isRefused && !onlyWarns && !shown.plan.exact && !isUnderLink) {
      // Without a roots file, the names in the blocks start at the top of the repository.
      const toBase = base === undefined ? path.join(chdir, path.relative(own, top)) : chdir;
      const file = base === undefined ? `${rootsFileName} at the top of the repository` : rootsFileName;
      return [abandonedStateError(left, toBase, file)];
    }
    const stage = set.roots.get(name)?.settings.isStage ? instance : undefined;
    return [abandonedStateWarning(left, commandFor({ chdir }), stage)];
  } catch (error) {
    if (error instanceof GitFailure) return [];
    throw error;
  }
}

/** The Git arguments that print the parents of the last commit which added one of the given files. */
const lastAddition = [
  "log",
  "--first-parent",
  "-m",
  "-1",
  "--no-show-signature",
  "--no-patch",
  "--no-renames",
  "--format=%P",
  "--diff-filter=A",
  "HEAD",
];
const definitions = ["*.tf", "*.tofu", "*.tf.json", "*.tofu.json", "*.tf.*ts", "terragrunt.hcl"].map(
  (name) => `:(glob)${name}`,
);

function abandonedStateWarning(left: LikelyRename, command: string, stage: string | undefined): Diagnostic {
  if (left.kind !== "renamed") {
    const detail = abandonedStateNote(left, `${command} moves -all -write`);
    return { severity: "warning", summary: "State may have been left behind", detail };
  }
  const detail = `This root looks like the removed ${left.from}, whose objects this plan would create a second time. If it has been renamed, run "landform moves -all -write" and then "${movingCommand(stage)}" in the directory above your roots. Otherwise add a removed block for the old root to ${rootsFileName}.`;
  return { severity: "warning", summary: "Root may have been renamed", detail };
}
