import { encodeExpression } from "./encode.js";
import { checkName } from "./meta-arguments.js";
import type { Kind } from "./shared.js";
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
  list: <T>(element: VariableType<T>) => typeNamed<readonly T[]>(`list(${typeCode(element)})`),
  set: <T>(element: VariableType<T>) => typeNamed<readonly T[]>(`set(${typeCode(element)})`),
  map: <T>(element: VariableType<T>) => typeNamed<Readonly<Record<string, T>>>(`map(${typeCode(element)})`),
  object<S extends Shape>(attributes: S): VariableType<ObjectOf<S>> {
    const items = Object.entries(attributes).map(([name, type]) => `${checkName(name)} = ${typeCode(type)}`);
    return typeNamed(`object({ ${items.join(", ")} })`);
  },
  /** An attribute of an object that may be left out. */
  optional<T>(type: VariableType<T>, fallback?: NoInfer<Written<T>> | null): OptionalType<T> {
    const rest = fallback === undefined ? "" : `, ${encodeExpression(fallback)}`;
    return { code: `optional(${typeCode(type)}${rest})`, isOptional: true };
  },
};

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
