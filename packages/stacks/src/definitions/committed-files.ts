import { createHash } from "node:crypto";
import { readFileSync, realpathSync } from "node:fs";
import path from "node:path";
import { addToGroup } from "@landform/diagnostics";
import { ancestorsOf } from "../changes/file-tree.js";

/** The files that Git tracks. Only they are the same in every job, and hold no secret of a job. */
export class CommittedFiles {
  readonly top: string;
  /** By their own path, and by each directory above them. */
  readonly #files = new Map<string, string[]>();
  readonly #digests = new Map<string, string>();

  /** All paths are real. */
  constructor(top: string, files: readonly string[]) {
    this.top = top;
    for (const file of files) for (const each of ancestorsOf(file)) addToGroup(this.#files, each, file);
  }

  has(file: string): boolean {
    const real = realPathOf(file);
    return this.#files.get(real)?.[0] === real;
  }

  /** Of the file at a real path, or of all those below it. Undefined if there are none. */
  digestOf(real: string): string | undefined {
    const files = this.#files.get(real);
    if (files === undefined) return undefined;
    const digest =
      this.#digests.get(real) ?? hash(files.flatMap((file) => [path.relative(real, file), contentDigest(file)]));
    this.#digests.set(real, digest);
    return digest;
  }
}

export function hash(parts: readonly string[]): string {
  return createHash("sha256").update(JSON.stringify(parts)).digest("base64");
}

/** The absolute path if there is no such file. */
export function realPathOf(file: string): string {
  try {
    return realpathSync.native(file);
  } catch {
    return path.resolve(file);
  }
}

/** Empty for a submodule, and for a file that cannot be read. */
function contentDigest(file: string): string {
  try {
    return createHash("sha256").update(readFileSync(file)).digest("base64");
  } catch {
    return "";
  }
}
