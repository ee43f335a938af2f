import { colored, type Diagnostic, hasErrors, plain } from "@landform/diagnostics";
import {
  encodeRootsPlan,
  explainRoots,
  hasWork,
  isUnfinished,
  type RootExplanation,
  type RootPlan,
  type RootsPlan,
  reviewedRoots,
} from "@landform/multi-root";
import type { MarkdownOptions } from "@landform/plan-view/review";
import { loadReviewViews, planSchemas, writePlanBytes } from "@landform/project";
import { errorDiagnostic, LandformError } from "./error.js";
import { LandformPlan, type PlanSummary, type TextOptions } from "./plan.js";

export interface PlannedRoot extends Pick<RootPlan, "name" | "status" | "dependsOn" | "notes"> {
  /** For reading. Only the whole plan can be applied. */
  readonly plan: Omit<LandformPlan, "save" | "bytes">;
}

const contents = new WeakMap<object, RootsPlan>();

export function contentOfRoots(plan: object): RootsPlan | undefined {
  return contents.get(plan);
}

export async function publicPlan(content: RootsPlan, all: readonly Diagnostic[]): Promise<LandformRootsPlan> {
  const roots: PlannedRoot[] = [];
  for (const root of content.roots) {
    const { name, status, dependsOn, notes, shown, findings, warnings = [] } = root;
    if (shown === undefined) continue;
    const metadata = { ...shown.plan.metadata, problem: onlyAPart };
    const schemas = await planSchemas(shown.project, shown.plan);
    const own = { project: shown.project, plan: { ...shown.plan, metadata }, schemas };
    const plan = new LandformPlan(own, [...warnings, ...findings]);
    roots.push({ name, status, dependsOn, notes, plan });
  }
  return new LandformRootsPlan(content, roots, all);
}

const onlyAPart = errorDiagnostic("Plan is part of a larger one", "Apply the plan of all roots instead.");

/** The plans of many roots. It holds no lock, and logging it shows no values. */
export class LandformRootsPlan {
  /** In dependency order. */
  readonly roots: readonly PlannedRoot[];
  readonly hasChanges: boolean;
  /** Some changes can be planned only after this plan has been applied. */
  readonly needsAnotherRound: boolean;
  readonly summary: PlanSummary;
  /** The warnings of all roots and their policies. Each names its root. */
  readonly warnings: readonly Diagnostic[];
  readonly #content: RootsPlan;

  /** Plans come from `roots.plan` and `roots.loadPlan`. */
  constructor(content: RootsPlan, roots: readonly PlannedRoot[], warnings: readonly Diagnostic[] = []) {
    this.warnings = warnings;
    this.#content = content;
    contents.set(this, content);
    this.roots = roots;
    this.hasChanges = content.roots.some(hasWork);
    this.needsAnotherRound = content.roots.some(isUnfinished);
    const sum = (key: keyof PlanSummary): number => roots.reduce((total, { plan }) => total + plan.summary[key], 0);
    this.summary = {
      add: sum("add"),
      change: sum("change"),
      destroy: sum("destroy"),
      import: sum("import"),
      forget: sum("forget"),
    };
  }

  async summaryText({ color = false, width = 78 }: TextOptions = {}): Promise<string> {
    const style = color ? colored : plain;
    return (await loadReviewViews()).renderSummary(await reviewedRoots(this.#content, { view: "summary" }), {
      style,
      width,
    });
  }

  async markdown(options: MarkdownOptions = {}): Promise<string> {
    return (await loadReviewViews()).renderMarkdown(await reviewedRoots(this.#content, { view: "markdown" }), options);
  }

  async html(): Promise<string> {
    return (await loadReviewViews()).renderHtml(await reviewedRoots(this.#content, { view: "html" }));
  }

  /** The causes of all changes, or of those at or inside `ADDRESS` or `ROOT:ADDRESS`, followed across roots. */
  explain(address?: string): Promise<readonly RootExplanation[]> {
    return explainRoots(this.#content, address);
  }

  async bytes(): Promise<Uint8Array> {
    const { value, diagnostics } = await encodeRootsPlan(this.#content);
    if (value === undefined) throw new LandformError(diagnostics);
    return value;
  }

  /** Save the plan for `roots.apply` or `apply -all`. `file` is relative to the working directory. */
  async save(file: string): Promise<void> {
    const diagnostics = await writePlanBytes(await this.bytes(), file);
    if (hasErrors(diagnostics)) throw new LandformError(diagnostics);
  }
}
