import { formatAbsResource, parseAbsResourceInstance } from "@landform/addrs";
import { isUnconfirmed, listRecords, replaceRecords, type State, withUnknownCreates } from "@landform/state";
import type { StateSession } from "../state/state-session.js";
import type { ProjectPlan } from "./plan-origin.js";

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

/** Another tool's plan may have moved the object, or have found it gone. */
function hasObjectAt(text: string, { resources }: State): boolean {
  const address = parseAbsResourceInstance(text);
  return address !== undefined && resources.get(formatAbsResource(address))?.instances.has(address.key) === true;
}
