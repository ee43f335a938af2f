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
  const { notRecreated, done, failed, skipped } = standing;
  const lost: LogLine = {
    level: "warn",
    message: `Destroyed and not created again: ${abridge(notRecreated.map(quote), mostAddresses).join(", ")}.`,
    fields: { type: "not_recreated", resources: notRecreated },
  };
  const counts: LogLine = {
    level: "info",
    message: `The apply has stopped. Changes: ${done.length} done, ${failed.length} failed, ${skipped.length} skipped.`,
    fields: { type: "apply_stopped", done, failed, skipped },
  };
  return notRecreated.length > 0 ? [lost, counts] : [counts];
}
