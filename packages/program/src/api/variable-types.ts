import { encodeExpression } from "./encode.js";
import { checkName } from "./meta-arguments.js";
import { checkArity, type Kind } from "./shared.js";
import type { Written } from "./value-types.js";

/** A type constraint whose values are `T`. */
export interface VariableType<T> {
  /** In HCL: `list(string)`. */
  readonly code: string;
  /** Only for the compiler. */
  readonly value?: T;
}

interface OptionalType<T> extends VariableType<T> {
  readonly isOptional: true;
}

type Shape = Readonly<Record<string, VariableType<unknown>>>;
type TypeOf<V> = V extends VariableType<infer T> ? T : never;
type OptionalNames<S> = { [Name in keyof S]: S[Name] extends { isOptional: true } ? Name : never }[keyof S];
type ObjectOf<S> = { readonly [Name in Exclude<keyof S, OptionalNames<S>>]: TypeOf<S[Name]> } & {
  readonly [Name in OptionalNames<S>]?: TypeOf<S[Name]>;
};

/** The types of variables: `t.map(t.object({ size: t.number, tier: t.optional(t.string, "basic") }))`. */
export const t = {
  string: typeNamed<string>("string"),
  number: typeNamed<number>("number"),
  bool: typeNamed<boolean>("bool"),
  any: typeNamed<unknown>("any"),
  list: <T>(element: VariableType<T>, ...extra: never[]) => collection<readonly T[]>("list", element, extra),
  set: <T>(element: VariableType<T>, ...extra: never[]) => collection<readonly T[]>("set", element, extra),
  map: <T>(element: VariableType<T>, ...extra: never[]) =>
    collection<Readonly<Record<string, T>>>("map", element, extra),
  object<S extends Shape>(attributes: S, ...extra: never[]): VariableType<ObjectOf<S>> {
    checkArity("t.object", extra, defaultAdvice);
    const items = Object.entries(attributes).map(([name, type]) => `${checkName(name)} = ${typeCode(type)}`);
    return typeNamed(`object({ ${items.join(", ")} })`);
  },
  /** An attribute of an object that may be left out. */
  optional<T>(type: VariableType<T>, fallback?: NoInfer<Written<T>> | null, ...extra: never[]): OptionalType<T> {
    checkArity("t.optional", extra);
    const rest = fallback === undefined ? "" : `, ${encodeExpression(fallback)}`;
    return { code: `optional(${typeCode(type)}${rest})`, isOptional: true };
  },
};

const defaultAdvice =
  'A default goes into the variable\'s "default", or for an attribute into t.optional(type, default).';

function collection<T>(kind: string, element: unknown, extra: readonly unknown[]): VariableType<T> {
  checkArity(`t.${kind}`, extra, defaultAdvice);
  return typeNamed(`${kind}(${typeCode(element)})`);
}

export function typeCode(type: unknown): string {
  if (typeof type === "string") return type;
  if (typeof type === "object" && type !== null && "code" in type) return String(type.code);
  throw new Error("Expected a type, such as t.string or t.list(t.number).");
}

const kinds: Readonly<Record<string, Kind>> = {
  string: "string",
  number: "number",
  bool: "boolean",
  list: "array",
  set: "array",
  tuple: "array",
  map: "object",
  object: "object",
};

/** What the values of a type are in JavaScript. `undefined` if they can be anything. */
export function kindOf(type: unknown): Kind | undefined {
  return type === undefined ? undefined : kinds[/^\w*/.exec(typeCode(type))?.[0] ?? ""];
}

function typeNamed<T>(code: string): VariableType<T> {
  return { code };
}
