import { readdirSync } from "node:fs";
import path from "node:path";
import { blocksOf } from "@landform/analysis";
import { isAutoVariablesFile, type VariableConfig } from "@landform/config";
import { objectValue, type Value } from "@landform/cty";
import type { UnsavedContents } from "@landform/project/watch";
import { rootsFileName } from "@landform/repository";
import { realPath } from "@landform/system";
import type { UnitFileSyntax } from "@landform/terragrunt";
import { explicitVariableFiles, type Planned } from "../../proof/planned.js";
import { isEmpty, valueAtPath } from "../values/parts.js";
import { patchSettingValue, prependPath, type ValuePatch } from "../values/patch.js";
import { findEditsInArgument } from "./follow-body.js";
import { constantFrame } from "./follow-text.js";
import { findEditsInUnitInputs, rootsFileVariables, unitFrame } from "./settings-frames.js";
import {
  combineResults,
  deadEnd,
  evaluateIn,
  type TraceContext,
  type TraceResult,
  type TraceResults,
  traceContextInFrame,
} from "./trace-context.js";

export interface RootInputs {
  readonly planned: Planned;
  readonly unit: UnitFileSyntax | undefined;
  readonly unsaved: UnsavedContents;
  /** The real paths of the root's variable files that Git ignores. */
  readonly ignored: ReadonlySet<string>;
}

/**
 * Find edits in the file that sets a root variable. The alternatives are to set it for this environment alone, and to
 * change its default. If a shared file sets it and only a part has drifted, it is not overridden, since that would copy
 * the whole value.
 */
export function findEditsForRootVariable(
  inputsOfRoot: RootInputs,
  variable: VariableConfig,
  patch: ValuePatch,
  current: Value,
  from: TraceContext,
): TraceResults {
  const { plan } = inputsOfRoot.planned;
  const { name, range } = variable;
  if (plan.metadata.inputs?.get(name)?.source === "caller")
    return deadEnd("reference", range, "the output of another root");
  const isSet = plan.variableSources?.has(name) === true;
  const whereSet = isSet ? findEditsWhereVariableIsSet(inputsOfRoot, variable, patch, from) : [];
  if (whereSet.some((result) => result.kind === "deadEnd" && (result.reason === "given" || result.reason === "secret")))
    return whereSet;
  const isWhole = patch.path.length === 0 && patch.kind !== "add";
  const own = !isSet || isWhole ? setInEnvironment(inputsOfRoot, name, patch, current, from) : [];
  const block = blocksOf(from.code.parsed(range.filename)?.body, "variable", 1).find(
    ({ labels }) => labels[0] === name,
  );
  if (isSet) return [...whereSet, ...own];
  const inDefault =
    block && findEditsInArgument(block.body, "default", patch, traceContextInFrame(constantFrame, from));
  return [...own, ...(inDefault ?? deadEnd("program", range))];
}

function findEditsWhereVariableIsSet(
  { planned, unit, unsaved }: RootInputs,
  { name, range }: VariableConfig,
  patch: ValuePatch,
  from: TraceContext,
): TraceResults {
  const { plan, project, rootsDirectory } = planned;
  const source = plan.variableSources?.get(name);
  const given = deadEnd("given", range, name);
  if (source?.kind === "environment" && unit) {
    const inInputs = findEditsInUnitInputs(unit, prependPath([name], patch), from);
    return inInputs.length > 0 ? inInputs : given;
  }
  if (source?.kind !== "file") return given;
  const body = from.code.parsed(source.filename)?.body;
  if (body) return findEditsInArgument(body, name, patch, traceContextInFrame(constantFrame, from));
  if (rootsDirectory === undefined || !source.filename.includes(rootsFileName)) return given;
  return rootsFileVariables(rootsDirectory, project, unsaved, from).flatMap(({ expression, context }) =>
    valueAtPath(evaluateIn(expression, context), [name])
      ? from.follow(expression, prependPath([name], patch), context)
      : [],
  );
}

/** Set a variable for this environment alone. That is never done in a file that Git ignores, which other checkouts lack. */
export function setInEnvironment(
  inputsOfRoot: RootInputs,
  name: string,
  patch: ValuePatch,
  current: Value,
  from: TraceContext,
): TraceResults {
  const isCommitted = (result: TraceResult): boolean =>
    result.kind === "deadEnd" || !result.edits.some(({ file }) => inputsOfRoot.ignored.has(file));
  return addVariable(inputsOfRoot, name, patch, current, from).filter(isCommitted);
}

/** Add the variable to the unit's inputs, to the last variable file that Git does not ignore, or to the root's `variables`. */
function addVariable(
  { planned, unit, unsaved, ignored }: RootInputs,
  name: string,
  patch: ValuePatch,
  current: Value,
  from: TraceContext,
): TraceResults {
  const { project, rootsDirectory } = planned;
  const startsFromDefault = !isEmpty(current) && (patch.path.length > 0 || patch.kind === "add");
  const patches = [...(startsFromDefault ? [patchSettingValue(current)] : []), patch].map((each) =>
    prependPath([name], each),
  );
  const unitBody = unit && from.code.parsed(unit.path)?.body;
  if (unit && unitBody) {
    const context = traceContextInFrame(unitFrame(unit), from);
    return combineResults(
      patches.map((each) => findEditsInArgument(unitBody, "inputs", each, context, objectValue({}))),
    );
  }
  const [listed] = rootsDirectory === undefined ? [] : rootsFileVariables(rootsDirectory, project, unsaved, from);
  const inRootsFile = listed
    ? combineResults(patches.map((each) => from.follow(listed.expression, each, listed.context)))
    : [];
  const file = variableFiles(planned).find((each) => !ignored.has(realPath(each) ?? each));
  const body = file === undefined ? undefined : from.code.parsed(file)?.body;
  return [
    ...(body ? findEditsInArgument(body, name, patch, traceContextInFrame(constantFrame, from), current) : []),
    ...inRootsFile,
  ];
}

/** The variable files to which a new setting may be added. */
export function writableVariableFiles(planned: Planned): readonly string[] {
  const { unitFile, rootsDirectory } = planned;
  if (unitFile !== undefined) return [unitFile];
  const rootsFile = rootsDirectory === undefined ? [] : [path.resolve(rootsDirectory, rootsFileName)];
  return [...variableFiles(planned), ...rootsFile];
}

/**
 * The variable files, in the order of preference for a new setting: those of `-var-file` from last to first,
 * `terraform.tfvars`, and the other automatic ones.
 */
function variableFiles(planned: Planned): readonly string[] {
  const { directory } = planned.project;
  const names = readdirSync(directory).sort();
  const usual = names.filter((each) => /^terraform\.tfvars(?:\.json)?$/.test(each));
  const automatic = [...usual, ...names.filter(isAutoVariablesFile).toReversed()];
  return [...explicitVariableFiles(planned).toReversed(), ...automatic.map((name) => path.join(directory, name))];
}
