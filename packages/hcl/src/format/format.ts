import { type Diagnostic, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import type { Dialect } from "../evaluate/scope.js";
import { parseTokens } from "../parse/parse.js";
import { savedTextError } from "../parse/saved-text-error.js";
import { TokenKind as T } from "../scan/token.js";
import type { TokenList } from "../scan/token-list.js";
import { alignedText } from "./format-align.js";
import { type Line, LineReader } from "./format-line.js";
import { type Rewrite, rewritesOf } from "./format-rewrites.js";

export interface FormatOptions {
  /** `terraform` adds a newline at the end of a file that has none. */
  readonly dialect?: Dialect;
}

/** Format a configuration file in the canonical style. Text with syntax errors is returned unchanged. */
export function formatSource(text: string, options: FormatOptions = {}): string {
  return formatConfig(text, "", options).value;
}

/**
 * Like `formatSource`, but also returns diagnostics. Invalid UTF-8 is an error, and is replaced in the returned text.
 */
export function formatConfig(
  source: string | Uint8Array,
  filename: string,
  options: FormatOptions = {},
): WithDiagnostics<string> {
  const { tokens, rewrites, diagnostics } = prepare(source, filename);
  if (rewrites === undefined) {
    if (typeof source === "string") return { value: source, diagnostics };
    const cause = savedTextError(source, diagnostics);
    return { value: new TextDecoder().decode(source), diagnostics: cause === undefined ? diagnostics : [cause] };
  }
  return { value: formatTokens(tokens, rewrites, options.dialect), diagnostics };
}

interface Prepared {
  readonly tokens: TokenList;
  /** Undefined after errors. */
  readonly rewrites: readonly Rewrite[] | undefined;
  readonly diagnostics: readonly Diagnostic[];
}

/** The tree is the largest part of it all, and not needed once the rewrites are known: it does not leave this function. */
function prepare(source: string | Uint8Array, filename: string): Prepared {
  const { tokens, body, diagnostics } = parseTokens(source, filename);
  return { tokens, rewrites: hasErrors(diagnostics) ? undefined : rewritesOf(tokens, body), diagnostics };
}

function formatTokens(tokens: TokenList, rewrites: readonly Rewrite[], dialect: Dialect | undefined): string {
  const formatted = alignedText(linesOf(tokens, rewrites)) + blanksAtEnd(tokens);
  return (dialect ?? "tofu") !== "tofu" && !formatted.endsWith("\n") ? `${formatted}\n` : formatted;
}

/** Blanks behind the last line's end stay, as spaces: the reference has no line to take them off. */
function blanksAtEnd(tokens: TokenList): string {
  const endOfFile = tokens.count - 1;
  const lastEnd = endOfFile === 0 ? 0 : tokens.end(endOfFile - 1);
  return " ".repeat(tokens.start(endOfFile) - lastEnd);
}

function linesOf(tokens: TokenList, rewrites: readonly Rewrite[]): readonly Line[] {
  const reader = new LineReader();
  const lines: Line[] = [];
  const add = (kind: number, text: string): void => {
    reader.add(kind, text);
    if (kind === T.newline || kind === T.lineComment) lines.push(reader.take());
  };
  let nextRewrite = 0;
  let index = 0;
  while (index < tokens.count - 1) {
    const rewrite = rewrites[nextRewrite];
    if (rewrite?.first !== index) {
      add(tokens.kind(index), tokens.text(index));
      index++;
      continue;
    }
    for (const { kind, text } of rewrite.replacement) add(kind, text);
    index = rewrite.end;
    nextRewrite++;
  }
  if (!reader.isEmpty) lines.push(reader.take());
  return lines;
}
