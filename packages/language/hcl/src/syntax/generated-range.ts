import type { SourcePosition, SourceRange } from "@landform/diagnostics";

/** What is known about the code that generated a value. */
export interface Provenance {
  readonly advice: string;
  readonly callers: readonly SourceRange[];
  /** The strings, numbers and booleans that are written in the arguments of one of `callers`. */
  readonly literalsIn: (caller: SourceRange) => readonly { readonly text: string; readonly range: SourceRange }[];
  /** The variables whose values the code had read. */
  readonly knownVariables: readonly string[];
  /** The bundles that the declaration uses: the entry file of each, and the digests of its archive. */
  readonly bundles?: readonly { readonly entry: string; readonly digests: readonly string[] }[];
  /** The value is written out here, so neither callers nor variables have a part in it. */
  readonly isLiteral?: boolean;
}

/** The code that generated a JSON value. The value's text is not in the file, so its parts have no ranges of their own. */
export class GeneratedRange implements SourceRange {
  readonly filename: string;
  readonly start: SourcePosition;
  readonly end: SourcePosition;
  readonly #provenance: Provenance | undefined;

  constructor({ filename, start, end }: SourceRange, provenance?: Provenance) {
    this.#provenance = provenance;
    this.filename = filename;
    this.start = start;
    this.end = end;
  }

  /** What to write in the generating language if an access or a key fails here. */
  get advice(): string | undefined {
    return this.#provenance?.advice;
  }

  get callers(): readonly SourceRange[] | undefined {
    return this.#provenance?.callers;
  }

  /** Where else the value may come from. */
  get inputs(): Provenance | undefined {
    return this.#provenance?.isLiteral ? undefined : this.#provenance;
  }
}

/** `detail`, followed by the advice for `subject` if that is generated code. */
export function withAdvice(detail: string, subject: SourceRange): string {
  return subject instanceof GeneratedRange && subject.advice !== undefined ? `${detail} ${subject.advice}` : detail;
}

/** `parsed` was just parsed from the JSON string at `range`. If that is generated, give `range` to all of its nodes. */
export function withinString<T extends object>(parsed: T, range: SourceRange): T {
  if (range instanceof GeneratedRange) replaceRanges(parsed, range);
  return parsed;
}

function replaceRanges(node: object, range: SourceRange): void {
  for (const [name, child] of Object.entries(node)) {
    if (typeof child !== "object" || child === null || "marks" in child) continue;
    if ("filename" in child) Reflect.set(node, name, range);
    else replaceRanges(child, range);
  }
}
