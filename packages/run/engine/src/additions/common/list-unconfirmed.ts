// If an apply finds that an object is gone or differs from its configuration, it lists the object in the state as
// "unconfirmed". Otherwise running the same command again could succeed although nothing was repaired.

import type { AbsResourceInstance } from "@landform/addrs";
import { abridge } from "@landform/diagnostics";
import { commandFor, quotedWord } from "@landform/dialect";
import { isUnconfirmed, type Unconfirmed } from "@landform/state";
import type { ApplyRun } from "../../walk/apply/apply-run.js";

const mostCommands = 50;

/**
 * Record in the state that the object at `address` is gone, or which of its attributes are wrong. Attributes that an
 * earlier apply recorded stay in the list, unless the object is now gone.
 */
export function listUnconfirmed(
  address: AbsResourceInstance,
  cause: Unconfirmed["cause"],
  damage: { readonly kind: "gone" } | { readonly kind: "differs"; readonly names: readonly string[] },
  { working }: ApplyRun,
): void {
  const earlier = working.getRecords(address).find(isUnconfirmed)?.attributes ?? [];
  const attributes = damage.kind === "gone" ? [] : [...new Set([...earlier, ...damage.names])].toSorted();
  working.setRecord(address, { kind: "unconfirmed", cause, attributes });
}

/** The paragraph of an error that tells the user how to accept the objects as they are, instead of repairing them. */
export function acceptAdvice(addresses: readonly string[], { plan, context }: ApplyRun): string {
  const command = `${commandFor(context.dialect.target)} state recover -discard`;
  const commands = abridge(
    addresses.map((address) => `${command} ${quotedWord(address)}`),
    mostCommands,
  );
  const outcome = plan.exact === true ? "warns" : "fails";
  return `Every apply ${outcome} until a refresh shows that each of these objects matches its configuration. If an attribute is allowed to differ, add it to ignore_changes. To accept an object as it is instead, run:\n\n  ${commands.join("\n  ")}`;
}
