import type { Diagnostic } from "@landform/diagnostics";
import { commandOf, languageHas, languageOf, withoutLowerBound } from "@landform/dialect";
import { isRootsFileLabel, lostRecord, secretInOutputs } from "@landform/project";
import type { OutputState, State } from "@landform/state";
import type { ViewContext } from "./view-context.js";

/** Whether a list of outputs hides the copies of secrets. A link named after another tool prints what that tool does. */
export function listHidesCopies({ dialect, showSensitive }: ViewContext): boolean {
  return dialect.command !== undefined && !showSensitive;
}

/**
 * An error if the list hides a secret that Terraform's would show, since a script could take the placeholder for the value.
 * A warning if it only hides values that may be secret.
 */
export function hiddenOutputErrors({ dialect }: ViewContext, outputs: State["outputs"]): readonly Diagnostic[] {
  const hidden = [...outputs].filter(
    ([name, each]) => !isCalledSensitive(each) && secretInOutputs(new Map([[name, each]])) !== undefined,
  );
  const names = hidden
    .filter(([, { secretLabels }]) => !secretLabels?.includes(lostRecord))
    .map(([name]) => `"${name}"`);
  const readOne = `To read one value, run "${commandOf(dialect)} output -raw NAME".`;
  if (hidden.length === 0) return [];
  if (names.length === 0) {
    const detail = `The record of which values come from secrets cannot be read, so any output may be one. ${readOne}`;
    return [{ severity: "warning", summary: "Outputs are hidden", detail }];
  }
  // These releases see no mark on such a value, and reject the call.
  const unmark = languageHas(withoutLowerBound(languageOf(dialect)), "redundantNonsensitiveErrors")
    ? ""
    : ", or wrap its value in nonsensitive() if it is no secret";
  const detail = `The list hides ${names.sort().join(", ")}. Add "sensitive = true" to each such output${unmark}, and apply. ${readOne}`;
  return [{ severity: "error", summary: "Output comes from a secret", detail }];
}

/** Whether the user has called it sensitive: in its block, or in the roots file for each secret that it uses. */
function isCalledSensitive({ sensitive, secretLabels = [] }: OutputState): boolean {
  return sensitive || (secretLabels.length > 0 && secretLabels.every(isRootsFileLabel));
}
