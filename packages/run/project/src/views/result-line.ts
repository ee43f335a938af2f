import type { AppliedCounts } from "../run/apply-counts.js";

/** `Apply complete! Resources: 1 added, 0 changed, 0 destroyed.` */
export function resultLine(counts: AppliedCounts, destroying: boolean, isComplete = true): string {
  const outcome = isComplete ? "complete!" : "is not complete.";
  const { imported, added, changed, destroyed, forgotten, invoked, failedInvocations = 0 } = counts;
  if (destroying) return `Destroy ${outcome} Resources: ${destroyed} destroyed.`;
  const forgottenPart = forgotten > 0 ? `, ${forgotten} forgotten` : "";
  const importedPart = imported > 0 ? `${imported} imported, ` : "";
  const invocations = invoked + failedInvocations;
  const failedPart = failedInvocations > 0 ? `, ${failedInvocations} failed` : "";
  const invokedPart = invocations > 0 ? ` Actions: ${invocations} invoked${failedPart}.` : "";
  return `Apply ${outcome} Resources: ${importedPart}${added} added, ${changed} changed, ${destroyed} destroyed${forgottenPart}.${invokedPart}${avoidedLine(counts)}`;
}

/** This has a line of its own, because programs parse the one before it. */
function avoidedLine({ avoidedReplacements: count }: AppliedCounts): string {
  if (count === undefined) return "";
  return count === 1 ? "\n1 planned replacement was not needed." : `\n${count} planned replacements were not needed.`;
}
