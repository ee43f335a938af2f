import {
  argumentError,
  asString,
  type CtyFunction,
  checkSize,
  dynamic,
  dynamicUnknown,
  type FunctionError,
  functionError,
  isKnown,
  listOf,
  listValue,
  nullValue,
  objectOf,
  objectOfType,
  string,
  stringValue,
  type Type,
  tupleOf,
  tupleValue,
  type Value,
} from "@landform/cty";
import { limits } from "@landform/diagnostics";
import { languageHas } from "@landform/dialect";
import type { Dialect } from "@landform/hcl";
import { argument, defineFunction, isError } from "./define.js";
import { allMatches, compilePattern, firstMatch, type Pattern, type PatternMatch, replaceMatches } from "./pattern.js";
import { checkReplacement } from "./result-size.js";
import { createTextCache } from "./text-cache.js";
import { withShortClassNames } from "./unicode-class-names.js";

const parameters = [
  { name: "pattern", type: string, description: "A regular expression in RE2 syntax." },
  { name: "string", type: string, description: "The string to search." },
];

/**
 * What a match of `pattern` becomes: a string where it has no groups, a tuple of its groups, or an object of its named
 * groups.
 */
function resultType(pattern: string): Type | FunctionError {
  const compiled = compilePattern(pattern);
  if ("kind" in compiled) {
    return argumentError(0, `invalid regexp pattern: ${compiled.problem} in ${compiled.part}`);
  }
  const { groupNames } = compiled;
  if (groupNames.length === 0) return string;
  if (groupNames.every((name) => name === "")) return tupleOf(groupNames.map(() => string));
  if (groupNames.includes("")) {
    return argumentError(0, "the pattern has named and unnamed groups; name them all, or write (?:...) for the others");
  }
  return objectOf(new Map(groupNames.map((name) => [name, string])));
}

/** Nested loops match the same IDs again and again. */
const firstMatches = createTextCache<Value | FunctionError>(200_000);

export const regex: CtyFunction = defineFunction({
  description: "Finds the first match of a regular expression in a string; an error where there is none.",
  parameters,
  returns: (args) => (isKnown(argument(args, 0)) ? resultType(asString(argument(args, 0))) : dynamic),
  call(args, type) {
    const pattern = compiledArgument(args);
    if (pattern === undefined) return dynamicUnknown;
    const text = asString(argument(args, 1));
    return firstMatches(text, asString(argument(args, 0)), () => {
      const match = firstMatch(pattern, text);
      if (match === undefined)
        return functionError("the pattern does not match; use regexall or try if that is expected");
      return matchValue(pattern, text, match, type);
    });
  },
});

export const regexall: CtyFunction = defineFunction({
  description: "Lists all matches of a regular expression in a string.",
  parameters,
  returns(args) {
    if (!isKnown(argument(args, 0))) return listOf(dynamic);
    const type = resultType(asString(argument(args, 0)));
    return isError(type) ? type : listOf(type);
  },
  call(args, type) {
    const pattern = compiledArgument(args);
    if (pattern === undefined || type.kind !== "list") return dynamicUnknown;
    const text = asString(argument(args, 1));
    // Groups of one name are one attribute.
    const groups = type.element.kind === "object" ? type.element.attributes.size : pattern.groupNames.length;
    checkMatches(pattern, text, groups);
    const matches = Array.from(allMatches(pattern, text), (match) => matchValue(pattern, text, match, type.element));
    return listValue(type.element, matches);
  },
});

export const replace: CtyFunction = defineFunction({
  description:
    "Replaces each occurrence of a substring; of a pattern, where the substring is a regular expression between slashes.",
  parameters: [
    { name: "str", type: string, description: "The string to search." },
    { name: "substr", type: string, description: "The substring to replace, or a regular expression between slashes." },
    { name: "replace", type: string, description: "What to put in its place; may refer to groups of the expression." },
  ],
  returns: string,
  call(args) {
    const text = asString(argument(args, 0));
    const wanted = asString(argument(args, 1));
    const replacement = asString(argument(args, 2));
    if (!isBetweenSlashes(wanted)) {
      return stringValue(replaceSubstring(text, wanted, replacement));
    }
    const pattern = compilePattern(wanted.slice(1, -1));
    if ("kind" in pattern) return functionError(`error parsing regexp: ${pattern.problem}: \`${pattern.part}\``);
    return stringValue(replaceMatches(pattern, text, replacement));
  },
});

/** `fn` as `dialect` has it: newer releases accept more names of Unicode classes in the argument at `index`. */
export function inDialect(fn: CtyFunction, index: number, dialect: Dialect): CtyFunction {
  if (!languageHas(dialect, "longUnicodeClassNames")) return fn;
  const rewritten = (args: readonly Value[]): readonly Value[] => {
    const given = argument(args, index);
    const source = isKnown(given) ? asString(given) : "";
    if (!/\\[pP]\{/.test(source) || (fn === replace && !isBetweenSlashes(source))) return args;
    return args.map((each, at) => (at === index ? stringValue(withShortClassNames(source)) : each));
  };
  return {
    ...fn,
    returnType: (args) => fn.returnType(rewritten(args)),
    call: (args, type) => fn.call(rewritten(args), type),
  };
}

function isBetweenSlashes(text: string): boolean {
  return text.length >= 2 && text.startsWith("/") && text.endsWith("/");
}

/** The empty substring occurs before every character and at the end. */
function replaceSubstring(text: string, wanted: string, replacement: string): string {
  checkReplacement(text, wanted, replacement.length);
  return (wanted === "" ? ["", ...text, ""] : text.split(wanted)).join(replacement);
}

/** Check the size of a list of all matches, each with the values of its `groups`. */
function checkMatches(pattern: Pattern, text: string, groups: number): void {
  if ((text.length + 1) * (1 + groups) <= limits.valueElements) return;
  let matches = 0;
  for (const _ of allMatches(pattern, text)) checkSize(++matches * (1 + groups));
}

function compiledArgument(args: readonly Value[]): Pattern | undefined {
  const compiled = compilePattern(asString(argument(args, 0)));
  return "kind" in compiled ? undefined : compiled;
}

/** A group that took no part in the match is null. */
function matchValue({ groupNames }: Pattern, text: string, { starts, ends }: PatternMatch, type: Type): Value {
  const group = (index: number): Value => {
    const start = starts[index] ?? -1;
    return start < 0 ? nullValue(string) : stringValue(text.slice(start, ends[index]));
  };
  if (type.kind === "tuple") return tupleValue(type.elements.map((_, index) => group(index + 1)));
  if (type.kind !== "object") return group(0);
  const values = new Map<string, Value>();
  for (const name of type.attributes.keys()) values.set(name, group(groupNames.lastIndexOf(name) + 1));
  return objectOfType(type, values);
}
