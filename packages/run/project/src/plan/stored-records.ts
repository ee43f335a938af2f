import { formatAbsResource, formatAbsResourceInstance, parseAbsResourceInstance } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { isUnconfirmed, listRecords, replaceRecords, type State, withUnknownCreates } from "@landform/state";
import type { StateSession } from "../state/state-session.js";
import type { ProjectPlan } from "./plan-metadata.js";
import { possibleAddresses } from "./repeated-creates.js";

/**
 * `plan`, with the session's records that it lacks, so that its apply keeps them. Another tool's plan has none, and
 * the journal file may list creates that another tool has erased from the state.
 */
export function withStoredRecords(plan: ProjectPlan, { manager, recordedCreates }: StateSession): ProjectPlan {
  const missing = listRecords(withUnknownCreates(manager.state, recordedCreates)).filter(
    ({ address, record }) =>
      plan.previousRunState.records?.get(address)?.some(({ kind }) => kind === record.kind) !== true &&
      (!isUnconfirmed(record) || hasObjectAt(address, plan.priorState)),
  );
  if (missing.length === 0) return plan;
  const complete = (state: State) => replaceRecords(state, () => false, missing);
  return { ...plan, previousRunState: complete(plan.previousRunState), priorState: complete(plan.priorState) };
}

/** `plan`, with the records of interrupted creates at their planned addresses, where a create or an import ends them. */
export function withMovedCreates(plan: ProjectPlan, config: ModuleNode): ProjectPlan {
  // The other records have moved with their objects.
  const creates = listRecords(plan.priorState).filter(
    ({ address, record }) => record.kind === "unknownCreate" && !hasObjectAt(address, plan.priorState),
  );
  if (creates.length === 0) return plan;
  const planned = new Set(plan.changes.map(({ address }) => formatAbsResourceInstance(address)));
  const moved = creates.map(({ address, record }) => ({
    address: possibleAddresses(address, config).find((each) => planned.has(each)) ?? address,
    record,
  }));
  const vacated = new Set(creates.map(({ address }) => address));
  const priorState = replaceRecords(
    plan.priorState,
    ({ kind }, address) => kind === "unknownCreate" && vacated.has(address),
    moved,
  );
  return { ...plan, priorState };
}

/** Another tool's plan may have moved the object, or have found it gone. */
function hasObjectAt(text: string, { resources }: State): boolean {
  const address = parseAbsResourceInstance(text);
  return address !== undefined && resources.get(formatAbsResource(address))?.instances.has(address.key) === true;
}
