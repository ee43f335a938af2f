import { convert, isConversionError } from "@landform/cty";
import type { DiagnosticSink } from "@landform/diagnostics";
import type { DecodeContext } from "../decode/decode-context.js";
import type { VariableBlock } from "../decode/decode-variable.js";
import type { VariableType } from "../decode/decode-variable-type.js";
import { conversionMessage } from "../evaluate/conversion-message.js";

/** Change a variable as an override file says, and fit its default to its type again. */
export function overrideVariable(
  base: VariableBlock,
  override: VariableBlock,
  context: DecodeContext,
  diags: DiagnosticSink,
): VariableBlock {
  const { range: _range, validations: _validations, type, ...changes } = override;
  const merged: VariableBlock = { ...base, ...changes, ...(type && { type: overrideType(base.type, type) }) };
  const summary = "Invalid default value for variable";
  const subject = override.range;
  if (merged.default === undefined) return merged;
  const converted = merged.type === undefined ? merged.default : convert(merged.default, merged.type.constraint);
  if (isConversionError(converted)) {
    const detail = `${reasonFor(override)}: ${conversionMessage(converted, context)}.`;
    diags.add({ severity: "error", summary, detail, subject });
    return merged;
  }
  if (merged.nullable === false && converted.kind === "null") {
    const detail = "A null default value is not valid when nullable=false.";
    diags.add({ severity: "error", summary, detail, subject });
  }
  return { ...merged, default: converted };
}

/** As in Terraform and OpenTofu, the defaults of optional attributes remain those of the original type. */
function overrideType(base: VariableType | undefined, { constraint, parsing }: VariableType): VariableType {
  return { ...base, constraint, parsing };
}

function reasonFor(override: VariableBlock): string {
  if (override.type !== undefined && override.default === undefined) {
    return "Overriding this variable's type constraint has made its default value invalid";
  }
  if (override.type === undefined && override.default !== undefined) {
    return "The overridden default value for this variable is not compatible with the variable's type constraint";
  }
  return "This variable's default value is not compatible with its type constraint";
}
