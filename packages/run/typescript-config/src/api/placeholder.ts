import { jsonText } from "./json-text.js";
import { refuse, shared } from "./shared.js";

export type TemplatePart =
  { readonly kind: "literal"; readonly text: string } | { readonly kind: "expression"; readonly code: string };

/** Stands for an expression inside a string. It has both cases, so that a change of case is noticed. */
export function placeholderFor(code: string): string {
  const hex = Buffer.from(code).toString("hex");
  return `{Ref:${shared.nonce}:${hex.length}:${hex}}`;
}

/** For `toJSON`. Together with the quotes around it, it stands for the value as JSON, whatever its type. */
export function jsonPlaceholderFor(code: string): string {
  return placeholderFor(code).replace(/\}$/, ":json}");
}

const start = `\\{Ref:${shared.nonce}:(\\d+):([0-9a-f]+)`;
const placeholder = new RegExp(`"${start}:json\\}"|${start}(?::json)?\\}`, "g");
const remnant = new RegExp(shared.nonce, "i");

/** A loop over the characters of a long text asks about the same text each time. */
let lastPlainText = "";

export function hasPlaceholder(text: string): boolean {
  if (text.length < shared.nonce.length || text === lastPlainText) return false;
  if (remnant.test(text)) return true;
  if (text.length > 200) lastPlainText = text;
  return false;
}

/** Replace each placeholder in `text`. `isJson`: it stands for a value as JSON, and the quotes around it are included. */
export function replacePlaceholders(text: string, replace: (code: string, isJson: boolean) => string): string {
  return text.replace(placeholder, (_whole, _jsonLength, jsonHex?: string, _textLength?: string, textHex?: string) =>
    replace(Buffer.from(jsonHex ?? textHex ?? "", "hex").toString(), jsonHex !== undefined),
  );
}

/** Split a string at its placeholders. Throws if string methods have damaged one. */
export function templateParts(text: string): readonly TemplatePart[] {
  if (!hasPlaceholder(text)) return [{ kind: "literal", text }];
  const parts: TemplatePart[] = [];
  let from = 0;
  for (const { 0: whole, 1: jsonLength, 2: jsonHex, 3: textLength, 4: textHex, index } of text.matchAll(placeholder)) {
    const hex = jsonHex ?? textHex ?? "";
    if (hex.length !== Number(jsonLength ?? textLength)) continue;
    if (index > from) parts.push({ kind: "literal", text: text.slice(from, index) });
    const code = Buffer.from(hex, "hex").toString();
    parts.push({ kind: "expression", code: jsonHex === undefined ? code : jsonText(code, "value") });
    from = index + whole.length;
  }
  if (from < text.length) parts.push({ kind: "literal", text: text.slice(from) });
  if (parts.some((part) => part.kind === "literal" && hasPlaceholder(part.text))) {
    refuse(
      "A string that contains a reference was changed by JavaScript, which sees only a placeholder. Change it inside of compute(text, (real) => ...) instead.",
    );
  }
  return parts;
}
