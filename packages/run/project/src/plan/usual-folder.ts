// Runs of an environment whose downloaded modules have the usual path, `.terraform/modules/KEY`, which all environments share.
import path from "node:path";
import { type Diagnostic, fileProblem, type WithDiagnostics } from "@landform/diagnostics";
import type { OperationContext } from "@landform/engine";
import { type HeldFolder, sharePackages } from "@landform/installer";
import type { BuiltFiles, Plan } from "@landform/plan";
import { isWithin, withSlashes } from "@landform/system";
import { operationCanceled } from "../cancellation.js";
import type { Project } from "../project.js";
import { sharedSignal } from "../shared-signal.js";
import { logBuilds, stampsOf } from "./build-log.js";
import { type Writer, writersRunBy } from "./file-writers.js";
import type { ProjectPlan } from "./plan-origin.js";
import { blocksOf, foreignBuildError, ownBuilds, type SharedFolder } from "./shared-builds.js";

/** The value is also undefined if the modules' files cannot be put into the folder. */
export type Result<T> = WithDiagnostics<T | undefined>;
export type Operation<T> = (context: OperationContext) => Promise<Result<T>>;

export interface UsualRun {
  readonly project: Project;
  readonly folder: SharedFolder;
  readonly context: OperationContext;
}

export const claimLost: Diagnostic = {
  severity: "error",
  summary: "Lost the claim on the modules' folder",
  detail:
    "This run was stopped, because another environment may have written into the folder of their downloaded modules. Its .claim-* file there was deleted, or lapsed while the run was suspended or busy for 30 seconds. Plan again, and check any package that this run has deployed.",
};

/** Run a plan, or another operation that reads data sources. `finish` sees the folder as that operation has left it. */
export async function readInUsualFolder<T>(
  run: UsualRun,
  read: Operation<T>,
  finish?: (value: T) => Promise<void>,
): Promise<Result<T>> {
  const writers = run.folder.writers.filter(({ isData }) => isData);
  const use = { isApply: false, isWriting: writers.length > 0 };
  const { value, diagnostics } = await holdingFolder(run, use, async (placed, held) => {
    const result = await loggingBuilds(run.folder, held, writers, () => read(placed));
    if (result.value !== undefined) await finish?.(result.value);
    return result;
  });
  // Such a plan may have read another environment's build, so it must not be saved.
  return { value: diagnostics.includes(claimLost) ? undefined : value, diagnostics };
}

export async function planInUsualFolder(
  run: UsualRun,
  plan: Operation<Plan>,
): Promise<Result<Plan> & { readonly builtFiles: BuiltFiles | undefined }> {
  let builtFiles: BuiltFiles | undefined;
  const result = await readInUsualFolder(run, plan, async (planned) => {
    if (run.folder.mayWrite) builtFiles = await ownBuilds(run.folder, planned);
  });
  return { ...result, builtFiles };
}

/** `apply` is not called if it could use another environment's build. */
export function applyInUsualFolder<T>(run: UsualRun, plan: ProjectPlan, apply: Operation<T>): Promise<Result<T>> {
  const { project, folder } = run;
  const { builtFiles = {} } = plan.origin;
  const writers = writersRunBy(plan, folder.writers);
  return holdingFolder(run, { isApply: true, isWriting: writers.length > 0 }, async (placed, held) => {
    const refusal = folder.mayWrite ? await foreignBuildError(folder, project.root, plan, builtFiles) : undefined;
    if (refusal !== undefined) return { value: undefined, diagnostics: [refusal] };
    if (writers.length === 0 && Object.keys(builtFiles).length === 0) held.admitBuilders();
    return loggingBuilds(folder, held, writers, () => apply(placed));
  });
}

async function holdingFolder<T>(
  run: UsualRun,
  use: { readonly isApply: boolean; readonly isWriting: boolean },
  operation: (context: OperationContext, held: HeldFolder) => Promise<Result<T>>,
): Promise<Result<T>> {
  const { project, folder } = run;
  const { signal } = run.context;
  const onLongWait = () => project.onNotice?.(waitingForModules(folder.usual));
  const held = await sharePackages({ ...folder, ...use, signal, onLongWait }).catch((error: unknown) =>
    signal?.aborted ? operationCanceled : notCopied(folder.usual, error),
  );
  if ("severity" in held) return { value: undefined, diagnostics: [held] };
  try {
    const { value, diagnostics } = await operation(contextInFolder(run, held), held);
    held.renew();
    return { value, diagnostics: held.lost.aborted ? [claimLost, ...diagnostics] : diagnostics };
  } finally {
    await held.release();
  }
}

/** The context with the usual paths. Losing the claim interrupts its operation. */
function contextInFolder({ folder, context }: UsualRun, held: HeldFolder): OperationContext {
  const { own, usual, keys, rootDirectory } = folder;
  const modulePath = (installed: string): string => {
    const directory = path.resolve(rootDirectory, installed);
    if (!keys.some((key) => isWithin(directory, path.join(own, key)))) return installed;
    const shared = path.join(usual, path.relative(own, directory));
    return withSlashes(path.isAbsolute(installed) ? shared : path.relative(rootDirectory, shared));
  };
  return {
    ...context,
    directories: { ...context.directories, modulePath },
    signal: sharedSignal([context.signal, held.lost].filter((signal) => signal !== undefined)),
    onEvent(event) {
      held.renewIfDue();
      context.onEvent?.(event);
    },
  };
}

async function loggingBuilds<T>(
  folder: SharedFolder,
  held: HeldFolder,
  writers: readonly Writer[],
  work: () => Promise<Result<T>>,
): Promise<Result<T>> {
  if (writers.length === 0) return work();
  const before = await stampsOf(folder);
  const { value, diagnostics } = await work();
  held.renew();
  // Without the claim, the new files may be another environment's.
  if (held.lost.aborted) return { value, diagnostics };
  try {
    await logBuilds(folder, before, { environment: folder.environment, buildersOf: (file) => blocksOf(writers, file) });
    return { value, diagnostics };
  } catch (error) {
    return { value, diagnostics: [...diagnostics, notLogged(folder.usual, error)] };
  }
}

function waitingForModules(folder: string): Diagnostic {
  const detail = `Another environment is building in ${folder}, or is running with other releases of the modules there. This one starts after it. If no such run exists, delete the .claim-* files there.`;
  return { severity: "warning", summary: "Waiting for another environment", detail };
}

function notCopied(folder: string, error: unknown): Diagnostic {
  const detail = `path.module points into ${folder}, but the modules could not be copied there: ${fileProblem(error)}. Make that directory writable.`;
  return { severity: "error", summary: "Failed to copy modules", detail };
}

function notLogged(folder: string, error: unknown): Diagnostic {
  const detail = `The files that this run has built in ${folder} could not be logged: ${fileProblem(error)}. Another environment could take them for its own. Make the files in that directory writable.`;
  return { severity: "warning", summary: "Failed to log builds", detail };
}
