import type { Diagnostic, SourceRange } from "@landform/diagnostics";
import { errorAt } from "../../../diagnostics.js";
import type { Fleet } from "../members/fleets.js";

/**
 * The error for a plan that cannot be applied in waves. `detail` names the object at fault and says what the user can
 * do.
 */
export function refusal({ rule }: Fleet, detail: string, range?: SourceRange): Diagnostic {
  return errorAt(range, `Cannot roll out ${rule.pattern.text}`, detail);
}
