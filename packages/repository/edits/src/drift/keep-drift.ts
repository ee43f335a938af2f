import { Limiter } from "@landform/dag";
import { DiagnosticList, hasErrors } from "@landform/diagnostics";
import { expandComponentsOfPlan } from "@landform/engine";
import { driftedObjects } from "@landform/plan";
import type { PlanWatch, WatchedPlan } from "@landform/project/watch";
import type { Draft, FileChange } from "../files/draft.js";
import { ignoredFiles } from "../files/ignored-files.js";
import type { ProvedDraft } from "../files/write-draft.js";
import { OtherEnvironments } from "../proof/other-environments.js";
import { isPlanned } from "../proof/planned.js";
import { withoutEdits } from "../proof/proved-draft.js";
import type { EnvironmentOptions } from "../proof/repository-view.js";
import { describeChanges, pendingObjects } from "./describe-changes.js";
import { type DriftSelection, driftFilterOf, planProblems } from "./drift-options.js";
import { DriftedRoot } from "./drifted-root.js";
import { Interrupted } from "./judge-plans.js";
import { maskFile } from "./mask-files.js";
import { verifyEditsByPlan } from "./prove-edits.js";
import type { DriftChange, DriftReport, DriftResult, PendingObject } from "./result.js";
import { addEditsWithSideEffects } from "./wider-edits.js";

export interface DriftTarget {
  /** The root's name. Set only if the command runs on many roots. */
  readonly name?: string;
  readonly watch: PlanWatch;
  /** The latest plan of `watch`, if the caller has one. If it is absent, `keepDrift` closes the watch when done. */
  readonly planned?: WatchedPlan;
  /** The drifted values to keep. Defaults to all. */
  readonly selection?: DriftSelection;
}

export interface DriftOptions extends EnvironmentOptions {
  readonly report: DriftReport;
  /**
   * The files that the edits start from, by default those on disk. A target's `planned` must be the plan of these
   * files.
   */
  readonly draft?: Draft;
  /** How many roots get their first plan at the same time. */
  readonly parallelism?: number;
  /** Aborting closes the watches, which stops their providers. */
  readonly signal?: AbortSignal;
}

export interface KeptDrift extends DriftResult {
  /** The edited files, to pass to `writeDraft`. */
  readonly draft: ProvedDraft;
  /**
   * The objects that the plan still changes, and of which no drift is left. Either their code has changed, or a refresh has
   * already stored an outside change. A plan cannot tell which.
   */
  readonly pending: readonly PendingObject[];
  /** At least one root could not be planned. Its errors went to `report`. */
  readonly hasFailed: boolean;
}

/** How many drifted roots are edited together. Each keeps its providers running until its edits are proved. */
const mostOpenRoots = 16;

/**
 * Find the changes made outside Terraform that an apply would undo, and the code edits that keep them. Undefined after
 * an interrupt.
 */
export async function keepDrift(
  targets: readonly DriftTarget[],
  options: DriftOptions,
): Promise<KeptDrift | undefined> {
  const { parallelism = 1, signal } = options;
  const closeAll = () => Promise.all(targets.filter(({ planned }) => !planned).map(({ watch }) => watch.close()));
  const onAbort = (): void => void closeAll();
  if (signal?.aborted) return undefined;
  signal?.addEventListener("abort", onAbort);
  let hasFailed = false;
  const report: DriftReport = (root, diagnostics, sources) => {
    hasFailed ||= hasErrors(diagnostics);
    options.report(root, diagnostics, sources);
  };
  try {
    let draft = withoutEdits(options.draft);
    const changes: DriftChange[] = [];
    const pending: PendingObject[] = [];
    const texts: string[] = [];
    const sources = new Map<string, Uint8Array>();
    const idTests: ((word: string) => boolean)[] = [];
    const mask = (file: FileChange) =>
      maskFile(file, { texts, sources, isKnownId: (word) => idTests.some((test) => test(word)) });
    const waiting = [...targets];
    const limiter = new Limiter(parallelism);
    while (waiting.length > 0) {
      const group: { readonly target: DriftTarget; readonly root: DriftedRoot }[] = [];
      while (waiting.length > 0 && group.length < mostOpenRoots) {
        const next = waiting.splice(0, mostOpenRoots - group.length);
        const opened = await Promise.all(
          next.map((target) => limiter.run(() => openRoot(target, draft, report, pending))),
        );
        group.push(...next.flatMap((target, at) => (opened[at] ? { target, root: opened[at] } : [])));
      }
      const roots = group.map(({ root }) => root);
      const environments = new OtherEnvironments(roots, draft, options);
      draft = await verifyEditsByPlan(roots, draft, environments);
      draft = await addEditsWithSideEffects(roots, draft, environments);
      for (const { secrets, first } of roots) {
        texts.push(...secrets.texts);
        idTests.push(secrets.isKnownId);
        for (const [name, source] of first.project.sources) sources.set(name, source);
      }
      for (const { target, root } of group) {
        const described = await describeChanges(root, draft, environments, mask);
        changes.push(...described);
        pending.push(
          ...pendingObjects(
            root.name,
            root.current,
            root.filter,
            described.filter(({ left }) => left),
          ),
        );
        await closeWatch(target, root.first, report);
      }
    }
    const edited = draft.changes();
    const ignored = await ignoredFiles(
      edited.map(({ path }) => path),
      options.env,
    );
    const files = edited.map((file) => ({
      ...mask(file),
      ...(ignored.has(file.path) && { isIgnored: true }),
    }));
    pending.sort((a, b) => (`${a.root} ${a.address}` < `${b.root} ${b.address}` ? -1 : 1));
    return { changes, pending, files, draft, hasFailed };
  } catch (error) {
    if (error instanceof Interrupted) return undefined;
    throw error;
  } finally {
    signal?.removeEventListener("abort", onAbort);
    await closeAll();
  }
}

/**
 * Make the first plan of a root. Returns undefined, and closes the watch, if the plan fails or nothing has drifted.
 * Without drift, the objects that the plan changes are added to `pending`.
 */
async function openRoot(
  target: DriftTarget,
  draft: Draft,
  report: DriftReport,
  pending: PendingObject[],
): Promise<DriftedRoot | undefined> {
  const { name, watch, selection: given = {} } = target;
  const first = target.planned ?? (await watch.plan(draft.files));
  if (first === undefined) throw new Interrupted();
  const unknown = new DiagnosticList();
  const selection = isPlanned(first)
    ? { ...given, ...expandComponentsOfPlan(given, first.project.root, first.plan, unknown) }
    : given;
  const problems = [
    ...first.diagnostics,
    ...unknown.items,
    ...(first.plan && !unknown.hasErrors ? planProblems(first.plan, selection, name === undefined) : []),
  ];
  report(name, problems, first.sources);
  if (isPlanned(first) && !hasErrors(problems)) {
    if (driftedObjects(first.plan).size > 0) return DriftedRoot.open(name, watch, first, selection);
    pending.push(...pendingObjects(name, first, driftFilterOf(selection)));
  }
  await closeWatch(target, first, report);
  return undefined;
}

async function closeWatch(
  { name, watch, planned }: DriftTarget,
  { sources }: WatchedPlan,
  report: DriftReport,
): Promise<void> {
  if (planned) return;
  report(name, await watch.finish(), sources);
  await watch.close();
}
