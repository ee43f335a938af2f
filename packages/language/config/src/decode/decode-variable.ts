import { parseReference } from "@landform/addrs";
import { conversionErrorMessage, dynamic, dynamicUnknown, isConversionError, type Value } from "@landform/cty";
import { type Diagnostic, DiagnosticList, type DiagnosticSink, type SourceRange } from "@landform/diagnostics";
import { hasFeature } from "@landform/dialect";
import {
  type Attribute,
  type Block,
  type BodySchema,
  contentOf,
  type Expression,
  evaluate,
  traversalsIn,
} from "@landform/hcl";
import type { CheckRule } from "../check-rule.js";
import { convertToConstraint } from "../evaluate/convert-to-constraint.js";
import { decodeRuleParts } from "./decode-check-rule.js";
import type { DecodeContext } from "./decode-context.js";
import { decodeVariableType, type VariableType } from "./decode-variable-type.js";
import { discardedAttributeWarnings } from "./discarded-attribute-warnings.js";
import { decodeBool, decodeString } from "./literal.js";
import { isModuleMetaName } from "./module-call-schema.js";
import { checkName } from "./names.js";
import { schemaForDialect, withFeatureNotes } from "./unsupported-features.js";

/** A `variable` block as written: what was not given has no key. */
export interface VariableBlock {
  readonly name: string;
  readonly range: SourceRange;
  readonly type?: VariableType;
  readonly default?: Value;
  readonly defaultExpression?: Expression;
  readonly description?: string;
  readonly sensitive?: boolean;
  readonly ephemeral?: boolean;
  readonly nullable?: boolean;
  readonly constant?: boolean;
  readonly deprecated?: string;
  readonly deprecatedRange?: SourceRange;
  readonly validations: readonly CheckRule[];
}

const names = ["description", "default", "type", "sensitive", "ephemeral", "nullable", "const", "deprecated"];
const schema: BodySchema = {
  attributes: names.map((name) => ({ name })),
  blocks: [{ type: "validation", labels: [] }],
};

export function decodeVariable(block: Block, context: DecodeContext, diags: DiagnosticSink): VariableBlock {
  const content = contentOf(
    block.body,
    schemaForDialect("variable", schema, context),
    withFeatureNotes("variable", context, diags),
  );
  const name = block.labels[0] ?? "";
  checkName(name, "variable name", block.labelRanges[0], diags);
  checkNotReserved(block, context, diags);
  const typeAttribute = content.attributes.get("type");
  const description = decodeString(content.attributes.get("description"), context, diags);
  const type = typeAttribute && decodeVariableType(typeAttribute.expression, context, diags);
  const sensitive = decodeBool(content.attributes.get("sensitive"), context, diags);
  const deprecation = content.attributes.get("deprecated");
  const deprecated = decodeDeprecated(deprecation, block, context, diags);
  const ephemeral = decodeBool(content.attributes.get("ephemeral"), context, diags);
  const nullableAttribute = content.attributes.get("nullable");
  const nullable = decodeBool(nullableAttribute, context, diags);
  const constant = decodeBool(content.attributes.get("const"), context, diags);
  if (constant === true && !hasFeature(context.dialect, "constMayBeConfidential")) {
    if (sensitive === true) diags.add(constConflict("sensitive", block));
    if (ephemeral === true) diags.add(constConflict("ephemeral", block));
  }
  const defaultAttribute = content.attributes.get("default");
  const defaultValue =
    defaultAttribute &&
    decodeDefault(defaultAttribute, type, nullable ?? nullableAttribute === undefined, context, diags);
  const validations = content.blocks.map((validation) => decodeValidation(validation, name, context, diags));
  return {
    name,
    range: block.headerRange,
    ...(type && { type }),
    ...(defaultAttribute && defaultValue && { default: defaultValue, defaultExpression: defaultAttribute.expression }),
    ...(description !== undefined && { description }),
    ...(sensitive !== undefined && { sensitive }),
    ...(ephemeral !== undefined && { ephemeral }),
    ...(nullable !== undefined && { nullable }),
    ...(constant !== undefined && { constant }),
    ...(deprecated !== undefined && { deprecated }),
    ...(deprecation && { deprecatedRange: deprecation.range }),
    validations: validations.filter((rule) => rule !== undefined),
  };
}

function constConflict(argument: string, { headerRange: subject }: Block): Diagnostic {
  const detail = `"const" and "${argument}" exclude each other. Remove one of them.`;
  return { severity: "error", summary: `Const variable cannot be ${argument}`, detail, subject };
}

/** Its arguments stand beside the meta-arguments of a `module` block. */
function checkNotReserved(block: Block, context: DecodeContext, diags: DiagnosticSink): void {
  const name = block.labels[0] ?? "";
  if (!isModuleMetaName(name, context)) return;
  diags.add({
    severity: "error",
    summary: "Invalid variable name",
    detail: `A caller could not set "${name}", because module blocks use that name themselves. Rename the variable.`,
    subject: block.labelRanges[0] ?? block.headerRange,
  });
}

function decodeDeprecated(
  attribute: Attribute | undefined,
  block: Block,
  context: DecodeContext,
  diags: DiagnosticSink,
): string | undefined {
  const message = decodeString(attribute, context, diags);
  if (message === undefined || !hasFeature(context.dialect, "blankDeprecationErrors") || message.trim() !== "")
    return message;
  diags.add({
    severity: "error",
    summary: "Invalid `deprecated` value",
    detail: 'The message is empty. Say what to use in place of this variable, or remove "deprecated".',
    subject: block.labelRanges[0] ?? block.headerRange,
  });
  return undefined;
}

function decodeDefault(
  attribute: Attribute,
  type: VariableType | undefined,
  nullable: boolean,
  context: DecodeContext,
  diags: DiagnosticSink,
): Value {
  const value = evaluate(attribute.expression, undefined, diags);
  // An override without a type can only be converted once it is known what it overrides.
  const isConverted = type !== undefined || !context.isOverride;
  const converted = isConverted ? convertToConstraint(value, type ?? { constraint: dynamic }) : value;
  const summary = "Invalid default value for variable";
  const subject = attribute.expression.range;
  if (hasFeature(context.dialect, "discardedAttributeWarnings") && type !== undefined)
    for (const warning of discardedAttributeWarnings(attribute.expression, type.constraint, "this variable"))
      diags.add(warning);
  if (isConversionError(converted)) {
    const detail = `The default does not fit the declared type: ${conversionErrorMessage(converted)}.`;
    diags.add({ severity: "error", summary, detail, subject });
    return dynamicUnknown;
  }
  if (!nullable && converted.kind === "null") {
    const detail =
      "The variable has nullable = false, but its default is null. Change the default, or remove it to make the variable required.";
    diags.add({ severity: "error", summary, detail, subject });
  }
  return converted;
}

function decodeValidation(
  block: Block,
  variable: string,
  context: DecodeContext,
  diags: DiagnosticSink,
): CheckRule | undefined {
  const { condition, rule } = decodeRuleParts(block, "validation", context, diags);
  if (condition === undefined || refersToVariable(condition, variable)) return rule;
  diags.add({
    severity: "error",
    summary: "Invalid variable validation condition",
    detail: `This condition does not use var.${variable}, so it cannot validate it. Refer to the variable in the condition.`,
    subject: condition.range,
  });
  return rule;
}

function refersToVariable(condition: Expression, variable: string): boolean {
  return traversalsIn(condition).some((traversal) => {
    const subject = parseReference(traversal, new DiagnosticList())?.subject;
    return subject?.kind === "variable" && subject.name === variable;
  });
}
