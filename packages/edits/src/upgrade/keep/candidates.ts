import path from "node:path";
import { formatAbsResource } from "@landform/addrs";
import { argumentOf } from "@landform/analysis";
import type { VariableConfig } from "@landform/config";
import {
  applyPath,
  asBool,
  attributeStep,
  boolValue,
  containsMarked,
  convert,
  isConversionError,
  isWhollyKnown,
  type Path,
  type Value,
} from "@landform/cty";
import type { SourceRange } from "@landform/diagnostics";
import { formatValue } from "@landform/hcl";
import { differingLeaves, leavesOf, type ResourceInstanceChange } from "@landform/plan";
import type { Project, ProjectPlan } from "@landform/project";
import { nodeAt } from "../module-tree.js";
import type { UpgradeSnapshot } from "../scratch/snapshot.js";
import type { UpgradedModule } from "../upgraded-modules.js";
import { decidingVariables, resourceIn, type UnsetVariable } from "./deciding-variables.js";

/** An argument that may keep an object. Only a plan can tell. */
export interface Candidate {
  /** `module.role`, the address of a resource block, or `inputs`. */
  readonly block: string;
  /** The header of that block in the user's file. Undefined for a unit's inputs. */
  readonly header: SourceRange | undefined;
  readonly name: string;
  readonly value: Value;
  /** `value` in HCL. */
  readonly text: string;
  readonly isOldDefault: boolean;
}

export interface CandidateSource {
  readonly snapshot: UpgradeSnapshot;
  readonly project: Project;
  readonly plan: ProjectPlan;
  readonly modules: readonly UpgradedModule[];
  /** The losses are known to be the upgrade's, and not those of another pending edit. */
  readonly isCompared: boolean;
  readonly hasNewProvider: boolean;
}

/** The arguments that may prevent a loss, the likeliest first. `created` are the new objects of its plan. */
export function candidatesFor(
  loss: ResourceInstanceChange,
  created: readonly ResourceInstanceChange[],
  source: CandidateSource,
): readonly Candidate[] {
  const { root } = source.project;
  const restoring = (change: ResourceInstanceChange, at: Path): readonly Candidate[] =>
    decidingVariables(root, change, attributeOf(at)).flatMap((variable) =>
      ofVariable(variable, storedAt(loss, at), source),
    );
  if (loss.change.action !== "delete")
    return loss.requiredReplace.flatMap((at) => [...restoring(loss, at), ...ofResource(loss, at, source)]);
  // A renamed object can only move once its successor has the same values.
  const ofSuccessors = successorsOf(loss, created).flatMap((successor) =>
    differingAttributes(successor, loss).flatMap((name) => restoring(successor, [attributeStep(name)])),
  );
  return [
    ...decidingVariables(root, loss).flatMap((variable) => ofVariable(variable, undefined, source)),
    ...ofSuccessors,
  ];
}

/** One new object of the same type from each block of the same module call. */
function successorsOf(
  { address }: ResourceInstanceChange,
  created: readonly ResourceInstanceChange[],
): readonly ResourceInstanceChange[] {
  const alike = created.filter(
    ({ address: { module, resource } }) =>
      resource.type === address.resource.type && module[0]?.name === address.module[0]?.name,
  );
  const blockOf = ({ address: { module, resource } }: ResourceInstanceChange): string =>
    [...module.map(({ name }) => name), resource.name].join();
  return [...new Map(alike.map((each) => [blockOf(each), each])).values()];
}

function differingAttributes(
  { change: { after } }: ResourceInstanceChange,
  { change: { before } }: ResourceInstanceChange,
): readonly string[] {
  const paths = differingLeaves(leavesOf(after), leavesOf(before)).map((leaf) => leaf.path);
  return [...new Set(paths.map((each) => each.slice(0, each.indexOf("\0"))))];
}

export function keyOf({ block, name, text }: Candidate): string {
  return `${block} ${name} ${text}`;
}

function attributeOf([first]: Path): string {
  return first?.kind === "attribute" ? first.name : "";
}

