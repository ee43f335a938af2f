// The state lists each object that an apply finds wrong, so that the same command cannot succeed later without a repair.

import type { AbsResourceInstance } from "@landform/addrs";
import { abridge } from "@landform/diagnostics";
import { commandFor, quotedWord } from "@landform/dialect";
import { isUnconfirmed, type Unconfirmed } from "@landform/state";
import type { ApplyRun } from "../../walk/apply/apply-run.js";

const mostCommands = 50;

/** The attributes that an earlier apply has found wrong stay listed, unless the object is gone now. */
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

/** The way out for a person who wants no repair. */
export function acceptAdvice(addresses: readonly string[], { plan, context }: ApplyRun): string {
  const command = `${commandFor(context.dialect.target)} state recover -discard`;
  const commands = abridge(
    addresses.map((address) => `${command} ${quotedWord(address)}`),
    mostCommands,
  );
  const outcome = plan.exact === true ? "warns" : "fails";
  return `Every apply ${outcome} until a read shows each object as declared. To accept one as it is instead, run:\n\n  ${commands.join("\n  ")}`;
}
