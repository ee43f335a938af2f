// If an apply finds that an object is gone or differs from its configuration, the state lists the object as
// "unconfirmed". Each later apply ends by reading the listed objects, until a read shows that they match the
// configuration.

import { formatAbsProviderConfig, formatConfigResource } from "@landform/addrs";
import type { Diagnostic } from "@landform/diagnostics";
import { isReplace, type ResourceInstanceChange, unconfirmedChanges } from "@landform/plan";
import { isUnconfirmed, type Unconfirmed } from "@landform/state";
import type { ConfigVertex } from "../../graph/vertex.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { blockNameOf } from "../common/changed-blocks.js";
import { findDamage, type Reading } from "../common/find-damage.js";
import { providerStarter } from "../common/start-provider.js";
import { reportUnconfirmed, type UnconfirmedObject } from "./report-unconfirmed.js";

type Change = ResourceInstanceChange;

/**
 * Prepare the check of the objects that the state lists as unconfirmed, and keep their providers running for it.
 *
 * Call the returned function at the end of the apply. It removes an object from the list if the apply has replaced it,
 * or if a read shows that it matches the configuration, and reports the other objects. If the apply `hasFailed`, the
 * function reads and reports nothing.
 */
export function prepareConfirmation(
  vertices: readonly ConfigVertex[],
  run: ApplyRun,
): (hasFailed: boolean) => Promise<readonly Diagnostic[]> {
  const recordOf = ({ address }: Change): Unconfirmed | undefined =>
    run.working.getRecords(address).find(isUnconfirmed);
  const listed = unconfirmedChanges(run.plan).flatMap((change) => {
    const record = recordOf(change);
    return record === undefined ? [] : [{ change, record }];
  });
  for (const { change } of listed) run.providers.retain(change.provider);
  const read = objectReader(vertices, run);
  return async (hasFailed) => {
    const destroyed = new Set(run.destroyed.map(({ change }) => change));
    // Skip an object whose record has changed: either the object has left the state, or this apply has already reported
    // a new problem with it.
    const open = listed.filter(({ change, record }) => recordOf(change) === record);
    const confirmations = open.map(async ({ change, record }): Promise<readonly UnconfirmedObject[]> => {
      const isReplaced = destroyed.has(change) || (!hasFailed && isCertainReplacement(change));
      if (!isReplaced) {
        if (hasFailed) return [];
        const reading = await read(change, record);
        if (reading.kind !== "intact") return [{ change, record, reading }];
      }
      run.working.endRecords(change.address, isUnconfirmed);
      return [];
    });
    return reportUnconfirmed((await Promise.all(confirmations)).flat(), vertices, run);
  };
}

/**
 * Whether the change always replaces its object. A change with a `condition` does not count, because the apply may have
 * kept the object.
 */
function isCertainReplacement({ change: { action }, condition }: Change): boolean {
  return condition === undefined && isReplace(action);
}

/**
 * Returns a function that reads an object from its provider and compares it with the configuration. These reads decide
 * whether the apply succeeds, so the time limit of `ClosingRead` does not apply to them.
 */
function objectReader(
  vertices: readonly ConfigVertex[],
  run: ApplyRun,
): (change: Change, record: Unconfirmed) => Promise<Reading> {
  const blocks = new Map(
    vertices.filter((each) => each.kind === "resource").map((each) => [formatConfigResource(each.address), each]),
  );
  const providers = new Map(
    vertices.filter((each) => each.kind === "provider").map((each) => [formatAbsProviderConfig(each.address), each]),
  );
  const start = providerStarter(run);
  return async (change, { attributes }) => {
    const resource = blocks.get(blockNameOf(change));
    const provider = providers.get(formatAbsProviderConfig(change.provider));
    if (resource === undefined || provider === undefined || run.isStopping()) return { kind: "unread" };
    await start(provider);
    return findDamage({ resource, change, wasWrongIn: attributes }, run);
  };
}
