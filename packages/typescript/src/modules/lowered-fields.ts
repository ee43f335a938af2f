// Where the class fields in the output of `tsc` differ from JavaScript's, beyond being assigned.
import type * as t from "@babel/types";

export interface FieldStyle {
  /** Without `useDefineForClassFields`. */
  readonly isAssigned: boolean;
  /** The `target` has no syntax for fields. */
  readonly isLowered: boolean;
}

export type Field = t.ClassProperty | t.ClassPrivateProperty;

export function isField(node: t.Node): node is Field {
  return node.type === "ClassProperty" || node.type === "ClassPrivateProperty";
}

/** Whether the values of fields can use the constructor's parameter properties, because the target has no fields. */
export function usesProperties({ body }: t.ClassBody, { isLowered }: FieldStyle): boolean {
  const hasProperties = (member: t.Node): boolean =>
    member.type === "ClassMethod" && member.params.some(({ type }) => type === "TSParameterProperty");
  return isLowered && body.some(hasProperties);
}

/** Whether `tsc` leaves out a field that `useDefineForClassFields` would define. The class then inherits that member. */
export function isOmitted(field: Field, { isAssigned, isLowered }: FieldStyle): boolean {
  return isLowered && !isAssigned && field.type === "ClassProperty" && field.static && !field.value;
}

/** The name that the field's anonymous function or class gets in place of the field's, if any. */
export function loweredName(field: Field, { isAssigned, isLowered }: FieldStyle): string | undefined {
  if (!field.value || !isAnonymous(field.value)) return undefined;
  const isPrivate = field.type === "ClassPrivateProperty";
  // `tsc` writes these as `{ value: … }`.
  if (isPrivate ? field.static : !isAssigned) return isLowered ? "value" : undefined;
  return isLowered || isAssigned ? "" : undefined;
}

function isAnonymous(node: t.Node): boolean {
  if (node.type.startsWith("TS") && "expression" in node) return isAnonymous(Object(node.expression));
  if (node.type === "FunctionExpression" || node.type === "ClassExpression") return !node.id;
  return node.type === "ArrowFunctionExpression";
}
