// An object that an earlier apply found wrong is read at the end of each apply, until a read shows it as declared.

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
 * Keep the providers of the listed objects running, and return the step that comes last in the apply. It takes the objects
 * off the list that are replaced or confirmed, and reports the others. An apply that `hasFailed` reads nothing.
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
    // The other objects have left the state, or this apply has found them wrong again and reported that.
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

/** A conditional change may have kept the object. */
function isCertainReplacement({ change: { action }, condition }: Change): boolean {
  return condition === undefined && isReplace(action);
}

/** These reads decide whether the apply succeeds, so they do not share the deadline of the closing read. */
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
