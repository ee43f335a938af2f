import { existsSync } from "node:fs";
import path from "node:path";
import type { Diagnostic } from "@landform/diagnostics";
import type { PlanToReview } from "@landform/project";
import { rootsFileName } from "@landform/repository";
import { ancestorsOf, isWithin, mergeEnvironments, withSlashes } from "@landform/system";
import { GitFailure, gitChanges, gitIn } from "../changes/git-changes.js";
import { definesRoot } from "../changes/removed-roots.js";
import { openSome } from "../open-roots.js";
import { defaultRootParallelism } from "../root.js";
import type { RootsOptions } from "../roots-options.js";
import { FormerStates } from "./former-states.js";
import { likelyRenames } from "./likely-renames.js";

/**
 * A warning if a root that runs alone in `directory` would create the objects of a root that was deleted by the change which added
 * that directory. The caller has checked that the plan starts from an empty state.
 */
export async function renamedAloneWarnings(
  shown: PlanToReview,
  directory: string,
  options: Pick<RootsOptions, "project" | "dialect" | "program" | "env">,
  signal: AbortSignal,
): Promise<readonly Diagnostic[]> {
  const env = mergeEnvironments(options.env, { TF_DATA_DIR: undefined, TF_WORKSPACE: shown.project.workspace });
  try {
    const log = [
      "log",
      "--first-parent",
      "-m",
      "-1",
      "--no-show-signature",
      "--no-patch",
      "--no-renames",
      "--format=%H^",
    ];
    const added = await gitIn(
      directory,
      env,
    )([...log, "--diff-filter=A", "HEAD", "--", ":(glob)*.tf", ":(glob)*.tofu", ":(glob)terragrunt.hcl"]);
    const since = added.trim().split("\n")[0] || "HEAD";
    const { base: own, top, deleted } = await gitChanges(directory, since, env);
    if (!deleted.some((file) => definesRoot(file) && path.dirname(file) !== own)) return [];
    const base =
      ancestorsOf(own).find((each) => isWithin(each, top) && existsSync(path.join(each, rootsFileName))) ?? top;
    const name = withSlashes(path.relative(base, own)) || ".";
    const units = { command: "output", args: [], print() {}, signal };
    const { value } = await openSome({ ...options, env, directory: base, variables: [], units }, name);
    const set = { ...value, past: value.past && { ...value.past, since } };
    const states = new FormerStates(set, { signal, rootParallelism: defaultRootParallelism });
    const from = (await likelyRenames([{ name, shown }], set, states)).get(name)?.from;
    if (from === undefined) return [];
    const detail = `This root looks like the removed ${from}, whose objects this plan would create a second time. If it has been renamed, run "landform moves -all -write" and then "landform apply -all" in the directory above your roots. Otherwise add a removed block for the old root to ${rootsFileName}.`;
    return [{ severity: "warning", summary: "Root may have been renamed", detail }];
  } catch (error) {
    if (error instanceof GitFailure) return [];
    throw error;
  }
}