/** The upgraded module whose variable this is, unless a unit gives it a value. */
export function ownerOf(
  { path: callPath, name }: UnsetVariable,
  { modules, plan }: Pick<CandidateSource, "modules" | "plan">,
): UpgradedModule | undefined {
  const isGiven = callPath.length === 0 && plan.origin.inputs?.has(name) === true;
  return isGiven ? undefined : modules.find((each) => each.path.join(".") === callPath.join("."));
}

/** Whether the default is not what it was. Defaults of different types are compared as they are written. */
export function hasNewDefault(variable: VariableConfig, old: VariableConfig | undefined): boolean {
  if (old?.default === undefined || variable.default === undefined) return true;
  return formatValue(old.default) !== formatValue(variable.default);
}

/** The old default, the value that the object has, and the opposite of a switch. */
function ofVariable(unset: UnsetVariable, stored: Value | undefined, source: CandidateSource): readonly Candidate[] {
  const module = ownerOf(unset, source);
  const node = nodeAt(source.project.root, unset.path);
  const variable = node?.module.variables.get(unset.name);
  if (module === undefined || variable?.default === undefined || variable.sensitive) return [];
  const old = module.old?.variables.get(variable.name);
  // The module may use an unchanged variable in another way, but the user may also have removed the argument on purpose.
  if (!source.isCompared && !hasNewDefault(variable, old)) return [];
  const header = node?.call && editable(node.call.range, source.snapshot);
  if (node?.call !== undefined && header === undefined) return [];
  const { default: present } = variable;
  const isSwitch = present.kind === "known" && present.type.kind === "bool";
  const oldDefault = old?.sensitive ? undefined : old?.default;
  const values = [oldDefault, isSwitch ? boolValue(!asBool(present)) : stored];
  return values.flatMap((value) => {
    const fitted = value && isWritable(value) ? convert(value, variable.constraint) : undefined;
    if (!value || !fitted || isConversionError(fitted) || formatValue(fitted) === formatValue(present)) return [];
    const block = header ? module.name : "inputs";
    return { block, header, name: variable.name, value, text: formatValue(value), isOldDefault: value === oldDefault };
  });
}

/** For a provider's changed default: the stored value of an argument that the user's own block leaves out. */
function ofResource(loss: ResourceInstanceChange, forcing: Path, source: CandidateSource): readonly Candidate[] {
  const { module, resource } = loss.address;
  const node = nodeAt(
    source.project.root,
    module.map(({ name }) => name),
  );
  const config = node && resourceIn(node, `${resource.type}.${resource.name}`);
  const [name, value] = [attributeOf(forcing), storedAt(loss, forcing.slice(0, 1))];
  const header = config && editable(config.range, source.snapshot);
  if (!source.hasNewProvider || !header || value?.kind !== "known" || !isWritable(value)) return [];
  if (argumentOf(config.body, name) !== undefined) return [];
  const block = formatAbsResource({ module: module.map((step) => ({ ...step, key: undefined })), resource });
  return [{ block, header, name, value, text: formatValue(value), isOldDefault: false }];
}

/** Undefined for a downloaded or generated file, and for JSON and TypeScript. */
function editable(range: SourceRange, { root }: UpgradeSnapshot): SourceRange | undefined {
  const origin = root.originOf(range);
  const isNative = origin !== undefined && [".tf", ".tofu"].includes(path.extname(origin.range.filename));
  return isNative && !origin.isGenerated ? origin.range : undefined;
}

function storedAt({ change: { before } }: ResourceInstanceChange, at: Path): Value | undefined {
  // A part of a secret has no mark of its own.
  const attribute = applyPath(before, at.slice(0, 1));
  const value = "marks" in attribute && !containsMarked(attribute) ? applyPath(before, at) : undefined;
  return value && "marks" in value && before.marks.size === 0 ? value : undefined;
}

function isWritable(value: Value): boolean {
  return isWhollyKnown(value) && !containsMarked(value);
}
