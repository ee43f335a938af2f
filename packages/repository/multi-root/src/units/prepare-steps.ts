// The steps of `-all` that copy and initialize a unit's working copy.
import { existsSync } from "node:fs";
import { type Diagnostic, DiagnosticList, hasErrors, type SourceLookup } from "@landform/diagnostics";
import type { InitOptions, Project } from "@landform/project";
import { ambiguousVariableFileErrors, extraArguments, unitOptions } from "@landform/repository/units";
import { isReadOnlyMode } from "@landform/system";
import type { Unit } from "@landform/terragrunt";
import type { Root } from "../root.js";
import type { RootUnit } from "../root-unit.js";
import { type PreparedUnit, withCurrentWorkspace } from "./prepared-unit.js";
import { failureText, hasHooks, runAfterHooks, runBeforeHooks } from "./unit-hooks.js";
import { type UnitProgress, type UnitTree, withUnitVariables } from "./unit-tree.js";
import { saveLockFile } from "./working-copy.js";

/** A unit's working copy, up to date and initialized. */
export interface OpenedCopy {
  readonly prepared: PreparedUnit;
  readonly project: Project;
  /** The root, with options that point to the working copy. */
  readonly root: Root;
  /** Like `root`, but it carries the opened project, so that a caller need not load the files again. */
  readonly rootWithProject: Root;
}

/** Implements `RootUnit.prepare`. Errors are stored in the returned root, and reported when the unit is used. */
export async function prepareRoot({ tree, described }: UnitProgress, root: Root, readsOutputs: boolean): Promise<Root> {
  const { runner, outputs } = tree;
  const needsOutputs = described.settings === undefined;
  if (runner.options.command === "graph" || (needsOutputs && !readsOutputs)) return root;
  const diags = new DiagnosticList();
  const unit = needsOutputs ? await outputs.resolveSettings(described.file, diags) : described;
  const opened = await openWorkingCopy(tree, root, unit, diags);
  if (opened && !diags.hasErrors) return readsOutputs ? opened.root : opened.rootWithProject;
  const sources = (others?: SourceLookup) => runner.sources(opened?.project.lookup ?? others);
  return withUnitMembers(root, { unprepared: diags.items, sources });
}

/** Implements `RootUnit.copy`. */
export async function copyUnit(
  { tree, described }: UnitProgress,
  diags: DiagnosticList,
): Promise<Root["options"] | undefined> {
  const unit = await tree.outputs.resolveSettings(described.file, diags);
  const prepared = await prepareUnit(tree, unit, diags);
  if (prepared === undefined) return undefined;
  const { variables } = unitOptions(prepared.unit, prepared.settings, "init", diags);
  return { ...prepared.options, variables: withUnitVariables(tree, variables) };
}

/** Run `init` in the unit for `init -all`. Resolves to the texts that its diagnostics quote. */
export async function initializeUnit(
  { tree, described }: UnitProgress,
  options: Partial<InitOptions>,
  diags: DiagnosticList,
): Promise<SourceLookup> {
  const unit = await tree.outputs.resolveSettings(described.file, diags);
  const prepared = await prepareUnit(tree, unit, diags);
  const initialized = prepared && (await tree.runner.initialize(prepared, options, diags));
  return tree.runner.sources(initialized?.value.lookup);
}

/** Implements `RootUnit.around`, for the commands that do not plan, such as `validate` and `output`. */
export async function runBetweenHooks<T extends { readonly diagnostics: readonly Diagnostic[] }>(
  { tree, described }: UnitProgress,
  root: Root,
  work: (root: Root) => Promise<T>,
  diags: DiagnosticList,
): Promise<T | undefined> {
  const { command } = tree.runner.options;
  const unit = await tree.outputs.resolveSettings(described.file, diags);
  const opened = await openWorkingCopy(tree, root, unit, diags);
  if (opened === undefined || diags.hasErrors) return undefined;
  diags.addAll(await runBeforeHooks(opened.prepared, command));
  if (diags.hasErrors) return undefined;
  const hidesSecrets =
    command === "output" || command === "show" || (command === "state" && isReadOnlyMode(tree.runner.options.env));
  const links = hidesSecrets ? await tree.outputs.linksForStoredSecrets(described.file) : [];
  const options = await withCurrentWorkspace(opened.root.options);
  const args = extraArguments(opened.prepared.unit, opened.prepared.settings, command);
  const result = await work(withUnitMembers({ ...opened.root, options }, { links, args }));
  saveLockFile(opened.prepared, diags);
  diags.addAll(await runAfterHooks(opened.prepared, command, failureText(result.diagnostics)));
  return result;
}

/** Update the unit's working copy, and initialize it if necessary. Undefined if the copy cannot be made. */
export async function openWorkingCopy(
  tree: UnitTree,
  root: Root,
  unit: Unit | undefined,
  diags: DiagnosticList,
): Promise<OpenedCopy | undefined> {
  const prepared = await prepareUnit(tree, unit, diags);
  if (prepared === undefined) return undefined;
  const { command, startDirectory = prepared.unit.directory } = tree.runner.options;
  const extra = unitOptions(prepared.unit, prepared.settings, command, diags);
  diags.addAll(ambiguousVariableFileErrors(prepared, command, startDirectory, tree.variables));
  // A before hook may create a variable file, so missing files are left out here. The plan step reads them after the hooks.
  const mayBeCreated = hasHooks(prepared.settings, "before", command);
  const present = extra.variables.filter((each) => !mayBeCreated || each.kind !== "file" || existsSync(each.path));
  const options = { ...prepared.options, variables: withUnitVariables(tree, present) };
  const readsOnlyState = command === "output" || command === "state";
  const opened = await tree.runner.initialize({ ...prepared, options }, readsOnlyState ? "backend" : "all", diags);
  const ready = withUnitMembers(
    { ...root, options: { ...options, workspace: opened.value.workspace } },
    { unprepared: undefined },
  );
  const rootWithProject = { ...ready, opened: hasErrors(opened.diagnostics) ? undefined : opened };
  return { prepared, project: opened.value, root: ready, rootWithProject };
}

/** Returns a copy of `root` in which these members of its `unit` are replaced. */
export function withUnitMembers<T extends Pick<Root, "unit">>(root: T, members: Partial<RootUnit>): T {
  return root.unit ? { ...root, unit: { ...root.unit, ...members } } : root;
}

async function prepareUnit(
  { runner }: UnitTree,
  unit: Unit | undefined,
  diags: DiagnosticList,
): Promise<PreparedUnit | undefined> {
  return unit?.settings && runner.prepare(unit, unit.settings, runner.options.command, diags);
}
