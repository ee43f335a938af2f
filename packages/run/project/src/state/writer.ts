import path from "node:path";
import { isConfigurationFile } from "@landform/analysis";
import { newLockInfo } from "@landform/backends";
import { isAutoVariablesFile } from "@landform/config";
import type { Checkout } from "@landform/plan";
import { encodeNote, type LockJob, overrideStore, type State, type StateStore } from "@landform/state";
import { type CiJob, findCiJob, findGitTop, isWithin, type ProcessEnvironment, runGit } from "@landform/system";
import type { Project } from "../project.js";
import { declinesRecovery } from "./journal/recovery-settings.js";

/** What a state is opened for, as its history will say. */
export interface WriteIntent {
  /** Without arguments, which may hold secrets. */
  readonly command: string;
  /** The metadata of a plan that was made earlier. Its checkout counts, even if it has none. */
  readonly planned?: { readonly checkout?: Checkout | undefined } | undefined;
}

/** Who writes a state, and from which code. */
export interface Writer {
  readonly user: string;
  readonly command: string;
  readonly checkout: Checkout | undefined;
  readonly job?: CiJob | undefined;
  /** Names the run if it has no lock. */
  readonly id: string;
}

/** Undefined if nothing is to be noted. Only otherwise is Git asked. */
export async function findWriter(
  project: Project,
  store: StateStore,
  intent: WriteIntent | undefined,
): Promise<Writer | undefined> {
  const keepsNotes = store.notePlace === "metadata" || store.notePlace === "lock";
  if (intent === undefined || !keepsNotes || (await declinesRecovery(project))) return undefined;
  const { command, planned } = intent;
  const { id, who: user } = newLockInfo(command, project.dialect);
  const job = findCiJob(project.env);
  const checkout = planned ? planned.checkout : ((await checkoutOf(project)) ?? checkoutOfJob(job));
  return { id, user, command, checkout, job };
}

/** The job that a lock names. Without a writer, as in a plan that is only shown, Git is not asked for the commit. */
export function jobOfLock(env: ProcessEnvironment, writer: Writer | undefined): LockJob {
  const job = findCiJob(env);
  return { ...job, commit: writer?.checkout?.commit ?? job?.commit };
}

export function noteOf({ id, user, command, checkout, job }: Writer, lockId = id, deletesNothing = false): string {
  return encodeNote({ run: lockId, user, command, ...checkout, jobUrl: job?.url, actor: job?.actor, deletesNothing });
}

/** `store`, whose writes carry the note if it keeps one in metadata. A recovery brings the note of the interrupted run. */
export function withNotes(store: StateStore, note: () => string | undefined): StateStore {
  if (store.notePlace !== "metadata") return store;
  return overrideStore(store, {
    write: (snapshot, details) =>
      store.write(snapshot, details && { ...details, note: (details.note ?? note()) || undefined }),
  });
}

/** `store`, whose writes tell a server that they have lost no object. A recovery, which has a note, is another run's work. */
export function withMoveReports(store: StateStore, onlyMoves: () => boolean): StateStore {
  if (store.notePlace !== "server") return store;
  return overrideStore(store, {
    write: (snapshot, details) =>
      store.write(snapshot, details && { ...details, onlyMoves: details.note === undefined && onlyMoves() }),
  });
}

/** The managed objects. A move keeps their number, and a refresh that finds one gone lowers it. */
export function countObjects({ resources }: State): number {
  return resources
    .values()
    .flatMap(({ resource, instances }) => (resource.mode === "managed" ? instances.values() : []))
    .reduce((count, { current, deposed }) => count + Number(current !== undefined) + deposed.size, 0);
}

/** A job's image may lack Git. */
function checkoutOfJob(job: CiJob | undefined): Checkout | undefined {
  return job?.commit === undefined ? undefined : { commit: job.commit, isDirty: false };
}

const gitTimeoutMs = 10_000;

/** Undefined if Git does not tell, which never stops a run. */
async function checkoutOf(project: Project): Promise<Checkout | undefined> {
  const { directory, lockDirectory = directory, dataDirectory, env } = project;
  const top = findGitTop(lockDirectory);
  if (top === undefined) return undefined;
  // These options keep Git from writing its index, and from starting a file monitor.
  const readOnly = ["--no-optional-locks", "-c", "core.fsmonitor="];
  const status = [
    "status",
    "--porcelain=v2",
    "--branch",
    "--no-ahead-behind",
    "--untracked-files=all",
    "--no-renames",
    "-z",
  ];
  const result = await runGit([...readOnly, ...status], { directory: lockDirectory, env, timeoutMs: gitTimeoutMs });
  if (result.kind !== "finished" || result.exitCode !== 0) return undefined;
  const entries = result.stdout.split("\0");
  const [commit] = entries.flatMap((entry) => /^# branch\.oid ([0-9a-f]+)$/.exec(entry)?.[1] ?? []);
  const untracked = entries.flatMap((entry) => (entry.startsWith("? ") ? entry.slice(2) : []));
  const isDirty =
    entries.some((entry) => /^[12u] /.test(entry)) ||
    untracked.some((file) => isOwnConfiguration(file) && !isWithin(path.join(top, file), dataDirectory.path));
  return commit === undefined ? undefined : { commit, isDirty };
}

const settingsFile = /^(?:(?:landform(?:\.roots)?|terragrunt(?:\.stack)?)\.hcl|terraform\.tfvars)(?:\.json)?$/;
/** What commands download or generate from the committed files. */
const generatedPath =
  /(?:^|\/)(?:(?:\.terraform[^/]*|\.terragrunt-(?:cache|stack)|cdktf\.out|node_modules)\/|landform\.generated\.tf\.json$)/;

/** Other untracked files, such as a saved plan, are no change of the code. */
function isOwnConfiguration(file: string): boolean {
  const name = path.posix.basename(file);
  const isLoaded = isConfigurationFile(name) || isAutoVariablesFile(name) || settingsFile.test(name);
  return isLoaded && !generatedPath.test(file);
}
