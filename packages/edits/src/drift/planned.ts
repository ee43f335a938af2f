import path from "node:path";
import type { Project, ProjectPlan } from "@landform/project";
import type { WatchedPlan } from "@landform/project/watch";

/** A plan without errors. */
export type Planned = WatchedPlan & { readonly project: Project; readonly plan: ProjectPlan };

export function isPlanned(result: WatchedPlan | undefined): result is Planned {
  return result?.project !== undefined && result.plan !== undefined;
}

/** The files of `-var-file` and its equivalents, as absolute paths in rising precedence. */
export function namedFiles({ variables }: Planned): readonly string[] {
  return variables.flatMap((each) =>
    each.kind === "file" && each.content === undefined ? path.resolve(each.path) : [],
  );
}

/** Where the command is typed: for a unit its own directory, and not its working copy. */
export function directoryOf({ unitFile, project }: Planned): string {
  return unitFile === undefined ? path.resolve(project.directory) : path.dirname(unitFile);
}
