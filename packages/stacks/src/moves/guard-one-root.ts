import { realpathSync } from "node:fs";
import path from "node:path";
import { type Diagnostic, DiagnosticList } from "@landform/diagnostics";
import type { Plan } from "@landform/plan";
import type { Project } from "@landform/project";
import { readRootsFile, rootName } from "@landform/repository";
import { mergeEnvironments } from "@landform/system";
import { openRoots } from "../open-roots.js";
import type { RootsOptions } from "../roots-options.js";
import { destinationProblems, sourceProblems, touchedDestinations, uncheckedMove } from "./guard-moves.js";
import { readState } from "./read-state.js";

/** The plan of a root that runs without the others. */
export interface LonePlan {
  readonly plan: Plan;
  readonly project: Pick<Project, "env" | "workspace">;
  /** The root's directory. For a unit, it is that of its Terragrunt configuration. */
  readonly directory: string;
  /** The directory of a roots file above it. */
  readonly base: string;
  readonly signal: AbortSignal;
}

/**
 * Errors if the plan creates or destroys an object whose move between roots is pending. The other roots are opened only
 * if it does so at the destination of a move.
 */
export async function guardOneRoot(
  { plan, project, directory, base, signal }: LonePlan,
  options: Pick<RootsOptions, "project" | "dialect" | "program">,
): Promise<readonly Diagnostic[]> {
  const diags = new DiagnosticList();
  const { moves: blocks } = readRootsFile(base, diags);
  if (diags.hasErrors) return diags.items;
  const [, dataDirectory = project.env.TF_DATA_DIR, instance] =
    /^(.*)[\\/]instances[\\/]([^\\/]+)[\\/]?$/.exec(project.env.TF_DATA_DIR ?? "") ?? [];
  const isHere = (name: string): boolean => isSameDirectory(path.join(base, rootName(name)), directory);
  const isOwn = (name: string): boolean => {
    const [, place, named] = /^(.+)@([^/]+)$/.exec(name) ?? [];
    return isHere(name) || (place !== undefined && isHere(place) && (instance ?? named) === named);
  };
  const problems = sourceProblems(
    plan,
    blocks.filter(({ from }) => isOwn(from.root)),
  );
  const [touched] = touchedDestinations(
    plan,
    blocks.filter(({ to }) => isOwn(to.root)),
  );
  if (problems.length > 0 || touched === undefined) return problems;
  const { value: set } = await openRoots({
    ...options,
    directory: base,
    env: mergeEnvironments(project.env, {
      TF_DATA_DIR: path.isAbsolute(dataDirectory ?? "") ? undefined : dataDirectory,
      TF_WORKSPACE: project.workspace,
    }),
    variables: [],
    units: { command: "output", args: [], print() {}, signal },
  });
  const { moves = [] } = set;
  if (set.roots.size === 0) return [uncheckedMove(touched, touched.from.root)];
  const stateOf = async (name: string) => {
    const root = set.roots.get(name);
    return root && (await readState(root, { lock: false, lockTimeoutMs: 0, signal })).value?.state;
  };
  const own = moves.filter(({ to }) => isOwn(to.root));
  return destinationProblems(touchedDestinations(plan, own), { moves, stateOf, isIncluded: () => false });
}

function isSameDirectory(a: string, b: string): boolean {
  try {
    return realpathSync.native(a) === realpathSync.native(b);
  } catch {
    return false;
  }
}
