// A provider gives every nested block all its attributes, with null for those that are not set, and policies rely on that.
// Tests run without providers. But an attribute that one mock sets in a block is in that block's schema, so the others get it too.

import { asList, asMap, dynamicNull, nullValue, objectValue, tupleValue, type Value } from "@landform/cty";
import { hasAttributes } from "./get-resources.js";
import type { Subject } from "./subjects.js";

/** The attributes that were seen at one place of a resource type. */
class Shape {
  readonly attributes = new Map<string, Shape>();
  /** The first value there, for the type of a null. */
  example: Value | undefined;

  at(name: string): Shape {
    return this.attributes.getOrInsertComputed(name, () => new Shape());
  }
}

/** Returns a function that completes any of `subjects`. */
export function mockCompleter(subjects: readonly Subject[]): (subject: Subject) => Subject {
  const types = new Shape();
  for (const subject of subjects) {
    if (subject.kind !== "resource") continue;
    for (const value of [subject.attrs, subject.priorAttrs])
      if (value !== undefined) learn(value, types.at(subject.type));
  }
  return (subject) => {
    if (subject.kind !== "resource") return subject;
    const { type, attrs, priorAttrs } = subject;
    const shape = types.at(type);
    return {
      ...subject,
      attrs: attrs && completed(attrs, shape, false),
      priorAttrs: priorAttrs && completed(priorAttrs, shape, false),
    };
  };
}

function learn(value: Value, shape: Shape): void {
  if (value.kind === "known") shape.example ??= value;
  if (isTuple(value)) for (const element of asList(value)) learn(element, shape);
  if (hasAttributes(value)) for (const [name, inner] of asMap(value)) learn(inner, shape.at(name));
}

/** Only an object in a list counts as a block. Any other may be a map, such as `tags`. */
function completed(value: Value, shape: Shape, isBlock: boolean): Value {
  if (value.marks.size > 0) return value;
  if (isTuple(value)) return tupleValue(asList(value).map((element) => completed(element, shape, true)));
  if (!hasAttributes(value)) return value;
  const attributes = new Map<string, Value>();
  for (const [name, inner] of asMap(value)) attributes.set(name, completed(inner, shape.at(name), false));
  if (isBlock) for (const [name, inner] of shape.attributes) attributes.getOrInsertComputed(name, () => nullOf(inner));
  return objectValue(attributes);
}

function nullOf(shape: Shape): Value {
  return shape.example === undefined ? dynamicNull : nullValue(completed(shape.example, shape, false).type);
}

function isTuple({ kind, type }: Value): boolean {
  return kind === "known" && type.kind === "tuple";
}
