import { gunzipSync } from "node:zlib";

/** Shorter texts occur inside other words by chance. */
export const minEmbeddedLength = 6;

const gzipHeader = "H4sI";
const maxUnzippedBytes = 4 * 1024 * 1024;
/** The length of an empty gzip file in base64. */
const minGzipLength = 27;

/** No shorter text holds a secret of `length` characters, however it is encoded: only gzip makes a text shorter. */
export function minEncodedLength(length: number): number {
  return Math.min(length, minGzipLength);
}

/** The runs of base64 characters in `text` that can decode to `length` characters or more. */
export function base64Runs(text: string, length: number): readonly { readonly run: string; readonly start: number }[] {
  const needed = text.includes(gzipHeader) ? 0 : Math.floor((length * 4) / 3);
  const minRun = Math.max(needed, minEmbeddedLength);
  const runs = [];
  // Reading backwards from where the shortest run would end skips most of an ordinary text.
  for (let start = 0; start + minRun <= text.length;) {
    let end = start + minRun;
    let first = end;
    while (first > start && isBase64[text.charCodeAt(first - 1)]) first--;
    if (first === start) {
      while (end < text.length && isBase64[text.charCodeAt(end)]) end++;
      if (text[end] === "=") end += text[end + 1] === "=" ? 2 : 1;
      runs.push({ run: text.slice(start, end), start });
    }
    start = first === start ? end : first;
  }
  return runs;
}

/** By character code, for both the standard alphabet and that of URLs. */
const isBase64 = Array.from({ length: 128 }, (_, code) => /[\w+/-]/.test(String.fromCharCode(code)));

/** `secret` as it is, without surrounding blanks or indentation, and as `jsonencode` and `urlencode` write it. */
export function spellingsOf(secret: string): readonly string[] {
  const trimmed = secret.trim();
  const unindented = trimmed.replace(/\n +/g, "\n");
  return [...new Set(trimmed.length < minEmbeddedLength ? [secret] : [secret, trimmed, unindented])].flatMap(
    escapedForms,
  );
}

/**
 * The texts that may be encoded in `run`. The encoding can start anywhere, as in the path of a URL. Base64 has groups of four
 * characters, so one of four starts is in step with it, and decodes what precedes it to noise.
 */
export function decodingsOf(run: string): readonly string[] {
  const gzipStart = run.indexOf(gzipHeader);
  const starts = [0, 1, 2, 3].filter((start) => run.length - start >= minEmbeddedLength);
  return (gzipStart > 3 ? [...starts, gzipStart] : starts).map((start) => decodeBase64(run.slice(start)));
}

/** The text that `base64encode` or `base64gzip` turns into `run`. Empty if the compressed data is invalid. */
function decodeBase64(run: string): string {
  const bytes = Buffer.from(run, "base64");
  if (!run.startsWith(gzipHeader)) return bytes.toString();
  try {
    return gunzipSync(bytes, { maxOutputLength: maxUnzippedBytes }).toString();
  } catch {
    return "";
  }
}

/** What `indent`, `jsondecode` and `base64decode` leave of a secret. */
export function partsOf(secret: string): readonly string[] {
  const decoded = /^[\w+/-]+={0,2}$/.test(secret) ? decodeBase64(secret) : "";
  const texts = decoded === "" || /[^\P{Cc}\s]|\ufffd/u.test(decoded) ? [secret] : [secret, decoded];
  return texts
    .flatMap((text) => [text, ...jsonStrings(text)])
    .flatMap((text) => [text, ...text.split("\n").map((line) => line.trim())])
    .filter(({ length }) => length >= minEmbeddedLength);
}

function jsonStrings(text: string): readonly string[] {
  if (!/^\s*[[{"]/.test(text)) return [];
  const strings: string[] = [];
  try {
    JSON.parse(text, (_, value: unknown) => typeof value === "string" && strings.push(value));
    return strings;
  } catch {
    return [];
  }
}

function escapedForms(text: string): readonly string[] {
  const json = JSON.stringify(text).slice(1, -1);
  const query = new URLSearchParams({ "": text }).toString().slice(1);
  return [
    text,
    json,
    json.replace(/[<>&]/g, (character) => `\\u00${character.charCodeAt(0).toString(16)}`),
    query.replaceAll("*", "%2A").replaceAll("%7E", "~"),
  ];
}
