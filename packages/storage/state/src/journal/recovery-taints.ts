import { createHash } from "node:crypto";
import { formatAbsResourceInstance } from "@landform/addrs";
import { listRecords, replaceRecords } from "../records/state-records.js";
import type { State } from "../state.js";
import { identityOf } from "./snapshot-digest.js";

/** An object that is tainted only because it was recovered from a run that may still be creating it. */
export interface RecoveryTaint {
  readonly address: string;
  /** A digest of its type and ID, by which it is found after a move. */
  readonly identity: string;
}

/** The taints that the records of `state` list. */
export function recordedTaints(state: State): readonly RecoveryTaint[] {
  return listRecords(state).flatMap(({ address, record }) =>
    record.kind === "recoveryTaint" ? [{ address, identity: record.identity }] : [],
  );
}

/** The tainted objects of `state` at these addresses. */
export function taintsAt(addresses: readonly string[], state: State): readonly RecoveryTaint[] {
  return addresses.length === 0 ? [] : taintedObjects(state).filter(({ address }) => addresses.includes(address));
}

/** Those of `taints` that are still tainted in `state`, at their present addresses. */
export function remainingTaints(taints: readonly RecoveryTaint[], state: State): readonly RecoveryTaint[] {
  if (taints.length === 0) return taints;
  const objects = taintedObjects(state);
  const remaining = taints.flatMap(({ address, identity }) => {
    const alike = objects.filter((each) => each.identity === identity);
    // IDs are not unique in every resource type, and a refresh may change one.
    const inPlace = (alike.length > 0 ? alike : objects).filter((each) => each.address === address);
    return inPlace.length > 0 ? inPlace : alike;
  });
  return [...new Set(remaining)];
}

/** `state` with records of exactly these taints. */
export function withTaints(state: State, taints: readonly RecoveryTaint[]): State {
  return replaceRecords(
    state,
    ({ kind }) => kind === "recoveryTaint",
    taints.map(({ address, identity }) => ({ address, record: { kind: "recoveryTaint", identity } })),
  );
}

function taintedObjects({ resources }: State): readonly RecoveryTaint[] {
  return [...resources.values()].flatMap(({ module, resource, instances }) =>
    [...instances].flatMap(([key, { current }]) => {
      if (current?.status !== "tainted") return [];
      const hash = createHash("sha256").update(`${resource.type} ${identityOf(current)}`);
      return {
        address: formatAbsResourceInstance({ module, resource, key }),
        identity: hash.digest("hex").slice(0, 32),
      };
    }),
  );
}
