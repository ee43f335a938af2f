// Converts JSON syntax to the equivalent HCL objects, tuples and literals, keeping source ranges.

import { stringValue } from "@landform/cty";
import { DiagnosticList, type SourceRange } from "@landform/diagnostics";
import { type Expression, evaluate, type JsonNode, type ObjectItem, parseTemplate } from "@landform/hcl";

/**
 * Convert a JSON node to an HCL expression. With `hasTemplates`, strings are parsed as templates, whose parts get no
 * usable ranges because JSON escapes shift their positions.
 */
export function jsonToExpression(node: JsonNode, hasTemplates: boolean): Expression {
  const { range } = node;
  if (node.kind === "array")
    return {
      kind: "tuple",
      range,
      openRange: range,
      elements: node.elements.map((each) => jsonToExpression(each, hasTemplates)),
    };
  if (node.kind === "object") {
    const items = node.members.map(({ name, nameRange, value }) =>
      objectItem(name, nameRange, jsonToExpression(value, hasTemplates)),
    );
    return { kind: "object", range, openRange: range, items };
  }
  if (node.kind === "string" && hasTemplates && /[$%]\{/.test(node.value))
    return { ...parseTemplate(node.value, "").value, range };
  return {
    kind: "literal",
    range,
    value: evaluate({ kind: "json", json: node, range }, undefined, new DiagnosticList()),
  };
}

export function objectItem(name: string, range: SourceRange, value: Expression): ObjectItem {
  return { key: { literalName: name, range, expression: { kind: "literal", range, value: stringValue(name) } }, value };
}
