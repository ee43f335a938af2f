import path from "node:path";
import { abridge, type Diagnostic } from "@landform/diagnostics";
import { type ProvedDraft, writeDraft } from "../../files/write-draft.js";
import { doubtParagraphs, namesOf, type Reached } from "../../proof/reached.js";
import type { AdoptSession } from "../session.js";

export interface NewFiles {
  readonly resources: string;
  readonly imports: string;
  /** The file for matches that a person must decide. No tool loads it until it is renamed. */
  readonly review: `${string}.review`;
}

/**
 * The paths of `adopted.tf` and the files beside it. They get a number if one of the names is taken, whatever its
 * extension. For a Terragrunt unit they are in its own directory, and not in its working copy.
 */
export async function chooseNewFilePaths({ project, root }: AdoptSession): Promise<NewFiles> {
  const directories = [project.directory, root.ownDirectory ?? []].flat();
  const names = await Promise.all(directories.map((directory) => project.files.list(directory)));
  const present = new Set(names.flatMap((each) => each ?? []).map((name) => name.toLowerCase().split(".")[0]));
  for (let number = 1; ; number++) {
    const stem = number === 1 ? "adopted" : `adopted_${number}`;
    const fileOf = (name: string): string => path.resolve(root.ownDirectory ?? project.directory, `${name}.tf`);
    const imports = `${stem}_imports`;
    const matches = `${stem}_matches`;
    if (![stem, imports, matches].some((name) => present.has(name)))
      return { resources: fileOf(stem), imports: fileOf(imports), review: `${fileOf(matches)}.review` };
  }
}

/** Write the new files. That is refused if the `others` that they reach cannot be named. */
export async function saveNewFiles(
  { root }: AdoptSession,
  draft: ProvedDraft,
  others: readonly Reached[],
): Promise<readonly Diagnostic[]> {
  const unexplained = others.filter(({ isUnexplained }) => isUnexplained);
  if (unexplained.length > 0) {
    const detail = doubtParagraphs("The new files", unexplained).join("\n\n");
    return [{ severity: "error", summary: "The new code is not written", detail }];
  }
  const problems = await writeDraft(draft);
  const isGenerated = root.ownDirectory?.split(path.sep).includes(".terragrunt-stack");
  return problems.length === 0 && isGenerated ? [generatedUnit] : problems;
}

const generatedUnit: Diagnostic = {
  severity: "warning",
  summary: "The new files are in a generated unit",
  detail:
    "Cleaning or generating the stack may delete them. Move new resources into the unit's source, and apply the imports first.",
};

/** The warning that the new files also apply to these other environments. */
export function otherEnvironmentsWarning(others: readonly Reached[], advice: string): readonly Diagnostic[] {
  const warning = `The new files also change ${abridge(namesOf(others), 10).join(", ")}, which would import the same objects. ${advice}`;
  const detail = [warning, ...doubtParagraphs("They", others)].join("\n\n");
  return others.length === 0 ? [] : [{ severity: "warning", summary: "The new code is for one environment", detail }];
}
