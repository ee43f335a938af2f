import type { Found } from "../navigate/occurrences.js";
import type { Document } from "../workspace/document.js";
import type { Workspace } from "../workspace/workspace.js";

/**
 * Places that look like a use of `address`, but that cannot be tied to a module: a variable file outside of all modules,
 * inputs that units include, the outputs of another state, a pattern with a wildcard, or TypeScript. `known` are tied.
 */
export async function mentionsElsewhere(
  address: string,
  files: readonly string[],
  known: readonly Found[],
  workspace: Workspace,
): Promise<readonly { document: Document; start: number }[]> {
  const [kind] = address.split(".");
  const name = address.slice(address.lastIndexOf(".") + 1);
  const word = `(?<![\\w-])${name}(?![\\w-])`;
  const rules: readonly (readonly [file: RegExp, text: string | false])[] = [
    [/\.tf\.ts$/, `(?<=[."'])${word}`],
    [/\.tfvars(?:\.json)?$/, kind === "var" && `(?<=^ {0,4}"|^)${word}(?="?\\s*[=:])`],
    [/(?<!test|mock|query|landform)\.hcl$/, kind === "var" && `${word}(?=\\s*=[^=])|(?<=input ")${word}`],
    [/\.(?:tf|tofu|hcl|json)$/, kind === "output" && `(?<=\\.outputs(?:\\.|\\[")|\\boutput\\s*= ")${word}`],
    [/\/landform\.hcl$/, `(?<=^lifecycle ".*)(?<![\\w-])${address.replaceAll(".", "\\.")}(?![\\w-])`],
  ];
  const tied = new Set(known.map(({ filename, end }) => `${filename}:${end}`));
  const each = files.map(async (file) => {
    const patterns = rules.flatMap(([applies, text]) => (text && applies.test(file) ? [text] : []));
    if (patterns.length === 0) return [];
    const text = Buffer.from((await workspace.files.read(file)) ?? []).toString();
    const ends = [...text.matchAll(new RegExp(patterns.join("|"), "gm"))]
      .map((match) => Buffer.byteLength(text.slice(0, match.index + match[0].length)))
      .filter((end) => !tied.has(`${file}:${end}`));
    const document = ends.length > 0 && (await workspace.document(file));
    return document ? ends.map((start) => ({ document, start })) : [];
  });
  return (await Promise.all(each)).flat();
}
