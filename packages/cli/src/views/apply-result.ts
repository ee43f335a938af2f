import { type Dialect, hasFeature } from "@landform/dialect";
import type { ChangeSummaryDocument } from "@landform/json-output";
import type { AppliedCounts } from "landform";

/** `Apply complete! Resources: 1 added, 0 changed, 0 destroyed.` */
export function resultLine(counts: AppliedCounts, destroying: boolean): string {
  const { imported, added, changed, destroyed, forgotten, invoked } = counts;
  const forgottenPart = forgotten > 0 ? `, ${forgotten} forgotten` : "";
  if (destroying) return `Destroy complete! Resources: ${destroyed} destroyed${forgottenPart}.`;
  const importedPart = imported > 0 ? `${imported} imported, ` : "";
  const invokedPart = invoked > 0 ? ` Actions: ${invoked} invoked.` : "";
  return `Apply complete! Resources: ${importedPart}${added} added, ${changed} changed, ${destroyed} destroyed${forgottenPart}.${invokedPart}`;
}

/** The counts as the JSON log has them. */
export function appliedSummary(
  { imported, added, changed, destroyed, forgotten, invoked }: AppliedCounts,
  destroying: boolean,
  dialect: Pick<Dialect, "name" | "version">,
): ChangeSummaryDocument {
  return {
    add: added,
    change: changed,
    import: imported,
    remove: destroyed,
    ...(hasFeature(dialect, "forgetCounts") && { forget: forgotten }),
    ...(hasFeature(dialect, "actions") && { action_invocation: invoked }),
    operation: destroying ? "destroy" : "apply",
  };
}
