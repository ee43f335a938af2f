import { readFileSync } from "node:fs";
import path from "node:path";
import { parseFile } from "@landform/config";
import { codeOf, type TextEdit } from "@landform/diagnostics";
import { applyEdits, formatSource } from "@landform/hcl";
import type { UnsavedFiles } from "@landform/project/watch";
import { decodeText, encodeLike, plainUtf8, withAppendedText, withLineEndsOf } from "@landform/system";

/** What an edit does to one file. */
export interface FileChange {
  /** The absolute path of the file. */
  readonly path: string;
  /** The text before the edit. Undefined for a new file. */
  readonly before: string | undefined;
  readonly after: string;
}

/** Matches the files that `fmt` formats. */
const hclFileName = /\.(?:tf|tofu|tfvars|hcl)$/;

/**
 * An immutable set of edited files, held in memory. Each edit returns a new draft, and preserves the file's encoding,
 * line endings and `fmt` alignment. Methods throw the `node:fs` error if a file cannot be read.
 */
export class Draft {
  /** The content of each edited file, as it would be saved. */
  readonly files: UnsavedFiles;
  /** A cache of each file's content on disk, or undefined if it is missing. Drafts derived from each other share it. */
  readonly #originals: Map<string, Uint8Array | undefined>;

  private constructor(files: UnsavedFiles, originals: Map<string, Uint8Array | undefined>) {
    this.files = files;
    this.#originals = originals;
  }

  static empty(): Draft {
    return new Draft(new Map(), new Map());
  }

  original(file: string): Uint8Array | undefined {
    const key = path.resolve(file);
    if (!this.#originals.has(key)) this.#originals.set(key, readIfPresent(key));
    return this.#originals.get(key);
  }

  /**
   * A file's current text as UTF-8, which is what the byte ranges of edits refer to. Undefined if the file is missing.
   */
  source(file: string): Uint8Array | undefined {
    const saved = this.#currentContent(file);
    if (saved === undefined) return undefined;
    return hclFileName.test(file) ? parseFile(saved, file).source : plainUtf8(saved);
  }

  /** Apply text edits, whose ranges refer to this draft. Returns undefined if they overlap or a file is missing. */
  edit(edits: readonly TextEdit[]): Draft | undefined {
    const files = new Map(this.files);
    for (const [file, own] of Map.groupBy(edits, ({ filename }) => path.resolve(filename))) {
      const saved = this.#currentContent(file);
      const source = this.source(file);
      if (saved === undefined || source === undefined) return undefined;
      const fitted = own.map((edit) => ({ ...edit, text: withLineEndsOf(source, edit.text) }));
      const edited = applyEdits(source, fitted);
      if (edited === undefined) return undefined;
      const keepsAlignment = hclFileName.test(file) && isAligned(source);
      files.set(file, encodeLike(saved, keepsAlignment ? formatSpacing(edited) : edited));
    }
    return new Draft(files, this.#originals);
  }

  /** Replace the whole text of a file, or create it. */
  replace(file: string, text: string): Draft {
    const saved = this.#currentContent(file);
    const content = saved?.length ? encodeLike(saved, Buffer.from(withLineEndsOf(saved, text))) : Buffer.from(text);
    return this.#withFile(file, content);
  }

  /** Add blocks to the end of a file, after an empty line. The file is created if it is missing. */
  append(file: string, blocks: string): Draft {
    return this.#withFile(file, withAppendedText(this.#currentContent(file) ?? new Uint8Array(), blocks));
  }

  /** Drop the edits of one file. */
  without(file: string): Draft {
    return new Draft(new Map([...this.files].filter(([name]) => name !== path.resolve(file))), this.#originals);
  }

  /** The files that differ from their originals, by path. */
  changes(): readonly FileChange[] {
    return [...this.files]
      .map(([file, content]): FileChange => {
        const original = this.original(file);
        return { path: file, before: original && decodeText(original), after: decodeText(content) };
      })
      .filter(({ before, after }) => before !== after)
      .sort((a, b) => (a.path < b.path ? -1 : 1));
  }

  /** The files whose content differs between this draft and `other`. */
  filesChangedSince(other: Draft): readonly string[] {
    const files = new Set([...this.files.keys(), ...other.files.keys()]);
    return [...files].filter((file) => !isSameContent(this.#currentContent(file), other.#currentContent(file)));
  }

  #withFile(file: string, content: Uint8Array): Draft {
    return new Draft(new Map(this.files).set(path.resolve(file), content), this.#originals);
  }

  #currentContent(file: string): Uint8Array | undefined {
    return this.files.get(path.resolve(file)) ?? this.original(file);
  }
}

export function readIfPresent(file: string): Uint8Array | undefined {
  try {
    return readFileSync(file);
  } catch (error) {
    if (codeOf(error) === "ENOENT") return undefined;
    throw error;
  }
}

export function isSameContent(a: Uint8Array | undefined, b: Uint8Array | undefined): boolean {
  return a === undefined || b === undefined ? a === b : Buffer.compare(a, b) === 0;
}

function isAligned(source: Uint8Array): boolean {
  return Buffer.compare(formatSpacing(source), plainUtf8(source)) === 0;
}

function formatSpacing(source: Uint8Array): Uint8Array {
  return Buffer.from(formatSource(new TextDecoder().decode(source), { onlySpacing: true }));
}
