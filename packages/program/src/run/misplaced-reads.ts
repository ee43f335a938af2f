import { existsSync } from "node:fs";
import path from "node:path";
import { shared } from "../api/shared.js";
import type { DeclarationCollector } from "./declaration-collector.js";

/**
 * With `-all` and in the library, the working directory is not the root module's. A program that does without a missing
 * file, such as `.env`, would then declare something else than in a run of that root alone.
 */
export class MisplacedReads {
  readonly #root: string;
  readonly #read = new Set<string>();
  readonly #uses = new Set<string>();

  constructor(rootDirectory: string) {
    this.#root = path.resolve(rootDirectory);
  }

  /** The program starts a process in the working directory, whose reads nobody sees, or writes a file there. */
  noteUse(collector: DeclarationCollector, use: "process" | "write"): void {
    if (this.#uses.has(use) || shared.scopes.getStore()?.collector !== collector) return;
    this.#uses.add(use);
    const places = `in ${path.resolve(".")}, but a run of the root module alone would do that in ${this.#root}`;
    if (use === "write")
      collector.warn(
        "File in another working directory",
        `This writes ${places}. Build the path from import.meta.dirname.`,
      );
    else
      collector.warn(
        "Process in another working directory",
        `This starts a process or a worker ${places}. Give it absolute paths, or a cwd such as import.meta.dirname.`,
      );
  }

  /** The program reads the absolute path `file`. `mayBeRelative`: it may have come from the working directory. */
  note(collector: DeclarationCollector, file: string, mayBeRelative: boolean): void {
    if (this.#read.has(file) || shared.scopes.getStore()?.collector !== collector) return;
    this.#read.add(file);
    const meant = path.resolve(this.#root, path.relative(".", file));
    if (meant === file || !existsSync(meant)) return;
    const detail = `This reads ${file}, but with the root module as the working directory it would read ${meant}. Build the path from import.meta.dirname.`;
    if (!existsSync(file)) collector.checkAtEnd(() => (this.#read.has(meant) ? undefined : detail));
    else if (mayBeRelative && !this.#read.has(meant)) collector.warn("File in another working directory", detail);
  }
}
