// Runs of an environment whose downloaded modules have the usual path, `.terraform/modules/KEY`, which all environments share.
import path from "node:path";
import { type Diagnostic, fileProblem, type WithDiagnostics } from "@landform/diagnostics";
import type { OperationContext } from "@landform/engine";
import { type HeldFolder, sharePackages } from "@landform/installer";
import type { BuiltFiles, Plan } from "@landform/plan";
import { isWithin, withSlashes } from "@landform/system";
import { operationCanceled } from "../cancellation.js";
import type { Project } from "../project.js";
import { announceRun, logBuilds, pruneBuilds, readUnloggedRun } from "./build-log.js";
import { contentOf, stampsOf } from "./built-file.js";
import { deletesWriter, type Writer, writersRunBy } from "./file-writers.js";
import { keepCopy } from "./kept-builds.js";
import type { ProjectPlan } from "./plan-metadata.js";
import { findSwaps, swapBuilds } from "./put-back-builds.js";
import { lostBuildError, ownBuilds, type SharedFolder, writersOf } from "./shared-builds.js";

/** The value is also undefined if the modules' files cannot be put into the folder. */
export type Result<T> = WithDiagnostics<T | undefined>;
export type Operation<T> = (context: OperationContext) => Promise<Result<T>>;

export interface UsualRun {
  readonly project: Project;
  readonly folder: SharedFolder;
  readonly context: OperationContext;
}

interface FolderUse {
  readonly isApply: boolean;
  readonly isWriting: boolean;
  /** The builds that the applied plan has noted. */
  readonly planned: BuiltFiles;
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
  finish?: (value: T) => Promise<readonly Diagnostic[]>,
): Promise<Result<T>> {
  const writers = run.folder.writers.filter(({ isData }) => isData);
  const use = { isApply: false, isWriting: writers.length > 0, planned: {} };
  const { value, diagnostics } = await holdingFolder(run, use, async (placed, held) => {
    const result = await (use.isWriting ? loggingBuilds(run.folder, held, writers, () => read(placed)) : read(placed));
    const warnings = result.value === undefined ? undefined : await finish?.(result.value);
    return { ...result, diagnostics: [...result.diagnostics, ...(warnings ?? [])] };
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
    if (!run.folder.mayWrite) return [];
    builtFiles = await ownBuilds(run.folder, planned);
    return keepPlanned(run.folder, builtFiles);
  });
  return { ...result, builtFiles };
}

/** `apply` is not called if a build of the environment is lost. */
export function applyInUsualFolder<T>(run: UsualRun, plan: ProjectPlan, apply: Operation<T>): Promise<Result<T>> {
  const { folder } = run;
  const { builtFiles: planned = {} } = plan.metadata;
  const writers = writersRunBy(plan, folder.writers);
  const isWriting = writers.length > 0 || (Object.keys(planned).length > 0 && deletesWriter(plan));
  return holdingFolder(run, { isApply: true, isWriting, planned }, async (placed, held) => {
    const refusal = folder.mayWrite ? await lostBuildError(folder, plan, planned) : undefined;
    if (refusal !== undefined) return { value: undefined, diagnostics: [refusal] };
    if (isWriting) return loggingBuilds(folder, held, writers, () => apply(placed));
    if (Object.keys(planned).length === 0) held.admitBuilders();
    return apply(placed);
  });
}

async function holdingFolder<T>(
  run: UsualRun,
  use: FolderUse,
  operation: (context: OperationContext, held: HeldFolder) => Promise<Result<T>>,
): Promise<Result<T>> {
  const held = await claimWithOwnBuilds(run, use).catch((error: unknown) =>
    run.context.signal?.aborted ? operationCanceled : notCopied(run.folder.usual, error),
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

/** A run that does not build has the folder to itself only while its builds are put back. */
async function claimWithOwnBuilds(run: UsualRun, use: FolderUse, isWriting = use.isWriting): Promise<HeldFolder> {
  const { project, folder, context } = run;
  const onLongWait = () => project.onNotice?.(waitingForModules(folder.usual));
  const held = await sharePackages({ ...folder, isApply: use.isApply, isWriting, signal: context.signal, onLongWait });
  try {
    const killed = folder.mayWrite ? await readUnloggedRun(folder) : undefined;
    if (killed !== undefined && isWriting) await logBuilds(folder, killed);
    const swaps = folder.mayWrite ? await findSwaps(folder, use.planned) : [];
    if (isWriting || (killed === undefined && swaps.length === 0)) {
      if (swaps.length > 0) await swapBuilds(folder, swaps);
      if (!use.isWriting) await held.withdraw("write");
      return held;
    }
  } catch (error) {
    await held.release();
    throw error;
  }
  await held.release();
  return claimWithOwnBuilds(run, use, true);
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
    signal: AbortSignal.any([context.signal, held.lost].filter((signal) => signal !== undefined)),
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
  const blocksIn = (key: string): readonly string[] => writersOf(writers, key).map(({ block }) => block);
  const run = {
    environment: folder.environment,
    builders: Object.fromEntries(folder.keys.map((key) => [key, blocksIn(key)])),
    before: Object.fromEntries(await stampsOf(folder)),
  };
  try {
    await announceRun(folder, run);
  } catch (error) {
    return { value: undefined, diagnostics: [notCopied(folder.usual, error)] };
  }
  const { value, diagnostics } = await work();
  held.renew();
  // Without the claim, the new files may be another environment's.
  if (held.lost.aborted) return { value, diagnostics };
  try {
    await logBuilds(folder, run);
    await pruneBuilds(folder);
    return { value, diagnostics };
  } catch (error) {
    return { value, diagnostics: [...diagnostics, notLogged(folder.usual, error)] };
  }
}

/** A plan may count on files that no logged run has built. */
async function keepPlanned(folder: SharedFolder, planned: BuiltFiles): Promise<readonly Diagnostic[]> {
  try {
    for (const file of Object.keys(planned)) {
      const content = await contentOf(folder.usual, file);
      if (content !== undefined) await keepCopy(folder.usual, content, folder.environment);
    }
    await pruneBuilds(folder);
    return [];
  } catch (error) {
    return [notLogged(folder.usual, error)];
  }
}

export function waitingForModules(folder: string): Diagnostic {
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
