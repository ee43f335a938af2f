import {
  asBool,
  bool,
  convert,
  dynamicNull,
  friendlyNameForConstraint,
  isConversionError,
  string,
  stringValue,
  type Value,
  withMark,
} from "@landform/cty";
import { DiagnosticList, type DiagnosticSink } from "@landform/diagnostics";
import {
  applyTypeDefaults,
  type Block,
  contentOf,
  evaluate,
  parseExpression,
  parseTypeConstraint,
} from "@landform/hcl";
import { constantOf, problem, schemaOf } from "./decode.js";
import type { Input } from "./policy-set.js";

const prefix = "TFPOLICY_INPUT_";
const inputSchema = schemaOf(["default", "description", "nullable", "sensitive"], {}, ["type"]);

/** Values by name. A string is a text as in an environment variable. */
export type GivenInputs = ReadonlyMap<string, string | Value>;

export function inputsFromEnvironment(env: Readonly<Record<string, string | undefined>>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(env).flatMap(([name, text]) =>
      name.startsWith(prefix) && text !== undefined ? [[name.slice(prefix.length), text]] : [],
    ),
  );
}

export function readInput(block: Block, diags: DiagnosticSink): Input | undefined {
  const { attributes } = contentOf(block.body, inputSchema, diags);
  const typeExpression = attributes.get("type")?.expression;
  if (typeExpression === undefined) return undefined;
  const { type, defaults } = parseTypeConstraint(typeExpression, diags);
  const isSet = (name: string): boolean => {
    const value = constantOf(attributes.get(name), bool, diags);
    return value !== undefined && asBool(value);
  };
  constantOf(attributes.get("description"), string, diags);
  const written = attributes.get("default")?.expression;
  const input: Input = {
    name: block.labels[0] ?? "",
    range: block.headerRange,
    type,
    typeDefaults: defaults,
    defaultValue: written === undefined ? undefined : evaluate(written, undefined, diags),
    nullable: isSet("nullable"),
    sensitive: isSet("sensitive"),
  };
  if (written !== undefined && fitted(input.defaultValue, input) === undefined) {
    const detail = `The default does not fit the input's type, ${friendlyNameForConstraint(type)}.`;
    diags.add(problem("Invalid default for policy input", detail, written.range));
  }
  return input;
}

/** No message quotes the value, which may be a secret. */
export function valueOfInput(input: Input, inputs: GivenInputs, diags: DiagnosticSink): Value {
  const { name, range, type } = input;
  const given = inputs.get(name) ?? input.defaultValue ?? dynamicNull;
  const value = fitted(typeof given === "string" ? parsed(given, input) : given, input);
  if (value === undefined) {
    const detail = `The value that is given for the input "${name}" does not fit its type, ${friendlyNameForConstraint(type)}.`;
    diags.add(problem("Invalid value for policy input", detail, range));
    return dynamicNull;
  }
  if (value.kind === "null" && !input.nullable) {
    const detail = `The input "${name}" has no value. Set ${prefix}${name}, give it a default, or set nullable = true.`;
    diags.add(problem("No value for policy input", detail, range));
  }
  return input.sensitive ? withMark(value, "sensitive") : value;
}

function parsed(text: string, { name, type }: Input): Value | undefined {
  if (type.kind === "string" || type.kind === "number" || type.kind === "bool") return stringValue(text);
  const diags = new DiagnosticList();
  const { value: expression, diagnostics } = parseExpression(text, prefix + name);
  diags.addAll(diagnostics);
  const value = evaluate(expression, undefined, diags);
  if (!diags.hasErrors) return value;
  return type.kind === "dynamic" ? stringValue(text) : undefined;
}

function fitted(value: Value | undefined, { type, typeDefaults }: Input): Value | undefined {
  if (value === undefined) return undefined;
  const converted = convert(typeDefaults === undefined ? value : applyTypeDefaults(value, typeDefaults), type);
  return isConversionError(converted) ? undefined : converted;
}
