import { formatAbsResourceInstance } from "@landform/addrs";
import { colored, type Diagnostic, hasErrors, plain, type WithDiagnostics } from "@landform/diagnostics";
import {
  ExactNumber,
  type ExplanationsDocument,
  explanationsDocument,
  formatJson,
  type PlanDocument,
  planDocument,
} from "@landform/json-output";
import {
  type Action,
  type ActionReason,
  formatPreviousAddress,
  hasEffect,
  isMove,
  needsApply,
  objectSelector,
  type PlanMode,
  type Rollout,
} from "@landform/plan";
import type { MarkdownOptions, ReviewedPlan } from "@landform/plan-view/review";
import {
  deferredBlocks,
  encodeProjectPlan,
  hasHiddenKeys,
  hideKeys,
  hideKeysIn,
  hideKeysInChanges,
  loadReviewViews,
  type PlanToReview,
  planExplainer,
  planText,
  type ReviewOptions,
  redactedDocument,
  type SchemaCatalog,
  shownPlan,
  type ViewOptions,
  writePlanBytes,
} from "@landform/project";
import { LandformError } from "./error.js";

/** The numbers of a plan's last line. A replacement counts in both `add` and `destroy`. */
export interface PlanSummary {
  readonly add: number;
  readonly change: number;
  readonly destroy: number;
  readonly import: number;
  readonly forget: number;
}

/** A planned change of one object. Its values are in `plan.json()`. */
export interface PlannedChange {
  readonly address: string;
  readonly type: string;
  readonly action: Action;
  readonly reason?: ActionReason;
  /** Set if the object has moved. */
  readonly previousAddress?: string;
  /** Set for an old object that a replacement has left behind. */
  readonly deposedKey?: string;
  readonly isImport: boolean;
}

export interface TextOptions {
  /** Use ANSI colours. */
  readonly color?: boolean;
  /** The column at which prose wraps. Defaults to 78. */
  readonly width?: number;
}

/** What a `LandformPlan` is made from. */
export interface PlanContent extends PlanToReview {
  readonly schemas: SchemaCatalog;
}

const contents = new WeakMap<object, PlanContent>();

/** The content of `plan`, if it is a plan. */
export function contentOf(plan: object): PlanContent | undefined {
  return contents.get(plan);
}

/** A plan with the configuration that it was made from. It holds no lock, and logging it shows no values. */
export class LandformPlan {
  readonly mode: PlanMode;
  /** Whether applying the plan would change objects, outputs or the state, or must check an earlier apply's fault. */
  readonly hasChanges: boolean;
  readonly summary: PlanSummary;
  /** The objects that change, move or are imported, in address order. */
  readonly changes: readonly PlannedChange[];
  /** The resources whose changes are deferred to the next round. */
  readonly waiting: readonly string[];
  /** The rollouts that change their members in waves, in the order of the apply. */
  readonly rollouts: readonly Rollout[];
  /** After `minimalRefresh`: how many objects were not read. */
  readonly unreadObjects: number | undefined;
  readonly warnings: readonly Diagnostic[];
  readonly #content: PlanContent;

  /** Plans come from `project.plan` and `project.loadPlan`. */
  constructor(content: PlanContent, warnings: readonly Diagnostic[]) {
    this.#content = content;
    contents.set(this, content);
    this.mode = content.plan.mode;
    this.hasChanges = needsApply(content.plan) || content.plan.metadata.isRound === true;
    this.waiting = deferredBlocks(content.plan);
    this.rollouts = rolloutsOf(content);
    this.changes = changesOf(content);
    this.summary = summaryOf(this.changes);
    this.unreadObjects = content.plan.unreadObjects;
    this.warnings = warnings;
  }

  /** The plan as `landform plan` prints it, without sensitive values. */
  text({ color = false, width = 78, secrets }: TextOptions & Pick<ReviewOptions, "secrets"> = {}): string {
    const { plan, schemas, project } = this.#content;
    const style = color ? colored : plain;
    const text = planText(plan, schemas, {
      project,
      dialect: project.dialect,
      style,
      width,
      showSensitive: false,
      secrets,
    });
    return hideKeys(text, project);
  }

  /** The summary that `landform show -summary` prints. */
  async summaryText({ color = false, width = 78, ...options }: TextOptions & ReviewOptions = {}): Promise<string> {
    const { renderSummary } = await loadReviewViews();
    return renderSummary([await this.#reviewed({ ...options, view: "summary" })], {
      style: color ? colored : plain,
      width,
    });
  }

