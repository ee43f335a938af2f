import { createHash } from "node:crypto";
import process from "node:process";
import type { ConfigFiles, ProgramRequest } from "@landform/config";
import { type Diagnostic, noBytes } from "@landform/diagnostics";
import type { Body } from "@landform/hcl";
import { type Declaration, type ProgramRun, programBody, runProgram } from "@landform/typescript-config";
import { type LoaderOptions, UserFile } from "@landform/typescript-loader";
import type { ProjectOptions } from "../project-options.js";
import { openLoader, timeLimitMs } from "../typescript-loader.js";
import { knownValues } from "./known-values.js";
import { fileIn } from "./program-modules.js";

export type Sources = ReadonlyMap<string, Uint8Array>;

export interface FilesRun {
  /** Absent if a file cannot be read. */
  readonly run?: ProgramRun;
  readonly diagnostics: readonly Diagnostic[];
  readonly sources: Sources;
  /** The only error is that `known` asked for a required variable that is not set. */
  readonly lacksValue: boolean;
  readonly knownVariables?: ReadonlySet<string>;
}

/** Run the `*.tf.ts` files of one module, and all that they import, afresh. */
export async function runFiles(request: ProgramRequest, options: ProjectOptions): Promise<FilesRun> {
  const { directory, programs, files } = request;
  const { env = {}, program: inline } = options;
  const paths = programs.map((name) => fileIn(directory, name));
  const entries = await readAll(paths, files);
  const unread = paths.find((file) => !entries.has(file));
  if (unread !== undefined) {
    const detail = `The file "${unread}" could not be read.`;
    return {
      diagnostics: [{ severity: "error", summary: "Failed to read file", detail }],
      sources: entries,
      lacksValue: false,
    };
  }
  const known = await knownValues(request, options, (declarations) => bodyOf(declarations, directory, entries));
  const run = await runProgram({
    directory,
    rootDirectory: options.directory,
    entries,
    inline,
    env: options.env ?? process.env,
    openLoader: (settings) => openLoader(env, withListener(settings, options.onProgramRead)),
    onRead: options.onProgramRead,
    findKnown: known.find,
    timeoutMs: timeLimitMs(env),
  });
  options.onProgramEnvironment?.(run.environment);
  const sources = new Map([...run.loader.files.sources, ...entries]);
  return { run, diagnostics: run.diagnostics, sources, lacksValue: known.lacksValue(), knownVariables: known.names };
}

function withListener(settings: LoaderOptions, listener: LoaderOptions["onRead"]): LoaderOptions {
  if (listener === undefined) return settings;
  const onRead = (file: string): void => {
    listener(file);
    settings.onRead?.(file);
  };
  return { ...settings, onRead };
}

export function bodyOf(declarations: readonly Declaration[], directory: string, sources: Sources): Body {
  return programBody(declarations, userFiles(directory, sources));
}

/** The names of the files that a declaration points into. */
export function filesOf({ file, callers = [] }: Declaration): readonly string[] {
  return [file, ...callers.map((each) => each.file)];
}

/** Finds a file by its name in a `ProgramLine`. */
export function userFiles(directory: string, sources: Sources): (name: string) => UserFile {
  const found = new Map<string, UserFile>();
  return (name) => {
    const file = fileIn(directory, name);
    const userFile = found.get(file) ?? new UserFile(file, sources.get(file) ?? noBytes);
    found.set(file, userFile);
    return userFile;
  };
}

/** The same wherever the files are, and whichever line ends Git has given them. */
export function digestOf(sources: Sources): string {
  const hash = (text: string): string => createHash("sha256").update(text).digest("hex");
  const texts = Array.from(sources.values(), (bytes) => Buffer.from(bytes).toString().replaceAll("\r\n", "\n"));
  return hash(texts.map(hash).sort().join());
}

/** Without those that cannot be read. */
export async function readAll(paths: readonly string[], files: ConfigFiles): Promise<Sources> {
  const contents = new Map<string, Uint8Array>();
  for (const file of paths) {
    const bytes = await files.read(file);
    if (bytes !== undefined) contents.set(file, bytes);
  }
  return contents;
}
