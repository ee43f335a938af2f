import { abridge } from "@landform/diagnostics";
import type { ApplyStanding } from "@landform/engine";
import type { LogLine } from "@landform/json-output";

const mostAddresses = 10;

/** The lines that end a failed or interrupted apply. `quote` formats each address in their messages. */
export function standingLines(
  standing: ApplyStanding | undefined,
  quote: (address: string) => string = (address) => address,
): readonly LogLine[] {
  if (standing === undefined) return [];
  const { notRecreated, existTwice, done, failed, skipped } = standing;
  const lost: LogLine = {
    level: "warn",
    message: `Destroyed and not created again: ${abridge(notRecreated.map(quote), mostAddresses).join(", ")}.`,
    fields: { type: "not_recreated", resources: notRecreated },
  };
  const twice: LogLine = {
    level: "warn",
    message: `Both the old and the new object exist: ${abridge(existTwice.map(quote), mostAddresses).join(", ")}.`,
    fields: { type: "exist_twice", resources: existTwice },
  };
  const omitted = skippedWhole(standing).map(quote);
  const names = omitted.length === 0 ? "" : ` Skipped: ${abridge(omitted, mostAddresses).join(", ")}.`;
  const counts: LogLine = {
    level: "info",
    message: `The apply has stopped. Changes: ${formatCounts(standing)}.${names}`,
    fields: { type: "apply_stopped", done, failed, skipped },
  };
  return [...(notRecreated.length > 0 ? [lost] : []), ...(existTwice.length > 0 ? [twice] : []), counts];
}

/** "0 done" would suggest that nothing has changed, so it is left out if a replacement is half done. */
function formatCounts(standing: ApplyStanding): string {
  const { existTwice, done, failed } = standing;
  const halfDone = new Set(existTwice);
  return [
    ...(done.length > 0 || halfDone.size === 0 ? [`${done.length} done`] : []),
    ...(halfDone.size > 0 ? [`${halfDone.size} half done`] : []),
    `${failed.length} failed`,
    `${skippedWhole(standing).length} skipped`,
  ].join(", ");
}

function skippedWhole({ existTwice, skipped }: ApplyStanding): readonly string[] {
  const halfDone = new Set(existTwice);
  return skipped.filter((address) => !halfDone.has(address));
}