  /** The pull request comment that `landform show -markdown` prints. */
  async markdown(options: MarkdownOptions & ReviewOptions = {}): Promise<string> {
    const { renderMarkdown } = await loadReviewViews();
    return renderMarkdown([await this.#reviewed({ ...options, view: "markdown" })], options);
  }

  /** The page that `landform show -html` prints. */
  async html(options: ReviewOptions = {}): Promise<string> {
    const { renderHtml } = await loadReviewViews();
    return renderHtml([await this.#reviewed({ ...options, view: "html" })]);
  }

  /**
   * The document of `landform show -json`, which includes sensitive values. A number that JavaScript cannot hold is a
   * string of its digits.
   */
  json(): PlanDocument {
    return JSON.parse(JSON.stringify(this.#document(), exactNumbersAsText));
  }

  /** The same document as text, in which every number is an exact JSON number. */
  jsonText(): string {
    return formatJson(this.#document());
  }

  /** The changes and their schemas with placeholders for sensitive values: what a server gives Terraform to render. */
  redactedJsonText({ secrets = [] }: Pick<ReviewOptions, "secrets"> = {}): string {
    const { plan, schemas, project } = this.#content;
    return formatJson(
      hideKeysInChanges(redactedDocument(shownPlan(plan, project).plan, schemas, project.dialect, secrets), project),
    );
  }

  async #reviewed(options: ViewOptions): Promise<ReviewedPlan> {
    return (await loadReviewViews()).reviewedPlan(this.#content, options);
  }

  #document(): PlanDocument {
    const { plan, schemas, project } = this.#content;
    return succeeded(planDocument(plan, project.root, schemas, project.dialect));
  }

  /** The causes of the changes, as in `landform why -json`: of all of them, or of those at or inside `address`. */
  explain(address?: string): ExplanationsDocument["explanations"] {
    const { plan, schemas, project } = this.#content;
    const explainer = planExplainer(project, plan, schemas);
    const isWanted = address === undefined ? () => true : objectSelector(address, plan);
    const changes = plan.changes.filter((each) => hasEffect(each) && isWanted(each.address));
    const outputs = plan.outputChanges.filter(
      ({ name, action }) => action !== "no-op" && (address === undefined || address === `output.${name}`),
    );
    const { explanations } = explanationsDocument([
      ...changes.map((change) => explainer.resource(change)),
      ...outputs.map((change) => explainer.output(change)),
    ]);
    return hasHiddenKeys(plan, project) ? hideKeysIn(explanations, project) : explanations;
  }

  /** The content of a saved plan, encrypted if the configuration says so. */
  async bytes(): Promise<Uint8Array> {
    const { project, plan } = this.#content;
    return succeeded(await encodeProjectPlan(project, plan, "."));
  }

  /** Save the plan for `project.apply` or the command line. `file` is relative to the working directory. */
  async save(file: string): Promise<void> {
    const diagnostics = await writePlanBytes(await this.bytes(), file);
    if (hasErrors(diagnostics)) throw new LandformError(diagnostics);
  }
}

function succeeded<T>({ value, diagnostics }: WithDiagnostics<T | undefined>): T {
  if (value === undefined || hasErrors(diagnostics)) throw new LandformError(diagnostics);
  return value;
}

function exactNumbersAsText(this: Readonly<Record<string, unknown>>, key: string, value: unknown): unknown {
  const original = this[key];
  return original instanceof ExactNumber ? original.text : value;
}

function changesOf({ plan, project }: PlanContent): readonly PlannedChange[] {
  const shown = (address: string): string => hideKeys(address, project);
  return plan.changes
    .filter((each) => hasEffect(each) && (each.address.resource.mode !== "data" || each.change.action !== "delete"))
    .map((each) => ({
      address: shown(formatAbsResourceInstance(each.address)),
      type: each.address.resource.type,
      action: each.change.action,
      ...(each.reason !== undefined && { reason: each.reason }),
      ...(isMove(each) && { previousAddress: shown(formatPreviousAddress(each)) }),
      ...(each.deposedKey !== undefined && { deposedKey: each.deposedKey }),
      isImport: each.change.importing !== undefined,
    }));
}

function rolloutsOf({ plan, project }: PlanContent): readonly Rollout[] {
  const shown = (address: string): string => hideKeys(address, project);
  return (plan.rollouts ?? []).map(({ label, size, waves, checks, afterLastWave, goneDuringWaves }) => ({
    label: shown(label),
    size,
    waves: waves.map(({ members }) => ({
      members: members.map(({ address, standing }) => ({ address: shown(address), standing })),
    })),
    checks: checks.map(shown),
    afterLastWave: afterLastWave.map(shown),
    goneDuringWaves: goneDuringWaves.map(shown),
  }));
}

function summaryOf(changes: readonly PlannedChange[]): PlanSummary {
  const count = (step: string): number => changes.filter(({ action }) => action.split("-then-").includes(step)).length;
  return {
    add: count("create"),
    change: count("update"),
    destroy: count("delete"),
    import: changes.filter(({ isImport }) => isImport).length,
    forget: count("forget"),
  };
}
