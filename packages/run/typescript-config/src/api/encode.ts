import { codeKindMark } from "@landform/typescript-loader";
import { assume, factsOf } from "./facts.js";
import { withCheckedAccess } from "./outer-code.js";
import { hasPlaceholder, templateParts } from "./placeholder.js";
import { bareTemplate, expressionOf, quotedTemplate, reference } from "./reference.js";
import type { Json } from "./shared.js";

export type JsonObject = { readonly [name: string]: Json };

/** On the result of `dynamic`: the bodies of its `dynamic` blocks. */
export const dynamicKey = Symbol.for("landform.dynamic");

/** A value in JSON syntax, where strings are templates. */
export function encodeValue(value: unknown): Json {
  const code = value instanceof Set || typeof value === "bigint" ? encodeExpression(value) : expressionOf(value);
  if (code !== undefined) return `\${${code}}`;
  if (typeof value === "string") return bareTemplate(withoutCode(value));
  if (Array.isArray(value)) return Array.from(value, encodeValue);
  if (isScalar(value)) return value ?? null;
  for (const [name, member] of entriesOf(value)) if (isOptional(member)) assumeSet(name, member);
  return encodeBody(value);
}

/** Only the provider's schema says whether an object is a nested block, where null omits an argument, or a map, where it stays. */
function assumeSet(name: string, member: unknown): void {
  assume(
    `${encodeExpression(member)} != null`,
    `${hasPlaceholder(name) ? "A member" : `The member ${JSON.stringify(name)}`} is undefined, which the program could not know.`,
    'To omit it from a map, write fn.merge({ ... }) around the object. In a nested block, write "?? null".',
  );
}

/** An object in JSON syntax. A member that has dynamic blocks moves below `dynamic`. */
export function encodeBody(body: unknown): JsonObject {
  const members: [string, Json][] = [];
  const dynamics: [string, Json][] = [];
  for (const [name, value] of entriesOf(body)) {
    const items: readonly unknown[] = Array.isArray(value) ? value : [value];
    if (items.some(dynamicBodies)) dynamics.push([name, items.flatMap((item) => dynamicBodies(item) ?? once(item))]);
    else members.push([bareTemplate(name), encodeValue(value)]);
  }
  if (dynamics.length > 0) members.push(["dynamic", Object.fromEntries(dynamics)]);
  return Object.fromEntries(members);
}

/** A `dynamic` block that generates `content` once. */
export function once(content: unknown): JsonObject {
  return { for_each: [0], content: encodeBody(content) };
}

function dynamicBodies(value: unknown): readonly Json[] | undefined {
  return typeof value === "object" && value !== null ? Reflect.get(value, dynamicKey) : undefined;
}

/** A value as an expression of native syntax. */
export function encodeExpression(value: unknown): string {
  const code = expressionOf(value);
  if (code !== undefined) return code;
  if (typeof value === "string") return quotedTemplate(withoutCode(value));
  if (typeof value === "bigint" || isScalar(value)) return String(value ?? null);
  if (value instanceof Set) return `toset(${encodeExpression([...value])})`;
  if (Array.isArray(value)) return `[${Array.from(value, encodeExpression).join(", ")}]`;
  const entries = entriesOf(value);
  const items = entries.map(([name, item]) => `${quotedTemplate(name)} = ${encodeExpression(item)}`);
  const optional = entries.filter(([, item]) => isOptional(item)).map(([name]) => quotedTemplate(name));
  if (optional.length === 0) return `{ ${items.join(", ")} }`;
  const isKept = `contains([${optional.join(", ")}], name) ? member != null : true`;
  return `{ for name, member in { ${items.join(", ")} } : name => member if ${isKept} }`;
}

/** `value` without the members that turn out `undefined`. Only for a place where an object cannot be a nested block. */
export function withoutUndefined(value: unknown): unknown {
  return hasOptionalMember(value) ? reference(encodeExpression(value)) : value;
}

function isOptional(value: unknown): boolean {
  return factsOf(expressionOf(value) ?? "").isOptional === true;
}

function hasOptionalMember(value: unknown): boolean {
  if (expressionOf(value) !== undefined) return false;
  if (Array.isArray(value)) return value.some(hasOptionalMember);
  const members = value instanceof Map || isPlain(value) ? entriesOf(value) : [];
  return members.some(([, member]) => isOptional(member) || hasOptionalMember(member));
}

/** A value where JSON syntax has no templates, such as a variable's default. `what` names that place. */
export function encodeConstant(value: unknown, what: string): Json {
  if (expressionOf(value) !== undefined || (typeof value === "string" && hasPlaceholder(value)))
    throw new Error(`${what} must be a constant, but contains a reference.`);
  if (typeof value === "string" || typeof value === "bigint") return String(value);
  if (Array.isArray(value) || value instanceof Set) return Array.from(value, (item) => encodeConstant(item, what));
  if (isScalar(value)) return value ?? null;
  return Object.fromEntries(entriesOf(value).map(([name, item]) => [name, encodeConstant(item, what)]));
}

/** A reference or an address, where the language does not evaluate it, as in `depends_on`. */
export function encodeAddress(value: unknown): string {
  if (typeof value !== "string") return expressionOf(value) ?? invalid(value, "a reference or an address");
  return templateParts(value)
    .map((part) => (part.kind === "literal" ? part.text : part.code))
    .join("");
}

/** The members of a plain object or a `Map`, without those that are `undefined`. */
export function entriesOf(value: unknown): readonly (readonly [string, unknown])[] {
  const entries =
    value instanceof Map ? [...value] : isPlain(value) ? Object.entries(withCheckedAccess(value)) : invalid(value);
  const kept = entries.flatMap(([name, item]) => (item === undefined ? [] : [[String(name), item] as const]));
  if (kept.length < entries.length) assumeDistinctKeys(entries.map(([name]) => String(name)));
  return kept;
}

/** The engine reports equal keys, but it never sees a member that is `undefined`, which may have replaced another. */
function assumeDistinctKeys(names: readonly string[]): void {
  if (names.length < 2 || !names.some((name) => hasPlaceholder(name))) return;
  const problem = "Two keys of an object are equal, but the program took them for different.";
  assume(`length(distinct(${encodeExpression(names)})) == ${names.length}`, problem);
}

export const functionTextProblem =
  "The source text of a function cannot be deployed. Put it in a file, and use bundle or asset.";

/** The text of a program's function is that of its compiled form, which runs only here. */
function withoutCode(text: string): string {
  if (!text.includes(codeKindMark("checked"))) return text;
  throw new Error(functionTextProblem);
}

function isPlain(value: unknown): value is object {
  if (typeof value !== "object" || value === null || dynamicKey in value) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

function isScalar(value: unknown): value is number | boolean | null | undefined {
  return value === null || value === undefined || typeof value === "boolean" || Number.isFinite(value);
}

function invalid(value: unknown, expected = "a string, number, boolean, array, plain object or reference"): never {
  throw new Error(`Expected ${expected}, but found ${describe(value)}.`);
}

function describe(value: unknown): string {
  if (value instanceof Promise) return "a promise. Await it first";
  if (expressionOf(value) !== undefined) return "a reference in place of a block's arguments";
  if (dynamicBodies(value) !== undefined) return "dynamic blocks outside of a block";
  if (typeof value === "object" && value !== null)
    return `an instance of ${value.constructor?.name}. Convert it first, as with toString, toISOString or a spread`;
  return typeof value === "number" || value === undefined || value === null ? String(value) : `a ${typeof value}`;
}
