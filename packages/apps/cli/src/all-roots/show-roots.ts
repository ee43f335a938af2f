import { type Diagnostic, escapeLine } from "@landform/diagnostics";
import { formatJson } from "@landform/json-output";
import type {
  RootExplanation,
  RootOutcome,
  RootPlan,
  RootsPlan,
  RootsProgress,
  RootsResult,
} from "@landform/multi-root";
import { adviceOnMissingBlocks, hasChanges, reviewedRoots, rootsDocument } from "@landform/multi-root";
import type { ReviewedPlan } from "@landform/plan-view/review";
import { formatSeconds, loadReviewViews, planSchemas, secretInPlan, standingLines } from "@landform/project";
import { type FlagValues, flag, isReadOnlyMode } from "@landform/system";
import type { OptionHelp } from "../arguments/help.js";
import type { ApplyView } from "../views/live/apply-view.js";
import { refusesSecret } from "../views/refuse-secret.js";
import { planText, printWithoutKeys } from "../views/show-plan.js";
import { stepLine, TracePrinter } from "../views/trace-printer.js";
import { inRoot, rootList, takeTimingsAsJson } from "./root-listeners.js";
import type { RootsJob } from "./roots-command.js";

export const formatFlags = { summary: flag.bool(), markdown: flag.bool(), html: flag.bool(), json: flag.bool() };

export const formatOptions: readonly OptionHelp[] = [
  { flag: "-summary", text: "Show only a summary of the changes." },
  { flag: "-markdown", text: "Print the plan as a comment for a pull request." },
  { flag: "-html", text: "Print the plan as an HTML page." },
  { flag: "-json", text: "Print the plan as one JSON document." },
];

export type PlanFormat = keyof typeof formatFlags | "text";
type Job = Pick<RootsJob, "context" | "run" | "say" | "args">;

export function formatOf(flags: FlagValues<typeof formatFlags>): PlanFormat {
  return (["json", "html", "markdown", "summary"] as const).find((name) => flags[name]) ?? "text";
}

export function isDocument(flags: FlagValues<typeof formatFlags>): boolean {
  return flags.json || flags.html || flags.markdown;
}

/** Returns true, after an error, if read-only mode forbids printing `plan` as JSON. */
export async function refusesRootsDocument(context: Job["context"], plan: RootsPlan): Promise<boolean> {
  if (!isReadOnlyMode(context.env)) return false;
  for (const { name, shown } of plan.roots) {
    if (shown === undefined) continue;
    const schemas = await planSchemas(shown.project, shown.plan);
    if (refusesSecret(inRoot(context, name), () => secretInPlan(shown.plan, shown.project, schemas))) return true;
  }
  return false;
}

/** Print a plan. The text has the full plan of each root that changes, and ends with the summary of all. */
export async function showRootsPlan(
  { context, run, say }: Job,
  plan: RootsPlan,
  format: PlanFormat,
  explanations?: readonly RootExplanation[],
): Promise<void> {
  const { terminal } = context;
  run.showRepeats();
  if (format === "json") {
    const { value, diagnostics } = await rootsDocument(plan);
    run.report(undefined, diagnostics);
    const timings = await takeTimingsAsJson(run);
    const added = { ...(explanations && { explanations }), ...(timings.length > 0 && { timings }) };
    return terminal.out(`${formatJson({ ...value, ...added })}\n`);
  }
  if (plan.roots.length === 0 && plan.removed === undefined && format !== "html")
    return terminal.out("No root is selected.\n");
  const views = await loadReviewViews();
  const reviewed = await reviewedRoots(planToShow(plan, format, run), {
    view: format === "text" ? "summary" : format,
  });
  if (format === "text") await showDiffs(context, plan, reviewed);
  if (format === "html") terminal.out(views.renderHtml(reviewed));
  else if (format === "markdown") terminal.out(views.renderMarkdown(reviewed));
  else terminal.out(`\n${views.renderSummary(reviewed, terminal)}`);
  const roots = plan.roots.filter((root) => !isRefusedRename(root));
  for (const { title, text, blocks } of adviceOnMissingBlocks({ ...plan, roots }))
    say(`\n${terminal.style.bold(`${title}.`)} ${text}\n\n${blocks.split("\n").map(escapeLine).join("\n")}`);
  if (explanations !== undefined) say(`\n${explanationsText(explanations)}`);
}

