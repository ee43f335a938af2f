import type { Type } from "@landform/cty";
import type { SourceRange } from "@landform/diagnostics";
import type { Expression, Traversal } from "@landform/hcl";
import { elementType, membersOf } from "./written-members.js";

/** A key of a written object that its type does not have. Converting the value drops it without a message. */
export interface DroppedAttribute {
  readonly name: string;
  readonly nameRange: SourceRange;
  /** The optional attributes that the object leaves out. One of them may be meant. */
  readonly unset: readonly string[];
}

/**
 * Compare the objects that are written out in `expression` with `constraint`, at every depth. `follow` gives the attributes
 * that are dropped from the value of a reference.
 */
export function droppedAttributes(
  expression: Expression,
  constraint: Type,
  follow: (reference: Traversal, constraint: Type) => readonly DroppedAttribute[] = () => [],
): readonly DroppedAttribute[] {
  if (expression.kind === "traversal") return follow(expression.traversal, constraint);
  const sources = sourcesOf(expression);
  if (sources !== undefined) return sources.flatMap((source) => droppedAttributes(source, constraint, follow));
  if (expression.kind === "for") {
    const isCollected = "element" in constraint && !expression.grouping;
    return isCollected ? droppedAttributes(expression.value, constraint.element, follow) : [];
  }
  const members = membersOf(expression);
  if (constraint.kind === "object") {
    const { attributes, optional } = constraint;
    const unset = [...optional].filter((name) => !members.some((member) => member.name === name));
    return members.flatMap(({ name, nameRange, value }) => {
      if (name === undefined) return [];
      const type = attributes.get(name);
      return type === undefined ? [{ name, nameRange, unset }] : droppedAttributes(value, type, follow);
    });
  }
  return members.flatMap(({ value }, index) => {
    const type = elementType(constraint, index);
    return type === undefined ? [] : droppedAttributes(value, type, follow);
  });
}

/** These functions return the members of their arguments unchanged. */
const passingFunctions = new Set(["merge", "concat", "tolist", "toset", "tomap", "sensitive"]);

/** The parts of `expression` whose members become its own. Undefined if it is not made of such parts. */
function sourcesOf(expression: Expression): readonly Expression[] | undefined {
  if (expression.kind === "parentheses") return [expression.inner];
  if (expression.kind === "conditional") return [expression.whenTrue, expression.whenFalse];
  const isPassing = expression.kind === "call" && passingFunctions.has(expression.name) && !expression.expandLast;
  return isPassing ? expression.args : undefined;
}
