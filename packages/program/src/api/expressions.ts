import { encodeExpression } from "./encode.js";
import { hasPlaceholder } from "./placeholder.js";
import { reference } from "./reference.js";
import { collector } from "./shared.js";
import type { AnyRef, ElementOf, Input, Ref, ValueOf } from "./value-types.js";

/** In a block with `for_each`. */
export const each: Ref<{ key: string; value: unknown }> = reference("each");
/** In a block with `count`. */
export const count: Ref<{ index: number }> = reference("count");
/** In a provisioner, connection or postcondition: the resource itself. */
export const self: AnyRef = reference("self");

/** Refer to an object by its address, whichever language declares it: `ref("aws_vpc.main").id`. */
export function ref<A extends keyof LandformReferences | (string & {})>(
  address: A,
): A extends keyof LandformReferences ? Ref<LandformReferences[A]> : AnyRef {
  if (!/^[\p{ID_Start}_][\p{ID_Continue}-]*[.[]/u.test(address) || hasPlaceholder(address))
    throw new Error('ref takes a constant address, such as "var.region" or "aws_vpc.main". Use expr for expressions.');
  return reference(address);
}

/** Any HCL expression. What is interpolated becomes a value, never code: expr`${size} * 2`. */
export function expr<T = unknown>(code: TemplateStringsArray, ...values: readonly unknown[]): Ref<T> {
  if (!Array.isArray(code?.raw)) throw new Error("expr is a template tag: write expr`1 + 2`, without parentheses.");
  const pieces = code.raw.map((piece) => piece.replace(/\\(`|\$(?=\{))/g, "$1"));
  const text = String.raw({ raw: pieces }, ...values.map(encodeExpression));
  return reference(/#|\/\/|\n/.test(text) ? `(${text}\n)` : `(${text})`);
}

/** A conditional for the engine. JavaScript's own would treat every reference as true. */
export function when<A, B>(condition: Input<boolean>, whenTrue: A, whenFalse: B): Ref<NonNullable<ValueOf<A | B>>>;
export function when(condition: unknown, whenTrue: unknown, whenFalse: unknown): unknown {
  return expr`${condition} ? ${whenTrue} : ${whenFalse}`;
}

/** A list with one result for each element of a list, set or map: a `for` expression. */
export function map<Collection extends object, Result>(
  collection: Collection,
  transform: (value: Ref<ElementOf<Collection>>, key: AnyRef) => Result,
): Ref<readonly ValueOf<Result>[]> {
  const id = collector().nextId();
  const result = encodeExpression(transform(reference(`value${id}`), reference(`key${id}`)));
  return reference(`[for key${id}, value${id} in ${encodeExpression(collection)} : ${result}]`);
}
