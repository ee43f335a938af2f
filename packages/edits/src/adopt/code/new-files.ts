import path from "node:path";
import { abridge, type Diagnostic } from "@landform/diagnostics";
import { openRepository } from "@landform/repository";
import type { AdoptSession } from "../session.js";

/** `adopted.tf` and `adopted_imports.tf`, with a number if the module has either. OpenTofu would prefer a `.tofu` file. */
export async function newFiles({
  project,
}: AdoptSession): Promise<{ readonly resources: string; readonly imports: string }> {
  const present = new Set(
    ((await project.files.list(project.directory)) ?? []).map((name) => name.toLowerCase().split(".")[0]),
  );
  for (let number = 1; ; number++) {
    const stem = number === 1 ? "adopted" : `adopted_${number}`;
    const fileOf = (name: string): string => path.resolve(project.directory, `${name}.tf`);
    if (!present.has(stem) && !present.has(`${stem}_imports`))
      return { resources: fileOf(stem), imports: fileOf(`${stem}_imports`) };
  }
}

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
