// Judges the order in which writes start. A control cannot show such a fault, because `exact = true` has the same order.
import { isOfCrowd } from "../../support/cloud/crowds.mjs";
import { nameOfCall } from "./owners.mjs";

/** The faults of an outcome in which a deletion of a crowd was overtaken, or a member is lost. */
export const findLateDeletions = ({ applies }) =>
  applies.flatMap((apply) => [...overtakenDeletions(apply), ...missingMembers(apply)]);

/** The principals that the state has, and the cloud lacks. */
export const lostMembers = ({ stored, members }) =>
  stored.filter(({ principal }) => principal !== undefined && !members.includes(principal));

/** A crowd's deletions are ready from the start, so no creation or update of any block can have been ready earlier. */
function overtakenDeletions({ calls }) {
  const started = calls.toSorted((one, other) => one.start - other.start);
  const first = started.find(({ operation }) => operation !== "delete");
  const late = started.find((call) => isOfCrowd(call) && call.operation === "delete" && call.start > first?.start);
  return late === undefined ? [] : [{ kind: "start", text: `${nameOfCall(late)} starts after ${nameOfCall(first)}` }];
}

function missingMembers(apply) {
  const { length } = lostMembers(apply);
  return length === 0 ? [] : [{ kind: "start", text: `the cloud lacks ${length} members` }];
}
