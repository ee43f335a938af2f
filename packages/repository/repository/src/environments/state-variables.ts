// Detects Terragrunt units that serve several environments, because `get_env` chooses both their state and their
// inputs.

import type { Environment } from "@landform/analysis";
import { isSameLocation, type StateLocation } from "@landform/backends";
import { elementsOf, isWhollyKnown, type Value, withoutMarksDeep } from "@landform/cty";
import { formatValue } from "@landform/hcl";
import type { ProcessEnvironment } from "@landform/system";
import type { UnitDraft } from "@landform/terragrunt";
import { disk } from "../file-reader.js";
import { ModuleScanner } from "../find/module-scanner.js";
import { sketchRoot } from "../picture/sketch.js";
import { sourceOfDraft } from "../search/drafted-units.js";
import { createRunForUnit, createUnitReaderForPlan } from "./unit-runs.js";

/** An environment variable that chooses among the environments of one unit. */
export interface StateVariable {
  readonly name: string;
  /** The files that the unit reads only because of the variable's present value. */
  readonly selectedFiles: readonly string[];
}

/**
 * Find the environment variables that choose a unit's state, by evaluating it with another value for each. No program
 * is started.
 */
export async function environmentVariablesSelectingState(
  unitFile: string,
  env: ProcessEnvironment,
): Promise<readonly StateVariable[]> {
  const unit = await createUnitReaderForPlan(disk, env).draft(unitFile);
  const state = await stateOf(unit, env);
  const found: StateVariable[] = [];
  for (const name of unit.environmentVariables) {
    const otherEnv = { ...env, [name]: "another-value" };
    const other = await createUnitReaderForPlan(disk, otherEnv).draft(unitFile);
    const otherFiles = filesReadBy(other);
    const selectedFiles = filesReadBy(unit).filter((file) => !otherFiles.includes(file));
    if (selectedFiles.length === 0 && inputsOf(unit) === inputsOf(other)) continue;
    const otherState = await stateOf(other, otherEnv);
    if (!(state && otherState && isSameLocation(state, otherState))) found.push({ name, selectedFiles });
  }
  return found;
}

/**
 * The units that run with other values of a variable, where the repository has a copy of `unit` for each value: with
 * `prod`, `env/dev/app` beside `env/prod/app` shows that all units in `env/dev` do. A unit that does not call `get_env`
 * is no such copy. All names are paths from the repository's top.
 */
export function unitsForOtherValues(
  unit: string,
  value: string | undefined,
  units: readonly Pick<Environment, "name" | "callsGetEnv">[],
): readonly string[] {
  const at = unit.split("/").lastIndexOf(value ?? "");
  if (value === undefined || at < 0) return [];
  const folderOf = (name: string): string => name.split("/", at + 1).join("/");
  const inOwnFolder = (name: string): string => name.split("/").toSpliced(at, 1, value).join("/");
  const copies = units.filter(({ name, callsGetEnv }) => callsGetEnv && name !== unit && inOwnFolder(name) === unit);
  const folders = new Set(copies.map(({ name }) => folderOf(name)));
  return units.map(({ name }) => name).filter((name) => folders.has(folderOf(name)));
}

async function stateOf(draft: UnitDraft, env: ProcessEnvironment): Promise<StateLocation | undefined> {
  const context = { given: { env, variables: [] }, scanner: new ModuleScanner(), nameOf: String, readsOf: () => [] };
  return (await sketchRoot(sourceOfDraft(draft.directory, draft, context)))?.location;
}

function filesReadBy(unit: UnitDraft): readonly string[] {
  return createRunForUnit("", unit).filesRead;
}

function inputsOf({ inputs, extraArguments }: UnitDraft): string {
  return JSON.stringify([Array.from(inputs, ([name, value]) => [name, textOf(value)]), extraArguments]);
}

function textOf(value: Value): string {
  const bare = withoutMarksDeep(value).value;
  if (isWhollyKnown(bare)) return formatValue(bare);
  return bare.kind === "unknown" ? "?" : Array.from(elementsOf(bare), ([, element]) => textOf(element)).join();
}