function planToShow(plan: RootsPlan, format: PlanFormat, run: Job["run"]): RootsPlan {
  const roots = plan.roots.map(withoutRefusedChanges);
  if (format === "summary") return { ...plan, roots: roots.map((root) => withoutPrintedErrors(root, run)) };
  return format === "text" ? withShortRenameErrors({ ...plan, roots }) : { ...plan, roots };
}

/** The creations that were refused are neither listed nor counted. */
function withoutRefusedChanges(root: RootPlan): RootPlan {
  const { shown: _, ...rest } = root;
  return isRefusedRename(root) ? rest : root;
}

/** A summary still says that the root has failed. */
function withoutPrintedErrors(root: RootPlan, { hasPrinted }: Job["run"]): RootPlan {
  const findings = root.findings.filter((each) => !hasPrinted(root.name, each));
  if (findings.length === root.findings.length) return root;
  const isComplete = root.shown !== undefined && !root.shown.plan.errored;
  const note = isComplete ? "An error keeps this plan from being applied." : "Planning failed.";
  return { ...root, findings, notes: [...new Set([...root.notes, note])] };
}

/** Its error has the blocks for the roots file, and has been reported already. */
function isRefusedRename({ status, likelyRename }: RootPlan): boolean {
  return status === "failed" && likelyRename?.isRefused === true;
}

function withShortRenameErrors(plan: RootsPlan): RootsPlan {
  const shorten = (root: RootPlan): RootPlan => ({
    ...root,
    findings: root.findings.map((each) => ({ ...each, detail: each.detail.split("\n\n")[0] ?? "" })),
  });
  return { ...plan, roots: plan.roots.map((root) => (isRefusedRename(root) ? shorten(root) : root)) };
}

/** Print the changes that several roots have once, and then the rest of each root's plan. */
async function showDiffs(context: Job["context"], plan: RootsPlan, reviewed: readonly ReviewedPlan[]): Promise<void> {
  const { style, out } = context.terminal;
  const views = await loadReviewViews();
  const shared = context.showSensitive ? [] : views.sharedChanges(reviewed);
  for (const { roots, text } of shared) {
    const note = `Each has these changes, shown as in ${escapeLine(roots[0] ?? "")}.`;
    out(`\n${style.bold(`=== ${rootList(roots)} ===`)}\n${note}\n${text(style)}`);
  }
  for (const { name, shown } of plan.roots.filter(hasChanges)) {
    const own = shared.filter(({ roots }) => roots.includes(name));
    if (shown === undefined || own.some(({ complete }) => complete.includes(name))) continue;
    const schemas = await planSchemas(shown.project, shown.plan);
    const options = { beforeSummary: true, omitted: new Set(own.flatMap(({ addresses }) => addresses)) };
    const text = planText(shown, schemas, { ...context, dialect: shown.project.dialect }, options);
    printWithoutKeys(context, `\n${style.bold(`=== ${escapeLine(name)} ===`)}\n${text}`, shown.project);
  }
}

/** A paragraph for each change, with its causes. Changes that have the same causes share one, as in `why`. */
export function explanationsText(explanations: readonly RootExplanation[]): string {
  const printer = new TracePrinter();
  const paragraphs = Array.from(Map.groupBy(explanations, ({ causes }) => printer.keyOf(causes)).values(), (alike) => {
    const names = alike.map(({ root, address, actions }) => escapeLine(`${root}: ${address} (${actions.join(", ")})`));
    const causes = (alike[0]?.causes ?? []).flatMap((cause) => [stepLine(cause, 2), ...printer.lines(cause.steps, 4)]);
    return [...names, ...causes, ""].join("\n");
  });
  return paragraphs.join("\n");
}

interface ResultOptions {
  readonly isDestroy: boolean;
  /** How to continue if work remains. */
  readonly advice: string;
  /** Adds the times. */
  readonly live?: ApplyView | undefined;
}

