import path from "node:path";
import { DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import { rootsFileName } from "@landform/repository";
import type { Directory, GeneratedStacks, RootsDirectory } from "@landform/repository/roots";
import { abbreviatedNameList, rootError } from "@landform/repository/roots";
import { isWithin } from "@landform/system";
import type { GenerateOptions } from "./generate-stacks.js";

export interface SearchedDirectories {
  /** The directories that may be roots. */
  readonly directories: readonly Directory[];
  /** Set if there are stack files. */
  readonly stacks?: GeneratedStacks;
}

/**
 * Generate the units of the stack files at or below `base`, and then list the directories there. The list omits the
 * templates that stack files copy, and generated units whose block has been removed.
 */
export async function directoriesWithStacks(
  roots: RootsDirectory,
  options: () => Promise<GenerateOptions>,
  diags: DiagnosticSink,
  base = roots.path,
  existing = roots.list(diags, base),
): Promise<SearchedDirectories> {
  const stackDirectories = existing
    .filter(
      ({ name, entries }) =>
        entries.includes("terragrunt.stack.hcl") && !/(?:^|\/)\.terragrunt-stack(?:\/|$)/.test(name),
    )
    .map(({ name }) => path.join(base, name));
  if (stackDirectories.length === 0) return { directories: existing };
  const { generateStacks } = await import("./generate-stacks.js");
  const generation = await options();
  checkBoundary(stackDirectories, generation, diags);
  const stacks = await generateStacks(stackDirectories, generation);
  const all = roots.list(new DiagnosticList(), base);
  const blocks = [...roots.file.renames, ...roots.file.removals];
  const hasBlock = (name: string): boolean => blocks.some(({ from }) => from === roots.nameOf(path.join(base, name)));
  const undeclared = all.flatMap(({ name, entries }) =>
    entries.includes("terragrunt.hcl") &&
    !hasBlock(name) &&
    stackDirectoryStatus(path.join(base, name), stacks) === "undeclared"
      ? name
      : [],
  );
  if (undeclared.length > 0) {
    const detail = `No stack file declares these units any more, so they are not run: ${abbreviatedNameList(undeclared)}. If one has a new path, give it a moved block in ${rootsFileName}, and if it is gone for good, a removed block. If it has no objects, delete its directory.`;
    diags.add({ severity: "warning", summary: "Units are no longer declared", detail });
  }
  return { directories: usableDirectories(base, all, stacks), stacks };
}

/** Terragrunt 1.2 leaves out the stacks beside the discovery boundary, so they must not run here. */
function checkBoundary(stacks: readonly string[], options: GenerateOptions, diags: DiagnosticSink): void {
  const { env, startDirectory: start } = options;
  const given = env.TG_DISCOVERY_BOUNDARY;
  if (!given || start === undefined) return;
  const boundary = path.resolve(start, given);
  const beside = stacks.find((each) => isWithin(each, start) && !isWithin(each, boundary) && !isWithin(boundary, each));
  if (beside === undefined || !isWithin(boundary, start)) return;
  const detail = `landform does not support a --discovery-boundary that leaves out the stack in ${beside}. Run the command in ${given}.`;
  diags.add(rootError("Unsupported Terragrunt option", detail));
}

/** Drop the templates of stacks, the copies that failed, and the copies that no stack file declares any more. */
export function usableDirectories(
  base: string,
  directories: readonly Directory[],
  stacks: GeneratedStacks | undefined,
): readonly Directory[] {
  return stacks
    ? directories.filter(({ name }) => stackDirectoryStatus(path.join(base, name), stacks) === "usable")
    : directories;
}

/**
 * Decide whether a directory can run, by looking at it and then at its parents. `undeclared`: it is in
 * `.terragrunt-stack`, but no block generates it. `unusable`: it is a template, or its stack file has errors.
 */
function stackDirectoryStatus(directory: string, stacks: GeneratedStacks): "usable" | "undeclared" | "unusable" {
  if (stacks.failures.has(directory)) return "unusable";
  if (stacks.components.has(directory)) return "usable";
  if (stacks.unusable.has(directory)) return "unusable";
  const parent = path.dirname(directory);
  if (parent === directory) return "usable";
  const isGenerated = path.basename(directory) === ".terragrunt-stack" && stacks.directories.has(parent);
  return isGenerated ? "undeclared" : stackDirectoryStatus(parent, stacks);
}
