import { AsyncLocalStorage } from "node:async_hooks";
import { existsSync } from "node:fs";
import path from "node:path";
import { isSymbolic } from "../api/real-values.js";
import type { Collector } from "../api/shared.js";
import type { Declaration, ProgramWarning } from "./program.js";

type CwdUse = "process" | "resolve" | "write";
type Reporter = Pick<Collector, "checkAtEnd" | "warn">;

const uses: Readonly<Record<CwdUse, readonly [summary: string, deed: string, remedy: string]>> = {
  write: ["File", "writes", "Build the path from import.meta.dirname."],
  resolve: ["File", "resolves a path", "Start the path with import.meta.dirname."],
  process: ["Process", "starts a process or a worker", "Give it absolute paths, or a cwd such as import.meta.dirname."],
};

/**
 * With `-all` and in the library, the working directory is not the root module's. A program that does without a missing
 * file, such as `.env`, would then declare something else than in a run of that root alone.
 */
export class MisplacedReads {
  readonly #root: string;
  readonly #ofProgram: () => Reporter | undefined;
  readonly #ofCall = new AsyncLocalStorage<Reporter>();
  readonly #read = new Set<string>();
  readonly #warned = new Set<string>();
  #runningCalls = 0;

  /** `ofProgram` gives the collector if the running code is the program's. */
  constructor(rootDirectory: string, ofProgram: () => Reporter | undefined) {
    this.#root = path.resolve(rootDirectory);
    this.#ofProgram = ofProgram;
  }

  /** Await a call that the engine makes after the program. It fails if it has missed a file. */
  async during<Result>(call: () => Promise<Result>, warn: Reporter["warn"]): Promise<Result> {
    const checks: (() => string | undefined)[] = [];
    this.#runningCalls++;
    try {
      return await this.#ofCall.run({ warn, checkAtEnd: (check) => void checks.push(check) }, call).finally(() => {
        const problem = checks.map((check) => check()).find(Boolean);
        if (problem !== undefined) throw new Error(problem);
      });
    } finally {
      // On Node 20, tracking the context slows down every promise of the process.
      if (--this.#runningCalls === 0) this.#ofCall.disable();
    }
  }

  /** The code uses the working directory in a way whose reads nobody sees. */
  noteUse(use: CwdUse): void {
    const [subject, deed, remedy] = uses[use];
    const places = `in ${path.resolve(".")}, but a run of the root module alone would do that in ${this.#root}`;
    this.#warnOnce(use, `${subject} in another working directory`, `This ${deed} ${places}. ${remedy}`);
  }

  /** The program calls `path.resolve`. With a reference in it, the engine does that later, in the same working directory. */
  noteResolve(parts: readonly unknown[]): void {
    if (parts.some(isSymbolic) && !parts.some((part) => typeof part === "string" && path.isAbsolute(part)))
      this.noteUse("resolve");
  }

  /** The code reads the absolute path `file`. `mayBeRelative`: it may have come from the working directory. */
  note(file: string, mayBeRelative: boolean): void {
    const reporter = this.#reporter();
    if (reporter === undefined) return;
    this.#read.add(file);
    const meant = path.resolve(this.#root, path.relative(".", file));
    if (meant === file || this.#read.has(meant) || !existsSync(meant)) return;
    const detail = `This reads ${file}, but with the root module as the working directory it would read ${meant}. Build the path from import.meta.dirname.`;
    if (!existsSync(file)) reporter.checkAtEnd(() => (this.#read.has(meant) ? undefined : detail));
    else if (mayBeRelative) this.#warnOnce(file, "File in another working directory", detail);
  }

  /** For a program that has asked for the working directory: the paths from there that it leaves to providers. */
  inDeclarations(declarations: readonly Declaration[]): readonly ProgramWarning[] {
    const start = JSON.stringify(path.resolve(".") + path.sep).slice(1, -1);
    return declarations.flatMap(({ body, file, line }) => {
      const rests = JSON.stringify(body).split(start).slice(1);
      const name = rests
        .map((rest) => rest.replace(/["'\s].*/s, ""))
        .find((each) => each !== "" && existsSync(path.join(this.#root, each)));
      if (name === undefined) return [];
      const detail = `This block has the path ${path.resolve(name)}, but with the root module as the working directory it would have ${path.join(this.#root, name)}. Build the path from import.meta.dirname.`;
      return [{ summary: "File in another working directory", detail, file, line }];
    });
  }

  #reporter(): Reporter | undefined {
    return this.#ofProgram() ?? this.#ofCall.getStore();
  }

  #warnOnce(key: string, summary: string, detail: string): void {
    const reporter = this.#reporter();
    if (reporter === undefined || this.#warned.has(key)) return;
    this.#warned.add(key);
    reporter.warn(summary, detail);
  }
}
