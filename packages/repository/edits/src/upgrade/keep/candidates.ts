import { argumentOf } from "@landform/analysis";
import type { VariableConfig } from "@landform/config";
import { asBool, attributeStep, boolValue, convert, isConversionError, type Path, type Value } from "@landform/cty";
import { formatValue } from "@landform/hcl";
import type { ResourceInstanceChange } from "@landform/plan";
import { nodeAt } from "../../module-tree.js";
import type { PlannedEnvironment } from "../planned-environment.js";
import type { SuggestedArgument } from "../upgrade.js";
import type { UpgradedModule } from "../upgraded-modules.js";
import { blockAddress, editableBlockAt } from "./block-places.js";
import { resourceIn, type UnsetVariable, unsetVariablesAffecting } from "./deciding-variables.js";
import type { AddedArgument, BlockLocation } from "./keeping-edit.js";
import { differingAttributes, possibleRenameTargets } from "./losses.js";
import { isWritable, storedValueAt, valueKeepingAllInstances } from "./stored-values.js";

/** An argument that may prevent an object from being destroyed or replaced. */
export interface Candidate {
  readonly argument: AddedArgument;
  /**
   * The value that each object needs, if no single value fits all. `argument` is then only tried, and never written.
   */
  readonly differing?: SuggestedArgument["values"];
}

/** An object that the upgrade would destroy or replace, with all environments that may share its code. */
export interface Loss {
  readonly change: ResourceInstanceChange;
  readonly environment: PlannedEnvironment;
  readonly environments: readonly PlannedEnvironment[];
}

/** The arguments that may prevent an object's destruction or replacement, the most likely first. */
export function argumentsThatMayPreventLoss(loss: Loss): readonly Candidate[] {
  const { change, environment } = loss;
  const { root } = environment.initial.project;
  const restoring = (planned: ResourceInstanceChange, at: Path): readonly Candidate[] =>
    unsetVariablesAffecting(root, planned, firstAttributeOf(at)).flatMap((variable) =>
      variableValuesToTry(variable, loss, at),
    );
  if (change.change.action !== "delete")
    return change.requiredReplace.flatMap((at) => [...restoring(change, at), ...resourceArgumentsToTry(loss, at)]);
  // The resource may have been renamed. Try arguments that give the new object the old one's values, since only then
  // does a `moved` block help.
  const ofSuccessors = possibleRenameTargets(change, environment.current.plan, environment.modules).flatMap(
    (successor) =>
      differingAttributes(successor, change).flatMap((name) => restoring(successor, [attributeStep(name)])),
  );
  return [
    ...unsetVariablesAffecting(root, change).flatMap((variable) => variableValuesToTry(variable, loss)),
    ...ofSuccessors,
  ];
}

export function firstAttributeOf([first]: Path): string {
  return first?.kind === "attribute" ? first.name : "";
}

/** The upgraded module that declares a variable. Undefined if a unit's inputs already set the variable. */
export function moduleDeclaring(
  { path, name }: UnsetVariable,
  { modules, initial }: PlannedEnvironment,
): UpgradedModule | undefined {
  const isGiven = path.length === 0 && initial.plan.metadata.inputs?.has(name) === true;
  return isGiven ? undefined : modules.find((each) => each.path.join(".") === path.join("."));
}

/** The block that would set a variable: the module's call, or the unit's inputs. */
export function blockSettingVariable(
  { path }: UnsetVariable,
  { initial, snapshot }: PlannedEnvironment,
): BlockLocation | undefined {
  const call = nodeAt(initial.project.root, path)?.call;
  if (call !== undefined) return editableBlockAt(call.range, snapshot);
  return snapshot.root.unit && { file: snapshot.root.unit.file, header: undefined };
}

/** Whether a variable's default differs from that in the old release. Defaults are compared as HCL text. */
export function hasNewDefault(variable: VariableConfig, old: VariableConfig | undefined): boolean {
  if (old?.default === undefined || variable.default === undefined) return true;
  return formatValue(old.default) !== formatValue(variable.default);
}

/**
 * The values to try for a variable: its old default, then the opposite of a bool, or else the object's stored value at
 * `at`.
 */
function variableValuesToTry(unset: UnsetVariable, loss: Loss, at?: Path): readonly Candidate[] {
  const { environment } = loss;
  const module = moduleDeclaring(unset, environment);
  const variable = nodeAt(environment.initial.project.root, unset.path)?.module.variables.get(unset.name);
  const place = module && blockSettingVariable(unset, environment);
  if (module === undefined || place === undefined || variable?.default === undefined || variable.sensitive) return [];
  const old = module.old?.variables.get(variable.name);
  // Without an earlier plan, skip variables whose default is unchanged: the user may have removed the argument on
  // purpose.
  if (!environment.baseline.isKnown && !hasNewDefault(variable, old)) return [];
  const { default: present, constraint, name } = variable;
  const fits = (value: Value | undefined): value is Value => {
    const fitted = value && isWritable(value) ? convert(value, constraint) : undefined;
    return fitted !== undefined && !isConversionError(fitted) && formatValue(fitted) !== formatValue(present);
  };
  const target = { kind: "argument", ...place, block: place.header ? module.name : "inputs", name } as const;
  const literal = (value: Value, isOldDefault: boolean): Candidate => ({
    argument: { ...target, value, text: formatValue(value), isOldDefault },
  });
  const oldDefault = old?.sensitive ? undefined : old?.default;
  const first = fits(oldDefault) ? [literal(oldDefault, true)] : [];
  if (present.kind === "known" && present.type.kind === "bool")
    return [...first, literal(boolValue(!asBool(present)), false)];
  return at && fits(storedValueAt(loss.change.change.before, at))
    ? [...first, ...storedValueCandidates(target, loss, at)]
    : first;
}

/**
 * Handle a changed provider default: try setting the stored value for an argument that the user's resource block omits.
 */
function resourceArgumentsToTry(loss: Loss, forcing: Path): readonly Candidate[] {
  const { change, environment } = loss;
  const { module, resource } = change.address;
  const node = nodeAt(
    environment.initial.project.root,
    module.map(({ name }) => name),
  );
  const config = node && resourceIn(node, `${resource.type}.${resource.name}`);
  const name = firstAttributeOf(forcing);
  const at = forcing.slice(0, 1);
  const place = config && editableBlockAt(config.range, environment.snapshot);
  if (!environment.hasNewProvider || !place || argumentOf(config.body, name) !== undefined) return [];
  if (storedValueAt(change.change.before, at)?.kind !== "known") return [];
  return storedValueCandidates({ kind: "argument", ...place, block: blockAddress(change.address), name }, loss, at);
}

function storedValueCandidates(
  target: Omit<AddedArgument, "value" | "text" | "isOldDefault">,
  loss: Loss,
  at: Path,
): readonly Candidate[] {
  const found = valueKeepingAllInstances(target, loss, at);
  if (found === undefined) return [];
  const { value, text, differing } = found;
  return [{ argument: { ...target, value, text, isOldDefault: false }, ...(differing && { differing }) }];
}
