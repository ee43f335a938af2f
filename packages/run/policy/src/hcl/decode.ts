// What the readers of policy files and of test files share.

import { parseConstraints } from "@landform/addrs";
import { asString, convert, isConversionError, string, type Type, type Value } from "@landform/cty";
import {
  type Diagnostic,
  DiagnosticList,
  type DiagnosticSink,
  formatRange,
  type SourceRange,
} from "@landform/diagnostics";
import { type Attribute, type Block, type BodySchema, contentOf, conversionMessage, evaluate } from "@landform/hcl";

export function problem(summary: string, detail: string, subject: SourceRange): Diagnostic {
  return { severity: "error", summary, detail, subject };
}

/** `blocks` has the names of the labels for each type. */
export function schemaOf(
  optional: readonly string[],
  blocks: Readonly<Record<string, readonly string[]>> = {},
  required: readonly string[] = [],
): BodySchema {
  return {
    attributes: [...required.map((name) => ({ name, required: true })), ...optional.map((name) => ({ name }))],
    blocks: Object.entries(blocks).map(([type, labels]) => ({ type, labels })),
  };
}

/** The value of an argument that refers to nothing. `undefined` if it is absent, null or wrong. */
export function constantOf(attribute: Attribute | undefined, type: Type, diags: DiagnosticSink): Value | undefined {
  if (attribute === undefined) return undefined;
  const own = new DiagnosticList();
  const value = convert(evaluate(attribute.expression, undefined, own), type);
  own.addTo(diags);
  if (own.hasErrors) return undefined;
  if (!isConversionError(value)) return value.kind === "known" ? value : undefined;
  const detail = `The value of "${attribute.name}" does not fit: ${conversionMessage(value)}.`;
  diags.add(problem("Invalid value", detail, attribute.expression.range));
  return undefined;
}

/** Add `item`, unless `name` is taken. */
export function declare<T extends { readonly range: SourceRange }>(
  declared: Map<string, T>,
  what: string,
  name: string,
  item: T,
  diags: DiagnosticSink,
): void {
  const first = declared.get(name);
  if (first === undefined) {
    declared.set(name, item);
    return;
  }
  const detail = `The ${what} "${name}" is already declared at ${formatRange(first.range)}. Rename or remove one of them.`;
  diags.add(problem(`Duplicate ${what}`, detail, item.range));
}

export function checkConstraint(text: string, range: SourceRange, diags: DiagnosticSink): void {
  if (parseConstraints(text) !== undefined) return;
  diags.add(problem("Invalid version constraint", 'Write a constraint such as ">= 1.2.0, < 2.0.0".', range));
}

/** The blocks `plugins` and `terraform_config`. The latter names releases of another program, so only its form counts. */
export function checkSettings(block: Block, diags: DiagnosticSink): void {
  if (block.type === "plugins") {
    const detail =
      'Landform does not run policy plugins. Use the "core::" functions, or write this policy in TypeScript.';
    diags.add(problem("Policy plugins are not supported", detail, block.headerRange));
    return;
  }
  const attribute = contentOf(block.body, schemaOf(["required_version"]), diags).attributes.get("required_version");
  const version = constantOf(attribute, string, diags);
  if (attribute !== undefined && version !== undefined) checkConstraint(asString(version), attribute.range, diags);
}
