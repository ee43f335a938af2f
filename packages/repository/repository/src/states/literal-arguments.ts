import { contentOf, isConstant, keyName } from "@landform/analysis";
import { dynamicUnknown, objectValue, stringValue, type Value } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { type Body, type Expression, evaluate, formatValue } from "@landform/hcl";

/** The arguments and nested blocks of a body, by name. Whatever has a reference or a function call in it is unknown. */
export function literalArguments(body: Body): Map<string, Value> {
  const { attributes, blocks } = contentOf(body);
  const values = new Map<string, Value>();
  for (const { name, expression } of attributes) values.set(name, literalValue(expression));
  for (const block of blocks) values.set(block.type, objectValue(literalArguments(block.body)));
  return values;
}

function literalValue(expression: Expression): Value {
  if (expression.kind === "object") {
    const members = new Map<string, Value>();
    for (const { key, value } of expression.items) {
      const name = keyName(key);
      if (name === undefined) return dynamicUnknown;
      members.set(name, literalValue(value));
    }
    return objectValue(members);
  }
  if (!isConstant(expression)) return dynamicUnknown;
  const value = evaluate(expression, {}, new DiagnosticList());
  // Numbers and bools are converted to strings, as a backend's schema does for the arguments that name a state.
  const isConvertible = value.kind === "known" && (value.type.kind === "number" || value.type.kind === "bool");
  return isConvertible ? stringValue(formatValue(value)) : value;
}
