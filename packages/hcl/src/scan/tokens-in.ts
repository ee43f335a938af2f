import type { SourceRange } from "@landform/diagnostics";
import { scan } from "./scan.js";
import { sourceInput } from "./source-input.js";
import { TokenKind } from "./token.js";

export interface Token {
  /** A `lineComment` includes its newline. A `comment` is `/* … *\/`, or a line comment at the end of the file. */
  readonly kind: keyof typeof TokenKind;
  readonly text: string;
  readonly range: SourceRange;
}

/** The tokens of a text in native syntax, which may have errors. Only blanks lie between them, and the last is `endOfFile`. */
export function tokensIn(source: string | Uint8Array, filename: string): readonly Token[] {
  const kinds: Token["kind"][] = [];
  for (const name of Object.keys(TokenKind)) if (isKind(name)) kinds[TokenKind[name]] = name;
  const tokens = scan(sourceInput(source, filename, undefined));
  return Array.from({ length: tokens.count }, (_, index) => ({
    kind: kinds[tokens.kind(index)] ?? "invalid",
    text: tokens.text(index),
    range: tokens.range(index),
  }));
}

function isKind(name: string): name is Token["kind"] {
  return name in TokenKind;
}
