import { randomUUID, subtle } from "node:crypto";
import { accessSync, constants, existsSync, readdirSync, renameSync } from "node:fs";
import path from "node:path";
import { type Backend, emptySince, LocalBackend } from "@landform/backends";
import { codeOf } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import { readJournal } from "@landform/state";
import { isOpenIn, isStream } from "@landform/system";
import type { Project } from "../../project.js";
import { journalFileProblem, readJournalFile, removeJournal } from "./journal-file.js";

/** The journal files of a state. */
export interface JournalTarget {
  /** Where an apply writes its journal. */
  readonly file: string;
  /** Where else one may be: from an earlier release, or from before another tool changed the backend. */
  readonly otherFile?: string;
  /** The `backendDigest` of the state. */
  readonly backend: string | undefined;
  /** The state goes to a pipe or a device, which keeps no snapshot. */
  readonly isStream?: boolean;
  /** The `emptySince` of a local state file, before this run locked it. */
  readonly emptySince?: number | undefined;
}

/** The journal of a local state is beside it, because it has no other copy and people delete the data directory freely. */
export async function journalTarget(
  { dataDirectory, directory, workspace }: Project,
  backend: Backend,
  digest: string | undefined,
): Promise<JournalTarget> {
  const named = (name: string) => path.join(dataDirectory.journals, `${name}.jsonl`);
  const usualPath = new LocalBackend({ directory }).statePaths(workspace).writePath;
  if (!(backend instanceof LocalBackend))
    return { file: named(workspace), otherFile: `${usualPath}.journal`, backend: digest };
  const { writePath } = backend.statePaths(workspace);
  const stateFile = path.relative(directory, writePath);
  const isUsual = stateFile === path.relative(directory, usualPath);
  const inData = named(isUsual ? workspace : `${workspace}.${await shortHash(stateFile)}`);
  if (await isStream(writePath)) return { file: inData, backend: digest, isStream: true };
  const beside = `${writePath}.journal`;
  const [file, otherFile] = takesFiles(path.dirname(beside)) ? [beside, inData] : [inData, beside];
  return { file, otherFile, backend: digest, emptySince: await emptySince(writePath) };
}

async function shortHash(text: string): Promise<string> {
  return Buffer.from(await subtle.digest("SHA-256", Buffer.from(text))).toString("hex", 0, 8);
}

function takesFiles(directory: string): boolean {
  try {
    accessSync(directory, constants.W_OK);
    return true;
  } catch (error) {
    return codeOf(error) === "ENOENT";
  }
}

/** The journals that exist, without those that are set aside. */
export function currentFiles(target: JournalTarget): readonly string[] {
  return placesOf(target).filter((file) => existsSync(file));
}

/** The journals that `setAside` has moved away. */
export function setAsideFiles(target: JournalTarget): readonly string[] {
  return placesOf(target).flatMap((file) =>
    filesIn(path.dirname(file)).filter(
      (each) => isSetAside(each) && path.basename(each).replace(setAsideSuffix, "") === path.basename(file),
    ),
  );
}

export function journalFiles(target: JournalTarget): readonly string[] {
  return [...currentFiles(target), ...setAsideFiles(target)];
}

function placesOf({ file, otherFile }: JournalTarget): readonly string[] {
  return otherFile === undefined ? [file] : [file, otherFile];
}

/** Empty if the directory cannot be read. */
export function filesIn(directory: string): readonly string[] {
  try {
    return existsSync(directory) ? readdirSync(directory).map((name) => path.join(directory, name)) : [];
  } catch {
    return [];
  }
}

const setAsideSuffix = /\.[0-9a-f]{8}\.pending$/;

export function isSetAside(file: string): boolean {
  return setAsideSuffix.test(file);
}

export function setAsideName(file: string): string {
  return `${file}.${randomUUID().slice(0, 8)}.pending`;
}

/** Move a journal that waits for a decision out of the way of the next apply. */
export function setAside(file: string): void {
  try {
    renameSync(file, setAsideName(file));
  } catch {
    // In a directory that cannot be written, no apply replaces it either.
  }
}

/** Before an apply starts its journal. That of another backend is kept for `state recover`. */
export function retireJournals(target: JournalTarget, dialect: Dialect): void {
  for (const file of currentFiles(target)) {
    if (journalBackend(file, dialect) !== target.backend && fileStatus(file, dialect) === "abandoned") setAside(file);
    else if (file !== target.file) removeJournal(file);
  }
}

/**
 * `active`: its run is still under way. Where the system cannot tell, such a journal counts as `abandoned`.
 * `reminder`: it has been recovered, and only lists objects that may have been created.
 */
export type JournalStatus = "none" | "active" | "abandoned" | "reminder";

export function journalStatus(target: JournalTarget, dialect: Dialect): JournalStatus {
  const found = currentFiles(target).map((file) => fileStatus(file, dialect));
  return (["active", "abandoned", "reminder"] as const).find((status) => found.includes(status)) ?? "none";
}

export function fileStatus(file: string, dialect: Dialect): JournalStatus {
  const text = readJournalFile(file);
  if (text === undefined) return journalFileProblem(file) === undefined ? "none" : "abandoned";
  const start = startOf(text, dialect);
  if (start === undefined) return "abandoned";
  if (start.pid === undefined) return "reminder";
  // That the process exists is not enough: process IDs are reused, in containers on every run.
  return isOpenIn(start.pid, file) ? "active" : "abandoned";
}

/** The `backendDigest` that a journal was written for. */
export function journalBackend(file: string, dialect: Dialect): string | undefined {
  return startOf(readJournalFile(file) ?? "", dialect)?.backend;
}

/** Whether a journal file is that of a run which also kept its journal in the backend. */
export function hasTravellingJournal(target: JournalTarget, dialect: Dialect): boolean {
  return journalFiles(target).some((file) => startOf(readJournalFile(file) ?? "", dialect)?.run !== undefined);
}

function startOf(text: string, dialect: Dialect) {
  const [start] = readJournal(text.slice(0, text.indexOf("\n") + 1), dialect);
  return start?.kind === "start" ? start : undefined;
}
