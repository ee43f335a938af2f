import { formatPath, type Type } from "@landform/cty";
import { type Diagnostic, quoted } from "@landform/diagnostics";
import { type Expression, nearbyName } from "@landform/hcl";
import { discardedAttributes } from "@landform/lang";

/** OpenTofu's warnings for the attributes in `expression` that `constraint` lacks. `variable` names its owner in them. */
export function discardedAttributeWarnings(
  expression: Expression,
  constraint: Type,
  variable: string,
): readonly Diagnostic[] {
  return discardedAttributes(expression, constraint).map(({ name, path, nameRange, objectRange, type }) => {
    const suggested = nearbyName(name, type.attributes);
    const suggestion = suggested === undefined ? "" : ` Did you mean ${quoted(suggested)}?`;
    const owner = path.length === 0 ? variable : `${formatPath(path)} of ${variable}`;
    return {
      severity: "warning",
      summary: "Object attribute is ignored",
      detail: `The object type for ${owner} has no attribute ${quoted(name)}, so this value is dropped.${suggestion}`,
      subject: nameRange,
      context: objectRange,
    };
  });
}
