import { keyName } from "@landform/analysis";
import type { Type } from "@landform/cty";
import type { SourceRange } from "@landform/diagnostics";
import type { Expression, JsonNode } from "@landform/hcl";

/** A key of a written object that its type does not have. Converting the value drops it without a message. */
export interface DroppedAttribute {
  readonly name: string;
  readonly nameRange: SourceRange;
  /** The optional attributes that the object leaves out. One of them may be meant. */
  readonly unset: readonly string[];
}

/** Compare the objects that are written out in `expression` with `constraint`, at every depth. */
export function droppedAttributes(expression: Expression, constraint: Type): readonly DroppedAttribute[] {
  const members = membersOf(expression);
  if (constraint.kind === "object") {
    const { attributes, optional } = constraint;
    const unset = [...optional].filter((name) => !members.some((member) => member.name === name));
    return members.flatMap(({ name, nameRange, value }) => {
      if (name === undefined) return [];
      const type = attributes.get(name);
      return type === undefined ? [{ name, nameRange, unset }] : droppedAttributes(value, type);
    });
  }
  return members.flatMap(({ value }, index) => {
    const type = elementType(constraint, index);
    return type === undefined ? [] : droppedAttributes(value, type);
  });
}

function elementType(type: Type, index: number): Type | undefined {
  if (type.kind === "tuple") return type.elements[index];
  return "element" in type ? type.element : undefined;
}

/** An item of an object or an element of a tuple. Elements and computed keys have no name. */
interface Member {
  readonly name: string | undefined;
  readonly nameRange: SourceRange;
  readonly value: Expression;
}

function membersOf(expression: Expression): readonly Member[] {
  const element = (value: Expression): Member => ({ name: undefined, nameRange: value.range, value });
  if (expression.kind === "tuple") return expression.elements.map(element);
  if (expression.kind === "object")
    return expression.items.map(({ key, value }) => ({ name: keyName(key), nameRange: key.range, value }));
  const json = expression.kind === "json" ? expression.json : undefined;
  if (json?.kind === "array") return json.elements.map(asExpression).map(element);
  return json?.kind === "object"
    ? json.members.map((member) => ({ ...member, value: asExpression(member.value) }))
    : [];
}

function asExpression(json: JsonNode): Expression {
  return { kind: "json", json, range: json.range };
}
