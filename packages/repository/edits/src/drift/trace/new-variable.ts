// The name, the type and the place of a variable that an edit adds.

import path from "node:path";
import type { Module, ResourceConfig } from "@landform/config";
import type { Value } from "@landform/cty";
import { quoteText } from "@landform/hcl";
import type { Edit } from "../text/edit.js";
import { inlineLiteral } from "../text/literal.js";
import { listOf, membersOf } from "../values/parts.js";
import { patchSettingValue } from "../values/patch.js";
import type { OwnCode } from "./own-code.js";
import { syntaxOfFile, type VariableNaming } from "./trace-context.js";

export interface NewVariable {
  readonly name: string;
  readonly description: string;
  readonly type: string;
  readonly default: Value;
}

const genericNames = ["this", "main", "default"];

/** What to call an object in a variable's name. The type is added if the block's name alone would not say which it is. */
export function objectName({ type, name }: ResourceConfig, module: Module): string {
  const noun = type
    .replace(/^[^_]+_|_v\d\w*$/g, "")
    .split("_")
    .slice(-2)
    .join("_");
  if (genericNames.includes(name)) return noun;
  const namesakes = [...module.managedResources.values()].filter((each) => each.name === name);
  return namesakes.length > 1 && !name.endsWith(noun) ? `${name}_${noun}` : name;
}

const longestName = 40;

/** A name in snake case for the `argument` of an object, with a number if the module already has that name. */
export function variableName(naming: VariableNaming, argument: readonly string[], module: Module): string {
  const join = (parts: readonly string[]): string =>
    parts
      .flatMap(wordsOf)
      .filter((word, at, all) => word !== all[at - 1])
      .join("_");
  const names = [
    join([naming.object, ...argument]),
    ...shorterNames(naming, module).map((object) => join([...object, ...(naming.shortWords ?? argument)])),
  ];
  const base = names.find(({ length }) => length <= longestName) ?? names.at(-1) ?? "";
  let name = base;
  for (let number = 2; module.variables.has(name); number++) name = `${base}_${number}`;
  return name;
}

/**
 * The words of an object's name, and then ever fewer of them. Those that repeat its type go first, and then the leading
 * ones. A word stays if the rest would fit one more block of that type.
 */
function shorterNames({ object, address }: VariableNaming, module: Module): readonly (readonly string[])[] {
  const [type = ""] = address.split(".");
  const resources = [...module.managedResources.values()].filter((each) => each.type === type);
  const blocks = (type === "module" ? [...module.moduleCalls.values()] : resources).map(({ name }) => wordsOf(name));
  const matches = (words: readonly string[]): number =>
    blocks.filter((block) => words.every((word) => block.includes(word))).length;
  const whole = wordsOf(object);
  const own = whole.filter((word) => !wordsOf(type).includes(word));
  let words = startsWithLetter(own) ? own : whole;
  const names = [whole, words];
  for (const dropped of words.slice(0, -1)) {
    const rest = words.filter((word) => word !== dropped);
    if (!startsWithLetter(rest) || matches(rest) > matches(words)) continue;
    words = rest;
    names.push(rest);
  }
  return names;
}

function startsWithLetter([first = ""]: readonly string[]): boolean {
  return /^[a-z]/.test(first);
}

function wordsOf(name: string): readonly string[] {
  return (
    name
      .replace(/(?<=[a-z\d])(?=[A-Z])/g, "_")
      .toLowerCase()
      .match(/[a-z\d]+/g) ?? []
  );
}

/**
 * The type of a variable for `value`. It is `any` unless that is a primitive, or a list or map of like primitives: an
 * object type would silently drop an attribute that somebody adds later.
 */
export function typeText(value: Value | undefined): string {
  const parts = listOf(value) ?? membersOf(value)?.values();
  if (parts === undefined) return value?.kind === "known" ? value.type.kind : "string";
  const [element = "string", ...others] = new Set(Array.from(parts, typeText));
  if (others.length > 0 || !["string", "number", "bool"].includes(element)) return "any";
  return `${listOf(value) ? "list" : "map"}(${element})`;
}

/** Append the variable's block to the file that has the module's other variables, or else to `fallback`. */
export function editsDeclaringVariable(
  variable: NewVariable,
  module: Module,
  fallback: string,
  code: OwnCode,
): readonly Edit[] {
  const filename = variablesFile(module, code) ?? fallback;
  const ownership = code.ownership(filename);
  const source = code.source(filename);
  if (!("file" in ownership) || source === undefined) return [];
  const lines = [
    "",
    `variable "${variable.name}" {`,
    `  description = "${quoteText(variable.description)}"`,
    `  type        = ${variable.type}`,
    `  default     = ${inlineLiteral(variable.default, "hcl")}`,
    "}\n",
  ];
  // A missing line end is an edit of its own, so that several new variables add it only once.
  const texts = [...(source.at(-1) === 0x0a ? [] : ["\n"]), lines.join("\n")];
  return texts.map((text) => {
    const location = { kind: "code", start: source.length, end: source.length, code: text } as const;
    return { file: ownership.file, line: 1, syntax: "hcl", location, patch: patchSettingValue(variable.default) };
  });
}

/**
 * The file for a new variable: `variables.tf`, or the one with most variables. A symbolic link is skipped, because
 * other modules share its target.
 */
function variablesFile({ variables }: Module, code: OwnCode): string | undefined {
  const byFile = Map.groupBy(variables.values(), ({ range }) => range.filename);
  const isOwn = (filename: string): boolean => {
    const ownership = code.ownership(filename);
    return "file" in ownership && syntaxOfFile(filename) === "hcl" && !code.isLink(filename);
  };
  const files = [...byFile.keys()].filter(isOwn);
  const count = (filename: string): number => byFile.get(filename)?.length ?? 0;
  return files.find((each) => path.basename(each) === "variables.tf") ?? files.sort((a, b) => count(b) - count(a))[0];
}
