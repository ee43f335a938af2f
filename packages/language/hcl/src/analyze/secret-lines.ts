import { parseJson } from "../json/parse-json.js";
import type { JsonMember, JsonNode } from "../syntax/expression.js";

// Native syntax is read line by line here, not parsed: secrets must also be found in files with syntax errors.

/** A variable of the configuration. `defaultLines` are 1-based. */
export interface Declaration {
  readonly name: string;
  /** Sensitive or ephemeral. */
  readonly isSecret: boolean;
  readonly defaultLines: readonly number[];
}

export function isConfigFile(filename: string): boolean {
  return /\.(?:(?:tf|tofu)(?:\.json)?|tfcomponent\.(?:hcl|json))$/.test(filename);
}

/** The variables that a configuration file declares. */
export function declarationsIn(text: string, filename: string): readonly Declaration[] {
  if (!text.includes("variable")) return [];
  return filename.endsWith(".json") ? jsonDeclarations(text) : nativeDeclarations(text.split("\n"));
}

/** For names that no variable has, such as the arguments of a backend. */
const credentialName = /password|secret|token|credentials|(?:access|private|encryption|customer)_key|conn_str/;

/**
 * The lines of a variables, test or backend file that hold secrets. A secret lasts until the next declared variable or
 * the end of the enclosing block, because a broken value has no reliable end. `isSecret` has every declared variable.
 */
export function assignedSecretLines(text: string, isSecret: ReadonlyMap<string, boolean>): readonly number[] {
  // Not at the top level, where Unicode classes would cost every run their parsing.
  const assignment = /(?<![\w.-])([\p{L}_][\p{L}\p{N}_-]*)["\u201d]?\s*[=:](?!=)/gu;
  const firstName = /^(\s*)["\u201c]?([\p{L}_][\p{L}\p{N}_-]*|\})/u;
  const hides = (name: string) => isSecret.get(name) ?? credentialName.test(name);
  const found: number[] = [];
  let secretIndent: number | undefined;
  for (const [index, line] of text.split("\n").entries()) {
    const [, { length: indent } = "", first = ""] = firstName.exec(line) ?? [];
    const assigned = Array.from(line.matchAll(assignment), ([, name = ""]) => name);
    if (secretIndent !== undefined) {
      const ends = first === "}" ? indent < secretIndent : indent <= secretIndent && isSecret.has(first);
      if (ends) secretIndent = undefined;
    }
    if (isSecret.get(first) === true || assigned.some(hides)) secretIndent ??= indent;
    if (secretIndent !== undefined) found.push(index + 1);
  }
  return found;
}

const blockStart =
  /^\s*(?:variable\s+"?([^\s"{]+)"?\s*\{|(?:output|resource|data|module|provider|ephemeral|component)\s+"|locals\s*\{)/;
const argumentStart =
  /^(\s*)(default|type|description|sensitive|ephemeral|nullable|deprecated|const|validation)\s*[={]/;

function nativeDeclarations(lines: readonly string[]): readonly Declaration[] {
  const found: { name: string; isSecret: boolean; defaultLines: number[] }[] = [];
  let current: (typeof found)[number] | undefined;
  let defaultIndent: number | undefined;
  for (const [index, line] of lines.entries()) {
    const start = blockStart.exec(line);
    if (start !== null) {
      current = start[1] === undefined ? undefined : { name: start[1], isSecret: false, defaultLines: [] };
      defaultIndent = undefined;
      if (current !== undefined) found.push(current);
    }
    if (current === undefined) continue;
    if (/(?:^|\{)\s*(?:sensitive|ephemeral)\s*=\s*"?true/.test(line)) current.isSecret = true;
    const [, { length: indent } = "", name] = argumentStart.exec(line) ?? [];
    if (name !== undefined && indent <= (defaultIndent ?? indent))
      defaultIndent = name === "default" ? indent : undefined;
    if (defaultIndent !== undefined) current.defaultLines.push(index + 1);
  }
  return found;
}

function jsonDeclarations(text: string): readonly Declaration[] {
  const blocks = membersOf(parseJson(text, "").value.node).filter(({ name }) => name === "variable");
  return blocks
    .flatMap(({ value }) => membersOf(value))
    .map(({ name, value }) => {
      const members = membersOf(value);
      const defaults = members.filter((member) => member.name === "default");
      return { name, isSecret: members.some(isSecretFlag), defaultLines: defaults.flatMap(linesOf) };
    });
}

function isSecretFlag({ name, value }: JsonMember): boolean {
  return (name === "sensitive" || name === "ephemeral") && value.kind === "bool" && value.value;
}

function linesOf({ value: { range } }: JsonMember): readonly number[] {
  return Array.from({ length: range.end.line - range.start.line + 1 }, (_, index) => range.start.line + index);
}

function membersOf(node: JsonNode): readonly JsonMember[] {
  if (node.kind === "array") return node.elements.flatMap(membersOf);
  return node.kind === "object" ? node.members : [];
}
