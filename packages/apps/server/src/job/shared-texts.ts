// A JSON plan has each value of the state four times. In this form of it, each long string is encoded, sent and stored once.
// Its lines are a header with a version and a random tag, the document with `{"TAG INDEX":null}` for each string, and the strings.

import { randomUUID } from "node:crypto";
import { isRecord } from "@landform/diagnostics";
import { RequestError } from "../errors.js";
import { formatSize, limits } from "../limits.js";

const header = "shared-texts 1 ";
const minSharedLength = 512;

interface SharingOptions {
  /** JSON on one line. */
  readonly format: (json: unknown) => string;
  /** Edits the text of the document, which still has the strings that `needsMask` selects. */
  readonly mask: (text: string) => string;
  readonly needsMask: (text: string) => boolean;
}

/** A text that `expandSharedTexts` turns into `mask(format(document))`. */
export function shareTexts(document: unknown, { format, mask, needsMask }: SharingOptions): string {
  const tag = randomUUID();
  const lines: string[] = [];
  const replacements = new Map<string, unknown>();
  const share = (text: string): object => ({ [`${tag} ${lines.push(format(text)) - 1}`]: null });
  const outline = replaceLongTexts(document, (text) => {
    const replacement = replacements.get(text) ?? (needsMask(text) ? text : share(text));
    replacements.set(text, replacement);
    return replacement;
  });
  const masked = mask(format(outline));
  return lines.length === 0 ? masked : [header + tag, masked, ...lines].join("\n");
}

/** Plain JSON is returned as it is. Throws if the result would be larger than a job may send. */
export function expandSharedTexts(content: Buffer): Buffer {
  if (content.toString("utf8", 0, header.length) !== header) return content;
  const [first = "", outline = "", ...lines] = content.toString().split("\n");
  const ownTag = first.slice(header.length);
  let length = outline.length;
  const text = outline.replace(/\{"([\da-f-]{36}) (\d+)":null\}/g, (found, tag: string, index: string) => {
    const shared = (tag === ownTag ? lines[Number(index)] : undefined) ?? found;
    length += shared.length - found.length;
    if (length > limits.stateBytes)
      throw new RequestError(
        422,
        `The plan's JSON is larger than the server's limit of ${formatSize(limits.stateBytes)}.`,
      );
    return shared;
  });
  return Buffer.from(text);
}

function replaceLongTexts(json: unknown, replace: (text: string) => unknown): unknown {
  if (typeof json === "string") return json.length < minSharedLength ? json : replace(json);
  if (Array.isArray(json)) return json.map((element) => replaceLongTexts(element, replace));
  // An exact number is an object that formats itself.
  if (!isRecord(json) || typeof json.toJSON === "function") return json;
  return Object.fromEntries(Object.entries(json).map(([name, member]) => [name, replaceLongTexts(member, replace)]));
}
