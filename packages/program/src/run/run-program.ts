import path from "node:path";
import type { WithDiagnostics } from "@landform/diagnostics";
import type { Loader, SourceLine, UserFiles } from "@landform/typescript";
import { type Collector, type Json, shared } from "../api/shared.js";

/** A block in JSON syntax, or one local value. */
export interface Declaration {
  /** The block's type and labels. */
  readonly path: readonly string[];
  readonly body: Json;
  /** Several blocks may have this path. */
  readonly isRepeatable: boolean;
  /** Relative to the module's directory. */
  readonly file: string;
  readonly line: number;
}

export interface Program {
  /** In the order of the calls. */
  readonly declarations: readonly Declaration[];
  /** The sources passed to `allowTypeScript`. */
  readonly allowed: readonly string[];
}

interface RunRequest {
  readonly directory: string;
  /** The content of each `*.tf.ts` file by its path, in the order in which they run. */
  readonly entries: ReadonlyMap<string, Uint8Array>;
  /** A new one, so that no file counts as evaluated already. */
  readonly loader: Loader;
  readonly timeoutMs: number;
}

let runningPrograms = 0;

/** Run the files of one module. After a failure there is no result: a partial one would plan to destroy the rest. */
export async function runProgram(request: RunRequest): Promise<WithDiagnostics<Program | undefined>> {
  const { directory, entries, loader, timeoutMs } = request;
  const collector = new DeclarationCollector(directory, loader.files);
  runningPrograms++;
  try {
    for (const [file, source] of entries) {
      collector.entry = file;
      const options = { what: path.basename(file), timeoutMs, source };
      const { value, diagnostics } = await shared.collectors.run(collector, () => loader.load(file, options));
      if (value === undefined) return { value, diagnostics };
    }
    return { value: { declarations: [...collector.declarations], allowed: collector.allowed }, diagnostics: [] };
  } finally {
    // On Node 20, tracking the context slows down every promise of the process.
    if (--runningPrograms === 0) shared.collectors.disable();
  }
}

class DeclarationCollector implements Collector {
  readonly declarations: Declaration[] = [];
  readonly allowed: string[] = [];
  /** The file that is being loaded. */
  entry = "";
  readonly #directory: string;
  readonly #files: UserFiles;
  readonly #unique = new Map<string, Declaration>();
  readonly #relativeNames = new Map<string, string>();
  #lastId = 0;

  constructor(directory: string, files: UserFiles) {
    this.#directory = directory;
    this.#files = files;
  }

  declare(blockPath: readonly string[], body: Json, isRepeatable = false): void {
    const caller = callerIn(this.#files);
    const file = this.#relative(caller?.file.name ?? this.entry);
    const declaration = { path: blockPath, body, isRepeatable, file, line: caller?.line ?? 1 };
    if (!isRepeatable) this.#checkUnique(declaration);
    this.declarations.push(declaration);
  }

  allow(source: string): void {
    this.allowed.push(source);
  }

  nextId(): number {
    return ++this.#lastId;
  }

  #checkUnique(declaration: Declaration): void {
    const key = declaration.path.join(".");
    const first = this.#unique.get(key);
    if (first !== undefined) {
      throw new Error(
        `${key} is already declared at ${first.file}:${first.line}. In a loop or a component, give each object its own name.`,
      );
    }
    this.#unique.set(key, declaration);
  }

  #relative(name: string): string {
    const relative = this.#relativeNames.get(name) ?? path.relative(this.#directory, name).replaceAll(path.sep, "/");
    this.#relativeNames.set(name, relative);
    return relative;
  }
}

/** The innermost frame of the current stack that is in a user's file. Structured frames spare formatting the trace. */
function callerIn(files: UserFiles): SourceLine | undefined {
  const { prepareStackTrace, stackTraceLimit } = Error;
  const holder: { stack?: readonly NodeJS.CallSite[] } = {};
  try {
    Error.prepareStackTrace = (_, frames) => frames;
    Error.stackTraceLimit = 10;
    Error.captureStackTrace(holder, callerIn);
    for (const frame of holder.stack ?? []) {
      const line = files.lineOf(frame.getFileName() ?? "", frame.getLineNumber() ?? 1);
      if (line !== undefined) return line;
    }
    return undefined;
  } finally {
    Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  }
}
