import { sourceLookup } from "@landform/hcl";
import { createLineScanner, isNamedSecret, looksSecret } from "@landform/lint/secrets";
import type { SecretMasker } from "@landform/plan";

/** What a page may show of a line. If the rest is hidden, `text` is at most its indentation and a name. */
export interface ScreenedLine {
  readonly text: string;
  readonly hidden?: "secret" | "long";
}

/** The scanner's time grows faster than the length of a line. */
const longestLine = 500;

/** The scanner is made for scripts, in which `password = a.b` has a secret. In a configuration, these lines have none. */
const onlyClosingBrackets = /^[\s)\]},;]*$/;
const blockHeader = /^(?:variable|output|module|resource|data|ephemeral)(?: "[\w-]+"){1,2} \{\}?$/;
const reference = /^\s*[\w-]+ +=\s(?:var|local|module|data|each|ephemeral|[a-z\d]+_\w+\.[\w-]+)(?:\.[\w-]+|\[\d+\])+$/;

/** The scanner takes a string that starts with `$` for code, and it knows no template literals. */
const namedStrings = /(?<![\w.-])([\w.-]+)"?\s*[=:]\s*["'`](?!\$\{)([^"'`]+)/g;

const markedString = /\bsensitive\(\s*["'`](?!\$\{)/;
const argumentName = /^\s*(?:[A-Za-z_][\w-]*(?: +=|:) )?/;

/** Returns what may be shown of the line at an index. `known` has the values of the workspace's sensitive variables. */
export function createLineScreen(
  filename: string,
  wholeLines: readonly string[],
  known: SecretMasker,
): (index: number) => ScreenedLine {
  const lines = wholeLines.map((line) => line.slice(0, longestLine));
  const lookup = sourceLookup(new Map([[filename, lines.join("\n")]]));
  const namedValues = valuesOfSecretNames(lines);
  const isScannedSecret = createLineScanner(lines);
  return (index) => {
    const line = lines[index] ?? "";
    if (line !== wholeLines[index]) return { text: "", hidden: "long" };
    if (onlyClosingBrackets.test(line)) return { text: line };
    // The keys of a secret map are a part of the secret.
    if (lookup.hasSecret?.(filename, index + 1, index + 1) || namedValues.has(index))
      return { text: /^\s*(?:(?:default|value)(?: +=|:) )?/.exec(line)?.[0] ?? "", hidden: "secret" };
    const isOnlyCode = blockHeader.test(line) || reference.test(line);
    const isMarked = known.hasSecret(line) || markedString.test(line);
    const isSecret = isMarked || (!isOnlyCode && (isScannedSecret(index) || hasNamedString(line)));
    if (!isSecret) return { text: line };
    const name = argumentName.exec(line)?.[0] ?? "";
    return { text: known.hasSecret(name) || looksSecret(name) ? "" : name, hidden: "secret" };
  };
}

function hasNamedString(line: string): boolean {
  return [...line.matchAll(namedStrings)].some(([, name = "", text = ""]) => isNamedSecret(text, name));
}

/** The start of a block, or of the call that stands for one in TypeScript, with the block's name. */
const namedBlock = /^(?:variable|output|resource "[\w-]+") "([\w-]+)"|\b(?:variable|output)\(["']([\w-]+)/;
const valueArgument = /^\s*(?:default|value)\s*[=:]/;

/** The lines of `default` and `value` in blocks such as `variable "db_password"`. Both end where their indentation does. */
function valuesOfSecretNames(lines: readonly string[]): ReadonlySet<number> {
  const found = new Set<number>();
  let blockIndent: number | undefined;
  let valueIndent: number | undefined;
  let heredocEnd: string | undefined;
  for (const [index, line] of lines.entries()) {
    const indent = line.search(/\S/);
    if (heredocEnd !== undefined || indent < 0 || indent > (valueIndent ?? indent)) {
      if (line.trim() === heredocEnd) heredocEnd = undefined;
      else found.add(index);
      continue;
    }
    valueIndent = undefined;
    if (indent <= (blockIndent ?? -1)) blockIndent = undefined;
    const [, label, name = label] = namedBlock.exec(line) ?? [];
    if (name !== undefined && isNamedSecret("any text", name)) blockIndent = indent;
    if (blockIndent === undefined || !valueArgument.test(line) || reference.test(line)) continue;
    found.add(index);
    valueIndent = indent;
    heredocEnd = /<<-?(\w+)$/.exec(line)?.[1];
  }
  return found;
}
