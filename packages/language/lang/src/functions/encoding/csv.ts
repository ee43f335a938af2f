export interface CsvRecord {
  readonly kind: "csvRecord";
  /** The 1-based line on which the record starts. */
  readonly line: number;
  readonly fields: readonly string[];
}

export interface CsvError {
  readonly kind: "csvError";
  /** 1-based. */
  readonly line: number;
  readonly message: string;
}

/** Parse comma-separated values (RFC 4180), up to the first error. Empty lines are skipped, and CRLF is read as LF. */
export function* parseCsv(source: string): Generator<CsvRecord | CsvError, undefined> {
  const text = source.replace(/\r(?=\n|$)/g, "");
  const field = /(?:"([^"]*(?:""[^"]*)*)"|([^",\n]*))(,|\n|$)/y;
  let line = 1;
  while (field.lastIndex < text.length) {
    const record = { start: field.lastIndex, line };
    const fields: string[] = [];
    for (let more = true; more;) {
      const isQuoted = text[field.lastIndex] === '"';
      const [whole, quoted, bare = "", separator] = field.exec(text) ?? [];
      if (whole === undefined) {
        const message = isQuoted
          ? "a quoted field must end with its closing quote"
          : "a field with a quote must be quoted";
        yield { kind: "csvError", line, message };
        return;
      }
      fields.push(quoted?.replaceAll('""', '"') ?? bare);
      line += whole.split("\n").length - 1;
      more = separator === ",";
    }
    if (text[record.start] !== "\n") yield { kind: "csvRecord", line: record.line, fields };
  }
}
