import { ExactNumber, type Json } from "@landform/json-output";
import { parseYamlCached, type YamlNode } from "@landform/lang";
import { parseJsonText } from "../render/json-text.js";

/** In characters. A longer text is compared by lines. */
export const longestDecoded = 1_000_000;

export function decodeJson(text: string): Json | undefined {
  return /^\s*[[{]/.test(text) ? parseJsonText(text) : undefined;
}

/** Only a document or a text of several lines is decoded, because a single encoded line is usually a credential. */
export function decodeBase64(text: string): string | undefined {
  if (text.length % 4 !== 0 || !/^[A-Za-z\d+/]+={0,2}$/.test(text)) return undefined;
  const bytes = Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
  const decoded = new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes);
  const isBinary = /[^\P{Cc}\s]|\ufffd/u.test(decoded);
  if (isBinary) return undefined;
  return decoded.trim().includes("\n") || decodeJson(decoded) !== undefined ? decoded : undefined;
}

/** The documents of a YAML text. Undefined unless each is a mapping or a sequence that JSON can hold without loss. */
export function decodeYaml(text: string): readonly Json[] | undefined {
  if (!text.includes("\n") || text.startsWith("#!")) return undefined;
  const sources = text
    .replace(/^\ufeff/, "")
    .replace(/\r\n?|\x85/g, "\n")
    .split(/^--- *$/m)
    .filter((source) => /^ *[^\s#]/m.test(source));
  const documents: Json[] = [];
  for (const source of sources) {
    const root = parseYamlCached(source);
    if (root.kind !== "mapping" && root.kind !== "sequence") return undefined;
    const reading: Reading = { anchors: new Map(), nodesLeft: 2 * source.length, isLossy: false };
    documents.push(toJson(root, reading, 0));
    if (reading.isLossy) return undefined;
  }
  return documents.length === 0 ? undefined : documents;
}

interface Reading {
  readonly anchors: Map<string, YamlNode>;
  /** Aliases of aliases can multiply a small text. */
  nodesLeft: number;
  isLossy: boolean;
}

const maxDepth = 100;

function toJson(node: YamlNode | undefined, reading: Reading, depth: number): Json {
  reading.isLossy ||= node?.tag !== "" || reading.nodesLeft-- < 0 || depth > maxDepth;
  if (node === undefined || reading.isLossy) return null;
  if (node.anchor !== "") reading.anchors.set(node.anchor, node);
  const inner = (part: YamlNode | undefined): Json => toJson(part, reading, depth + 1);
  switch (node.kind) {
    case "alias":
      return inner(reading.anchors.get(node.name));
    case "scalar":
      return node.style === "plain" ? plainScalar(node.text) : node.text;
    case "sequence":
      return node.items.map(inner);
    case "mapping": {
      const entries = new Map<string, Json>();
      for (const [key, value] of node.pairs) if (key.kind === "scalar") addEntry(entries, key.text, inner(value));
      reading.isLossy ||= entries.size < node.pairs.length;
      return Object.fromEntries(entries);
    }
  }
}

/** Helm accepts a key twice. The first value is kept under another name, so that no change is lost. */
function addEntry(entries: Map<string, Json>, key: string, value: Json): void {
  const earlier = entries.get(key);
  if (earlier !== undefined) entries.set(`${key} (duplicate key)`, earlier);
  entries.set(key, value);
}

const numberLike = /^[-+]?(?:\d[\d_:]*(?:\.\d*)?(?:e[-+]?\d+)?|\.\d+|0[xob][\da-f_]+|\.inf|\.nan)$/i;
const boolLike = /^(?:y|n|yes|no|on|off|true|false)$/i;

/** Readers of YAML disagree about `no`, `010` and `1.10`, so such scalars are compared and shown as they are written. */
function plainScalar(text: string): Json {
  if (/^(?:|~|null|Null|NULL)$/.test(text)) return null;
  if (text === "true" || text === "false") return text === "true";
  if (/^(?:0|-?[1-9]\d{0,14})$/.test(text)) return Number(text);
  return numberLike.test(text) || boolLike.test(text) ? new ExactNumber(text) : text;
}
