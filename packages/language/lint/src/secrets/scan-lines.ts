// Finds the lines of a script or a file of settings that have secrets. A line is judged together with those that introduce it.

import { looksSecret } from "./looks-secret.js";
import { hasLoneUuid } from "./random-text.js";
import { isNamedSecret, isNameOfPublicValue } from "./secret-names.js";

/** Returns a test of whether the line at an index looks secret. The costly rules run only on the lines that are tested. */
export function createLineScanner(lines: readonly string[]): (index: number) => boolean {
  const inBlocks = linesInSecretBlocks(lines);
  return (index) => {
    const line = lines[index] ?? "";
    if (line.trim() === "") return false;
    return inBlocks.has(index) || hasSecret(line) || completesSecret(lines, index);
  };
}

/** As `looksSecret`, but a UUID counts too unless `name` calls it an ID, because some services issue UUIDs as keys. */
export function looksSecretWhenDecoded(text: string, name: string): boolean {
  return looksSecret(text, name) || (hasLoneUuid(text) && !isNameOfPublicValue(name));
}

/** A name and the literal after it, as in `password x`, `<password>x` and `define('PASSWORD', 'x')`. */
const namedLiterals =
  /(?<![\w./$-]|\$\{)(\w[\w.-]*)(?=["'\]]*([ \t=>,(]+|:[ \t]+)(?:'([^']+)|"([^"$][^"]*)|([^\s"'`$=>,(<|&\\-][^\s<]*)))/g;
const writtenFile = /(?:>|\btee(?: -a)? ) *["']?([\w./~${}-]+)/;
const settingName = /^[\s-]*(?:export )?["']?([\w.-]+)["']? *[=:] *\S+\s*$/;

function hasSecret(line: string): boolean {
  const name = settingName.exec(line)?.[1] ?? "";
  const isComment = line.trimStart().startsWith("#");
  return (
    looksSecretWhenDecoded(line, isNameOfPublicValue(name) ? name : "") ||
    (/\b(?:echo|printf) /.test(line) && namesSecret(writtenFile.exec(line)?.[1])) ||
    [...line.matchAll(namedLiterals)].some(
      ([, word = "", gap, ...literal]) => !(isComment && gap === " ") && isNamedSecret(literal.join(""), word),
    )
  );
}

function namesSecret(name = ""): boolean {
  return isNamedSecret("any text", name);
}

const continuation = /\\\r?$/;
const nameEntry = /\b(?:name|key)["']? *[=:] *["']?([\w.-]+)/i;
const valueEntry = /\bvalue["']? *[=:]/i;

/** Whether a line is the `value` of a secret's `name`, or a password among arguments that take several lines. */
function completesSecret(lines: readonly string[], index: number): boolean {
  const [previous = "", line = "", next = ""] = [lines[index - 1], lines[index], lines[index + 1]];
  if (valueEntry.test(line))
    return namesSecret((nameEntry.exec(line) ?? nameEntry.exec(previous) ?? nameEntry.exec(next))?.[1]);
  let start = index;
  while (continuation.test(lines[start - 1] ?? "")) start--;
  const program = start < index ? bareArguments(lines[start] ?? "") : "";
  const option = /(?:^| )--?[\w-]+$/.exec(bareArguments(previous))?.[0] ?? "";
  return [program, option, `${program} ${option.trim()}`].some(
    (lead) => lead.trim() !== "" && !looksSecret(lead) && looksSecret(`${lead} ${bareArguments(line)}`),
  );
}

/** Remove the syntax of a list's element or of a continued line. */
function bareArguments(line: string): string {
  return line
    .trim()
    .replace(/^- |["']|[,\\]$/g, "")
    .trim();
}

function linesInSecretBlocks(lines: readonly string[]): ReadonlySet<number> {
  const found = new Set<number>();
  let isEnd: EndTest | undefined;
  for (const [index, line] of lines.entries()) {
    if (isEnd === undefined || isEnd(line)) isEnd = endOfSecretBlock(line);
    else found.add(index);
  }
  return found;
}

type EndTest = (line: string) => boolean;

const heredocStart = /(?<!<)<<-? *["']?(\w+)/;
const keyOfBlock = /^([\s-]*)["']?(\w[\w.-]*)["']? *(?::|[=:] *(?:[|>][-+]?|[[{(]))\s*$/;
const unclosedQuote = /^\s*(?:export )?([\w.-]+) *= *("""|["'])[^"']*$/;

/** If `opening` starts a private key, or a block under a secret's name, returns the test for the line that ends it. */
function endOfSecretBlock(opening: string): EndTest | undefined {
  if (/-----BEGIN [A-Z ]*PRIVATE KEY(?!.*-----END)/.test(opening)) return (line) => line.includes("-----END");
  const delimiter = heredocStart.exec(opening)?.[1];
  if (delimiter !== undefined && opening.split(/[\s=<>"']+/).some(namesSecret))
    return (line) => line.trim() === delimiter;
  if (/^\s*kind: Secret\s*$/.test(opening)) return (line) => /^\s*(?:---|[A-Z_]+)\s*$/.test(line);
  const [, variable, quote] = unclosedQuote.exec(opening) ?? [];
  if (quote !== undefined && namesSecret(variable)) return afterLineWith(quote);
  const [, margin = "", key] = keyOfBlock.exec(opening) ?? [];
  if (key === undefined || !namesSecret(key)) return undefined;
  return (line) => line.trim() !== "" && line.search(/[^\s-]/) <= margin.length;
}

function afterLineWith(quote: string): EndTest {
  let isClosed = false;
  return (line) => {
    const wasClosed = isClosed;
    isClosed = line.includes(quote);
    return wasClosed;
  };
}
