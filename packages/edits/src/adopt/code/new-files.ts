import path from "node:path";
import { abridge, type Diagnostic } from "@landform/diagnostics";
import { openRepository } from "@landform/repository";
import { Draft } from "../../files/draft.js";
import { writeDraft } from "../../files/write-draft.js";
import type { AdoptSession } from "../session.js";

export interface NewFiles {
  readonly resources: string;
  readonly imports: string;
  /** No tool loads this file until a person renames it. */
  readonly review: string;
}

/** `adopted.tf` and its companions, with a number if the module has one of them. OpenTofu would prefer a `.tofu` file. */
export async function newFiles({ project, root }: AdoptSession): Promise<NewFiles> {
  const directories = [project.directory, root.ownDirectory ?? []].flat();
  const names = await Promise.all(directories.map((directory) => project.files.list(directory)));
  const present = new Set(names.flatMap((each) => each ?? []).map((name) => name.toLowerCase().split(".")[0]));
  for (let number = 1; ; number++) {
    const stem = number === 1 ? "adopted" : `adopted_${number}`;
    const fileOf = (name: string): string => path.resolve(project.directory, `${name}.tf`);
    const [imports, matches] = [`${stem}_imports`, `${stem}_matches`];
    if (![stem, imports, matches].some((name) => present.has(name)))
      return { resources: fileOf(stem), imports: fileOf(imports), review: `${fileOf(matches)}.review` };
  }
}

/** Write the files of a draft where they last: beside a unit's configuration, and not into its working copy. */
export async function saveNewFiles({ root }: AdoptSession, draft: Draft): Promise<readonly Diagnostic[]> {
  const { ownDirectory } = root;
  if (ownDirectory === undefined) return writeDraft(draft);
  const moved = draft
    .changes()
    .reduce((all, file) => all.replace(path.join(ownDirectory, path.basename(file.path)), file.after), Draft.empty());
  const problems = await writeDraft(moved);
  return problems.length === 0 && ownDirectory.split(path.sep).includes(".terragrunt-stack")
    ? [generatedUnit]
    : problems;
}

const generatedUnit: Diagnostic = {
  severity: "warning",
  summary: "The new files are in a generated unit",
  detail:
    "Cleaning or generating the stack may delete them. Move new resources into the unit's source, and apply the imports first.",
};

/** The objects exist for one environment, but a block is for all that run the module. */
export async function sharedModuleWarning(
  { project, root: { roots } }: AdoptSession,
  advice: string,
): Promise<readonly Diagnostic[]> {
  const environments = roots ? await openRepository(roots).environmentsOf(project.directory) : [];
  if (environments.length < 2) return [];
  const names = abridge(
    environments.map(({ name }) => name),
    5,
  ).join(", ");
  const detail = `This module runs as ${names}. Each would import the same objects. ${advice}`;
  return [{ severity: "warning", summary: "The new code is for one environment", detail }];
}
