// Filters by address, module or name that select nothing. One policy serves many configurations, so a constant is a
// mistake only if no configuration could have it, or if the plan has nearly the same.
import { quoted } from "@landform/diagnostics";
import { listOf, testsIn } from "./constant-tests.js";
import type { PolicyInput } from "./policy-input.js";
import { isMember, nameOf, type PolicySource } from "./policy-source.js";
import { misspelledName } from "./strict-members.js";

/** A sentence for each such constant in `source`. */
export function wrongAddresses(source: PolicySource, input: PolicyInput): readonly string[] {
  const tests = source.nodes.flatMap((node) => testsIn(node, source));
  const literals = new Set(source.nodes.flatMap((node) => (node.type === "StringLiteral" ? [node.value] : [])));
  return tests.flatMap(({ subject, constants, isPrefix = false }) => {
    const member = nameOf(subject);
    const list = /^(?:address|module|name)$/.test(member) ? listOf(subject, source) : undefined;
    const isDirect = isMember(subject) && subject.object.type === "Identifier";
    // The parameter of a helper may be an item too, but all sorts of things have a name.
    if (list === undefined && !(isDirect && /^(?:address|module)$/.test(member))) return [];
    const present = presentValues(member, input);
    return constants.flatMap((constant) => {
      const isModule = member === "module" && list !== undefined;
      if (isModule && (constant.type === "NullLiteral" || nameOf(constant) === "undefined"))
        return literals.has("") ? [] : [`A policy compares module with null or undefined. ${moduleForm}`];
      if (constant.type !== "StringLiteral") return [];
      const { value } = constant;
      if (value === "" || present.some((each) => (isPrefix ? each.startsWith(value) : each === value))) return [];
      const start = `A policy compares ${member} with ${quoted(value)}`;
      if (isModule && !value.startsWith("module.")) return [`${start}, which it never is. ${moduleForm}`];
      const candidates = isPrefix ? present.flatMap(prefixesOf) : present;
      const problem = nearMiss(value, candidates, literals);
      return problem === undefined ? [] : [`${start}, but ${problem}`];
    });
  });
}

const moduleForm = 'It is an address such as "module.app", and "" in the root module.';

/** A policy that also names the plan's value knows of both. */
function nearMiss(value: string, present: readonly string[], literals: ReadonlySet<string>): string | undefined {
  const find = (isNear: (each: string) => boolean): string | undefined =>
    present.some((each) => isNear(each) && literals.has(each)) ? undefined : present.find(isNear);
  const instance = find((each) => withoutKeys(each) === value);
  if (instance !== undefined)
    return `the plan has instances of that, such as ${quoted(instance)}. Include the key, or use startsWith.`;
  const meant = find((each) => each === `module.${value}` || isMisspelling(value, withoutKeys(each)));
  if (meant === undefined) return undefined;
  return `the plan has ${quoted(meant)}. If you mean an object of another configuration, match it with a regular expression.`;
}

/** Names that differ in a number or in a short word, such as `web_a` and `web_b`, are siblings. */
function isMisspelling(given: string, name: string): boolean {
  const wordsOf = (text: string): readonly string[] => text.match(/[a-z]+|\d+|\./gi) ?? [];
  const [ours, theirs] = [wordsOf(given), wordsOf(name)];
  if (ours.join("").toLowerCase() === theirs.join("").toLowerCase()) return true;
  const [index, ...others] = [...ours.keys()].filter((at) => ours[at] !== theirs[at]);
  if (index === undefined || others.length > 0 || ours.length !== theirs.length) return false;
  const [word = "", meant = ""] = [ours[index], theirs[index]];
  return /^[a-z]{5}/i.test(meant) && misspelledName(word, [meant]) !== undefined;
}

function withoutKeys(address: string): string {
  return address.replaceAll(/\[(?:\d+|"(?:[^"\\]|\\.)*")\]/g, "");
}

/** `a.b` gives `a`, `a.` and `a.b`. */
function prefixesOf(address: string): readonly string[] {
  const ends = Array.from(address.matchAll(/[.[]/g), ({ index }) => [index, index + 1]).flat();
  return [...ends.map((end) => address.slice(0, end)), address];
}

function presentValues(member: string, { ranges, whole }: PolicyInput): readonly string[] {
  if (member === "address") return [...ranges.keys()];
  const { changes, resources, dataSources, providers, modules, outputs } = whole;
  const placed = [...changes, ...resources, ...dataSources, ...providers];
  const values =
    member === "module"
      ? placed.map(({ module }) => module)
      : [...placed, ...modules, ...outputs].map(({ name }) => name);
  return [...new Set(values)];
}
