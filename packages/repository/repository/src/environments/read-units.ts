import path from "node:path";
import type { ProcessEnvironment } from "@landform/system";
import type { UnitReader } from "@landform/terragrunt";
import type { Directory } from "../find/list-directories.js";
import type { TemplatePlaces } from "../units/placed-units.js";
import { unitFileNames } from "../units/unit-file.js";
import type { KeptFiles } from "./kept-files.js";
import { nameIn } from "./layout.js";
import type { Run } from "./run.js";

interface UnitSearch {
  readonly top: string;
  readonly files: KeptFiles;
  readonly env: ProcessEnvironment;
  readonly unitReader: UnitReader | undefined;
}

/**
 * Read the Terragrunt units in `directories`. A file that another one includes is not a unit, and a template gives one
 * run for each copy. `units` caches the runs by configuration file, and is updated.
 */
export async function readUnits(
  directories: readonly Directory[],
  units: Map<string, Run>,
  { top, files, env, unitReader }: UnitSearch,
): Promise<{ readonly runs: readonly Run[]; readonly places?: TemplatePlaces }> {
  const unitFiles = directories.flatMap(({ name, entries }) => {
    const found = unitFileNames.find((each) => entries.includes(each));
    return found === undefined ? [] : path.join(top, name, found);
  });
  const stackFiles = directories.flatMap(({ name, entries }) =>
    entries.includes("terragrunt.stack.hcl") ? path.join(top, name, "terragrunt.stack.hcl") : [],
  );
  if (unitFiles.length + stackFiles.length === 0) return { runs: [] };
  const { createUnitReaderForPlan, createRunForUnit } = await import("./unit-runs.js");
  const { TemplatePlaces } = await import("../units/placed-units.js");
  const reader = unitReader ?? createUnitReaderForPlan(files, env);
  const places = await TemplatePlaces.find(stackFiles, reader);
  const included = new Set<string>();
  for (const file of unitFiles)
    for (const each of await reader.includedBy(file, { isOffline: true })) included.add(each);
  const readings = unitFiles
    .filter((file) => !included.has(file) && !places.isCopy(file))
    .flatMap((file) => places.placementsOf(file, reader));
  const runs: Run[] = [];
  for (const { file, placement } of readings) {
    const name = nameIn(top, path.dirname(file));
    const run = units.get(file) ?? createRunForUnit(name, await reader.draft(file, placement), placement);
    if (!units.has(file)) for (const each of run.filesRead) files.watch(each);
    units.set(file, run);
    runs.push(run);
  }
  // Forget the runs of templates that a stack file no longer copies.
  const current = new Set(runs);
  for (const [file, run] of units) if (!current.has(run)) units.delete(file);
  return { runs, places };
}
