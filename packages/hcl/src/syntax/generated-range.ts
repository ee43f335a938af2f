import type { SourcePosition, SourceRange } from "@landform/diagnostics";

/** The code that generated a JSON value. The value's text is not in the file, so its parts have no ranges of their own. */
export class GeneratedRange implements SourceRange {
  readonly filename: string;
  readonly start: SourcePosition;
  readonly end: SourcePosition;

  constructor({ filename, start, end }: SourceRange) {
    this.filename = filename;
    this.start = start;
    this.end = end;
  }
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