/** Print what happened to the roots, with the failures last, and what remains. */
export function showRootsResult(
  job: Job,
  { status, roots }: RootsResult,
  { isDestroy, advice, live }: ResultOptions,
): void {
  const { context, say, run } = job;
  if (roots.length === 0) return;
  run.showRepeats();
  const isIdle = (root: RootOutcome): boolean => root.status === "applied" && outcomeText(root) === nothingDone;
  const failed = roots.filter((root) => root.status === "failed");
  const active = [...roots.filter((root) => root.status !== "failed" && !isIdle(root)), ...failed];
  const textOf = (root: RootOutcome, time = ""): string =>
    [
      `${outcomeText(root)}${time}`,
      ...errorLines(root.status === "failed" ? run.errors.get(root.name) : []),
      ...standingLines(root.standing).map(({ message }) => `      ${escapeLine(message)}`),
    ].join("\n");
  const alike = Map.groupBy(active, (root) => (active.length > 10 ? textOf(root) : root));
  const idle = roots.length - active.length;
  const lines = [
    ...(idle > 0 ? [`  No object changed in ${idle} ${idle === 1 ? "root" : "roots"}.\n`] : []),
    ...[...alike.values()].flatMap((same) =>
      same
        .slice(0, 1)
        .map(
          (first) =>
            `  ${escapeLine(same.map(({ name }) => name).join(", "))}: ${textOf(first, timeText(same, live))}\n`,
        ),
    ),
  ];
  const verb = isDestroy ? "Destroy" : "Apply";
  const heading = status === "complete" ? `${verb} complete!` : `${verb} is not complete.`;
  say(`\n${context.terminal.style.bold(heading)}\n${lines.join("")}${live?.timesText() ?? ""}`);
  const remaining = roots.filter((root) => root.status !== "applied" && !root.isIgnored).map(({ name }) => name);
  const errors = failed.flatMap(({ name }) => run.errors.get(name) ?? []);
  if (remaining.length > 0) say(`\nWork remains in ${rootList(remaining)}. ${howToContinue(errors, advice)}\n`);
}

/** `advice` is left out where the same apply would fail again. */
function howToContinue(errors: readonly Diagnostic[], advice: string): string {
  const commands = errors.flatMap(({ extra }) => {
    if (extra?.kind !== "repeatedCreates") return [];
    return (extra.canAdopt ? ["-adopt", "-discard"] : ["-discard"]).map((option) => `${extra.command} ${option}`);
  });
  if (commands.length > 0) {
    const intro =
      "Before the next apply, check the objects of the interrupted run, as the errors describe. Then tell landform what you have decided, with -adopt to add objects to the state or -discard to forget them:";
    return [intro, ...commands.map(escapeLine)].join("\n  ");
  }
  const isIgnoredUpdate = errors.some(({ extra }) => extra?.kind === "ineffective-update");
  return `${isIgnoredUpdate ? "See the errors for how" : advice} to continue.`;
}

/** ` in 5s`. Roots that share a line have the longest of their times. */
function timeText(roots: readonly RootOutcome[], live: ApplyView | undefined): string {
  const times = roots.flatMap(({ name }) => live?.timeOf(name) ?? []);
  if (times.length === 0) return "";
  return ` in ${times.length > 1 ? "up to " : ""}${formatSeconds(Math.max(...times))}`;
}

const nothingDone = "0 added, 0 changed, 0 destroyed";

/** Two lines for each error, which has been printed in full when it occurred. */
function errorLines(errors: readonly Diagnostic[] = []): readonly string[] {
  const oneLine = (text: string): string =>
    escapeLine(
      text
        .trim()
        .replace(/\s*\n\s*/g, " ")
        .slice(0, 400),
    );
  return errors.flatMap((error) => [
    `      ${error.address ? `${escapeLine(error.address)}: ` : ""}${oneLine(error.summary)}`,
    ...(error.detail ? [`        ${oneLine(error.detail)}`] : []),
  ]);
}

/** Print a line when a root starts or ends its apply. */
export function showRootsProgress(
  { context, say }: Job,
  { name, outcome, running, finished, total }: RootsProgress,
): void {
  if (context.concise) return;
  const named = running.length > 3 ? [...running.slice(0, 3), `${running.length - 3} more`] : running;
  const others = running.length === 0 ? "" : `, running: ${named.join(", ")}`;
  const text = outcome ? `Finished (${finished} of ${total} roots${others}): ${outcomeText(outcome)}` : "Applying...";
  say(`${context.terminal.style.bold(escapeLine(`[${name}] ${text}`))}\n`);
}

function outcomeText({ status, counts: rounds, reason, isIgnored }: RootOutcome): string {
  const sum = (key: "added" | "changed" | "destroyed"): string =>
    `${rounds.reduce((total, counts) => total + counts[key], 0)} ${key}`;
  const avoided = rounds.reduce((total, counts) => total + (counts.avoidedReplacements ?? 0), 0);
  const kept = avoided === 0 ? [] : [`${avoided} not replaced`];
  const counts = [sum("added"), sum("changed"), sum("destroyed"), ...kept].join(", ");
  return {
    applied: counts,
    waiting: `waits for another round (${counts})`,
    failed: isIgnored ? "failed, which its errors block ignores" : `failed (${counts})`,
    skipped: `skipped, because ${escapeLine(reason ?? "")}`,
  }[status];
}
