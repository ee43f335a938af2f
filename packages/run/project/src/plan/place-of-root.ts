import { existsSync } from "node:fs";
import path from "node:path";
import type { PlannedPlace } from "@landform/plan";
import { ancestorsOf, findGitTop, realPath, withSlashes } from "@landform/system";
import type { ProjectOptions } from "../project-options.js";

/** Where a root is in its repository. Undefined if it has neither a checkout nor a roots file above it. */
export function placeOfRoot({
  directory = ".",
  // A unit runs in a working copy, and its lock directory is the one with its configuration.
  lockDirectory = directory,
  instance,
}: Pick<ProjectOptions, "directory" | "lockDirectory" | "instance">): PlannedPlace | undefined {
  const own = realPath(lockDirectory);
  // Terragrunt itself runs us in a copy whose name differs between checkouts.
  if (own === undefined || own.split(path.sep).includes(".terragrunt-cache")) return undefined;
  const top = findGitTop(own);
  const start = top ?? ancestorsOf(own).find((each) => existsSync(path.join(each, "landform.roots.hcl")));
  if (start === undefined) return undefined;
  return { from: top ? "checkout" : "rootsFile", path: withSlashes(path.relative(start, own)) || ".", instance };
}
