import { formatAbsResourceInstance } from "@landform/addrs";
import type { Diagnostic } from "@landform/diagnostics";
import type { Unconfirmed } from "@landform/state";
import { errorAt } from "../../diagnostics.js";
import type { ApplyVertex } from "../../graph/vertex.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { formatDamage, isDamage, type Reading } from "./find-damage.js";
import { acceptAdvice, listUnconfirmed } from "./list-unconfirmed.js";

interface UpdateCheck {
  readonly cause: Unconfirmed["cause"];
  readonly read: (update: ApplyVertex) => Promise<Reading>;
  /** Returns the paragraph of the error that tells the user how to repair the objects at `addresses`. */
  readonly explain: (addresses: readonly string[]) => string;
}

/**
 * Read the objects again after their updates, to check that the updates took effect. Objects that are gone or not as
 * planned are recorded in the state as unconfirmed, and reported together in one error.
 */
export async function checkUpdates(
  updates: readonly ApplyVertex[],
  { cause, read, explain }: UpdateCheck,
  run: ApplyRun,
): Promise<Diagnostic | undefined> {
  const checks = updates.map(async (update) => {
    const damage = await read(update);
    if (!isDamage(damage)) return [];
    listUnconfirmed(update.change.address, cause, damage, run);
    return [{ address: formatAbsResourceInstance(update.change.address), damage }];
  });
  const found = (await Promise.all(checks)).flat();
  if (found.length === 0) return undefined;
  const addresses = found.map(({ address }) => address).toSorted();
  const lines = found.map(({ address, damage }) => formatDamage(address, damage)).toSorted();
  const detail = [
    "The provider reported that the update succeeded, but a refresh afterwards shows:",
    lines.join("\n"),
    explain(addresses),
    acceptAdvice(addresses, run),
  ].join("\n\n");
  return {
    ...errorAt(undefined, "Update did not take effect", detail),
    extra: { kind: "ineffective-update", addresses },
  };
}
