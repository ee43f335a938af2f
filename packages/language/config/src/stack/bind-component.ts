import { asString, dynamicNull, dynamicUnknown, objectValue } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { type Attribute, type Expression, evaluate } from "@landform/hcl";
import type { VariableBlock } from "../decode/decode-variable.js";
import type { BoundComponent, ModuleDraft } from "../merge/module-draft.js";
import type { ModuleCall } from "../module.js";

/**
 * Fit a component's call and its module together. The call gets an argument for each variable that the module declares,
 * and no others. `inputs` lacks the components that have only `removed` blocks.
 */
export function bindComponent(
  call: ModuleCall,
  module: ModuleDraft,
  inputs: ReadonlyMap<string, Expression | undefined>,
): BoundComponent {
  const { range } = call;
  const given = inputs.get(call.name);
  const written = given === undefined ? new Map<string, Attribute>() : writtenInputs(given);
  const attributes = new Map<string, Attribute>();
  for (const variable of module.variables.values()) {
    const { name } = variable;
    const computed = written === undefined && given !== undefined ? computedInput(given, variable) : undefined;
    const isNeverGiven = !inputs.has(call.name) && variable.default === undefined;
    const expression: Expression | undefined = isNeverGiven
      ? { kind: "literal", value: dynamicUnknown, range }
      : computed;
    const attribute = expression ? { name, expression, nameRange: range, range: expression.range } : written?.get(name);
    if (attribute !== undefined) attributes.set(name, attribute);
  }
  const variables = new Map([...module.variables].map(([name, variable]) => [name, withDefaultForNull(variable)]));
  return {
    call: { ...call, body: { kind: "synthetic", attributes, range, endRange: range } },
    draft: { ...module, variables, backend: undefined, cloud: undefined },
  };
}

/** In a Stack, a null input means the default. */
export function withDefaultForNull(variable: VariableBlock): VariableBlock {
  return variable.default === undefined || variable.default.kind === "null"
    ? variable
    : { ...variable, nullable: false };
}

/** Undefined unless `inputs` is written as an object with constant keys. */
function writtenInputs(inputs: Expression): ReadonlyMap<string, Attribute> | undefined {
  const written = new Map<string, Attribute>();
  if (inputs.kind === "json" && inputs.json.kind === "object") {
    for (const { name, nameRange, value: json } of inputs.json.members) {
      if (/[$%]\{/.test(name)) return undefined;
      written.set(name, { name, nameRange, expression: { kind: "json", json, range: json.range }, range: json.range });
    }
    return written;
  }
  if (inputs.kind !== "object") return undefined;
  for (const { key, value: expression } of inputs.items) {
    const name = key.literalName ?? constantText(key.expression);
    if (name === undefined) return undefined;
    written.set(name, { name, nameRange: key.range, expression, range: expression.range });
  }
  return written;
}

function constantText(expression: Expression): string | undefined {
  const value = evaluate(expression, undefined, new DiagnosticList());
  return value.kind === "known" && value.type.kind === "string" ? asString(value) : undefined;
}

/**
 * `INPUTS.NAME`, or `merge({ NAME = null }, INPUTS).NAME` if there is a default. `lookup` would be unknown as soon as
 * another input is, and `try` would hide errors.
 */
function computedInput(inputs: Expression, variable: VariableBlock): Expression {
  const { range } = inputs;
  const { name } = variable;
  const absent: Expression = { kind: "literal", value: objectValue(new Map([[name, dynamicNull]])), range };
  const ranges = { range, nameRange: range, openParenRange: range, closeParenRange: range };
  const merged: Expression = { kind: "call", name: "merge", args: [absent, inputs], expandLast: false, ...ranges };
  const source = variable.default === undefined ? inputs : merged;
  return { kind: "relativeTraversal", source, steps: [{ kind: "attribute", name, range }], range };
}
