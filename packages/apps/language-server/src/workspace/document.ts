import path from "node:path";
import type { SourceFile } from "@landform/analysis";
import { withSlashes } from "@landform/system";
import type { Position, Range } from "vscode-languageserver";
import { URI } from "vscode-uri";

export type DocumentKind =
  "configuration" | "variables" | "test" | "query" | "landform" | "roots" | "terragrunt" | "other";

const kinds: readonly (readonly [RegExp, DocumentKind])[] = [
  [/\.(?:tf|tofu)(?:\.json)?$/, "configuration"],
  [/\.tfvars(?:\.json)?$/, "variables"],
  [/\.(?:tf|tofu)(?:test|mock)\.(?:hcl|json)$/, "test"],
  [/\.tfquery\.(?:hcl|json)$/, "query"],
  [/^landform\.hcl$/, "landform"],
  [/^landform\.roots\.hcl$/, "roots"],
  [/^(?:terragrunt(?:\.stack)?|root)\.hcl$/, "terragrunt"],
];

/** A document that is not a file, such as a new buffer or an old revision, is alone in an imaginary directory in here. */
const buffers = "/landform-buffers/";

export function pathOf(uri: string): string {
  const parsed = URI.parse(uri);
  if (parsed.scheme === "file") return withSlashes(parsed.fsPath).replace(/(?<=.)\/$/, "");
  const name = path.posix.basename(parsed.path);
  return `${buffers}${encodeURIComponent(uri)}/${name.includes(".") ? name : "main.tf"}`;
}

export function uriOf(file: string): string {
  if (!isBuffer(file)) return URI.file(file).toString();
  return decodeURIComponent(file.slice(buffers.length).replace(/\/.*/, ""));
}

/** Whether a path stands for a document that is not a file, or for its directory. */
export function isBuffer(file: string): boolean {
  return file.startsWith(buffers);
}

/** Whether a document shows a file apart from its module, as a comparison with an old revision does. */
export function isCopy(file: string): boolean {
  return isBuffer(file) && !uriOf(file).startsWith("untitled:");
}

const decoder = new TextDecoder("utf-8", { ignoreBOM: true });
const encoder = new TextEncoder();
const byteOrderMark = [0xef, 0xbb, 0xbf];

/** One version of a file. The parser counts UTF-8 bytes, and editors count lines and UTF-16 units. */
export class Document {
  readonly file: SourceFile;
  readonly uri: string;
  readonly directory: string;
  readonly kind: DocumentKind;
  /** The offset of each line's first byte. */
  readonly #lines: number[];

  /** An editor hides a byte order mark when it opens a file. Only one that it has sent in its text counts as a character. */
  constructor(file: SourceFile, isOpen: boolean) {
    const hasHiddenMark = !isOpen && byteOrderMark.every((byte, at) => file.source[at] === byte);
    this.#lines = [hasHiddenMark ? byteOrderMark.length : 0];
    const name = path.posix.basename(file.path);
    this.file = file;
    this.uri = uriOf(file.path);
    this.directory = path.posix.dirname(file.path);
    this.kind = kinds.find(([pattern]) => pattern.test(name))?.[1] ?? "other";
    for (let at = file.source.indexOf(0x0a); at >= 0; at = file.source.indexOf(0x0a, at + 1)) this.#lines.push(at + 1);
  }

  text(start?: number, end?: number): string {
    return decoder.decode(this.file.source.subarray(start, end));
  }

  byteAt({ line, character }: Position): number {
    const start = this.#lines[line];
    if (start === undefined) return this.file.source.length;
    const text = this.text(start, this.#lines[line + 1]).replace(/\r?\n$/, "");
    return start + encoder.encode(text.slice(0, character)).length;
  }

  positionAt(byte: number): Position {
    let [line, after] = [0, this.#lines.length];
    while (after - line > 1) {
      const middle = (line + after) >>> 1;
      if ((this.#lines[middle] ?? 0) <= byte) line = middle;
      else after = middle;
    }
    return { line, character: this.text(this.#lines[line], byte).length };
  }

  rangeOf({ start, end }: { readonly start: { byte: number }; readonly end: { byte: number } }): Range {
    return { start: this.positionAt(start.byte), end: this.positionAt(end.byte) };
  }
}
