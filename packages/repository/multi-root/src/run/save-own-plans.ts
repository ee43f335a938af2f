import { mkdirSync, rmSync } from "node:fs";
import path from "node:path";
import { type Diagnostic, fileProblem, hasErrors } from "@landform/diagnostics";
import { formatDocument, planDocument } from "@landform/json-output";
import { discardSavedPlan, encodeProjectPlan, type PlanToReview, planSchemas, writePlanBytes } from "@landform/project";
import { abbreviatedNameList, rootError } from "@landform/repository/roots";
import type { Root, RootSet, RootsRun } from "../root.js";
import { isUnfinished, isUnplanned, type RootPlan } from "../roots-plan.js";
import { jsonFileOf, type OwnPlanFiles, planFileOf, relativeRootName } from "./own-plan-files.js";

/** Saves a separate, ordinary plan file for each root during `plan -all`. A root that fails gets none. */
export class OwnPlanSaver {
  readonly #set: RootSet;
  readonly #files: OwnPlanFiles;
  readonly #run: Pick<RootsRun, "report">;
  /** The roots that have been saved, by their plan files. */
  readonly #saved = new Map<string, Root>();
  #kept: readonly string[] = [];

  constructor(set: RootSet, files: OwnPlanFiles, run: Pick<RootsRun, "report">) {
    this.#set = set;
    this.#files = files;
    this.#run = run;
  }

  /** Whether any root is known to need a file. */
  get isWanted(): boolean {
    return [...this.#set.roots.values()].some((root) => this.#hasFiles(root));
  }

  /**
   * Discard the old plan files of the named roots. Call this first, so that a pipeline cannot apply them after a
   * failure.
   */
  async discard(names: readonly string[]): Promise<boolean> {
    const problems: Diagnostic[] = [];
    for (const root of names.flatMap((name) => this.#set.roots.get(name) ?? []))
      problems.push(...(await this.#discard(root)));
    this.#run.report(undefined, problems);
    return problems.length === 0;
  }

  /** Name these dependencies in each plan, so that their missing plans are not taken for a failure. */
  recordKept(names: readonly string[]): void {
    this.#kept = names;
  }

  /**
   * Save a root's plan before its after hooks run, since they may read it. Returns the plan, marked as failed on
   * errors.
   */
  async save(root: Root, plan: RootPlan): Promise<RootPlan> {
    const { shown } = plan;
    if (!this.#hasFiles(root)) return plan;
    const problems =
      shown === undefined || isUnplanned(plan)
        ? await this.#discard(root)
        : [...(await this.#savePlan(root, plan, shown)), ...(await this.#saveJson(root, shown))];
    this.#run.report(root.name, problems);
    return hasErrors(problems) ? { ...plan, status: "failed", findings: [...plan.findings, ...problems] } : plan;
  }

  /** Discard the plan files of roots that failed after saving, and warn about saved plans that are incomplete. */
  async finish(plans: readonly RootPlan[]): Promise<void> {
    const failed = new Set(plans.filter(isUnplanned).map(({ name }) => name));
    for (const root of this.#saved.values())
      if (failed.has(root.name)) this.#run.report(root.name, await this.#discard(root));
    const incomplete = plans
      .filter(isUnfinished)
      .flatMap(({ name }) => this.#set.roots.get(name) ?? [])
      .filter((root) => this.#hasFiles(root));
    if (incomplete.length === 0) return;
    const detail = `These roots need values that are known only when their dependencies have been applied, so their own plans lack changes or are missing: ${abbreviatedNameList(incomplete.map(({ name }) => name))}. Apply the dependencies, and plan again.`;
    this.#run.report(undefined, [{ severity: "warning", summary: "Saved plans are incomplete", detail }]);
  }

  #hasFiles(root: Root): boolean {
    return (planFileOf(root, this.#files) ?? jsonFileOf(root, this.#files)) !== undefined;
  }

  async #discard(root: Root): Promise<readonly Diagnostic[]> {
    const file = planFileOf(root, this.#files);
    const json = jsonFileOf(root, this.#files);
    return [
      ...(file === undefined ? [] : await discardSavedPlan(file)),
      ...(json === undefined ? [] : catchFileErrors(json, () => rmSync(json, { force: true }))),
    ];
  }

  async #savePlan(root: Root, planned: RootPlan, { project, plan }: PlanToReview): Promise<readonly Diagnostic[]> {
    const file = planFileOf(root, this.#files);
    if (file === undefined) return [];
    const other = this.#saved.get(file)?.name ?? root.name;
    if (other !== root.name) return [sharedPlanFileProblem(file, [other, root.name], this.#files)];
    this.#saved.set(file, root);
    const fromHere = (name: string): string => name && relativeRootName(root.name, name, this.#set.directory);
    const movesObjects = planned.transfer !== undefined;
    const rootRecord = {
      needsOtherRoots: movesObjects || isUnfinished(planned),
      movesObjects,
      status: planned.status,
      dependsOn: planned.dependsOn.map(fromHere),
      // Keep the links with their original root names, which are shown as the label of a secret.
      links: planned.links,
      linkedRoots: planned.links.map((link) => fromHere(link.root)),
      notes: planned.notes,
      ...(this.#kept.length > 0 && { keptRoots: this.#kept.map(fromHere) }),
    };
    const { value, diagnostics } = await encodeProjectPlan(
      project,
      { ...plan, metadata: { ...plan.metadata, rootRecord } },
      ".",
    );
    return value === undefined ? diagnostics : writeWithDirectories(file, value);
  }

  async #saveJson(root: Root, { project, plan }: PlanToReview): Promise<readonly Diagnostic[]> {
    const file = jsonFileOf(root, this.#files);
    if (file === undefined) return [];
    const { value, diagnostics } = planDocument(plan, project.root, await planSchemas(project, plan), project.dialect);
    return hasErrors(diagnostics) ? diagnostics : writeWithDirectories(file, Buffer.from(formatDocument(value)));
  }
}

/**
 * The diagnostic for two roots with one plan file. It is only a warning for `extra_arguments`, which Terragrunt allows.
 */
function sharedPlanFileProblem(file: string, roots: readonly [string, string], { name }: OwnPlanFiles): Diagnostic {
  const detail = `${roots.join(" and ")} both save their plans in ${file}, which keeps that of ${roots[0]}. Give each its own file, or use -out-dir.`;
  return { severity: name ? "error" : "warning", summary: "Roots share a plan file", detail };
}

async function writeWithDirectories(file: string, content: Uint8Array): Promise<readonly Diagnostic[]> {
  const problems = catchFileErrors(file, () => mkdirSync(path.dirname(file), { recursive: true }));
  return problems.length > 0 ? problems : writePlanBytes(content, file);
}

function catchFileErrors(file: string, change: () => unknown): readonly Diagnostic[] {
  try {
    change();
    return [];
  } catch (error) {
    return [rootError("Failed to write plan file", `${file} cannot be written: ${fileProblem(error, file)}.`)];
  }
}
