// Compares what landform says with what has happened. These rules need no control.
import { mismatchesOf } from "./judge.mjs";
import { advisedReplacements, namedIneffectiveUpdates, namedLosses } from "./messages.mjs";
import { hasOwner, nameOfCall, ownersIn, parentsOf } from "./owners.mjs";

/** The faults in what the plans and the applies of an outcome have reported. */
export function findMisreports(outcome) {
  const texts = [
    ...outcome.excess,
    ...hiddenFailure(outcome),
    ...outcome.applies.flatMap((apply) => [...unnamedLosses(apply), ...falseAlarms(apply)]),
  ];
  return texts.map((text) => ({ kind: "report", text }));
}

/** Whether the last apply names the object of a fault, and the cure. No message makes up for lost data. */
export function isNamed({ kind, owner }, { applies }) {
  const last = applies.at(-1);
  if (kind === "missing") return namedLosses(last).includes(owner);
  // These fail the apply as a whole: an object that the plan took for deleted, and an update without effect before a retry.
  if (kind === "failure" && owner === undefined)
    return last.error.startsWith("Object still exists") || namedIneffectiveUpdates(last).length > 0;
  return ["failure", "ignored"].includes(kind) && advisedReplacements(last).flatMap(ownersIn).includes(owner);
}

function hiddenFailure({ struck, applies: [{ code, calls }] }) {
  if (struck === undefined || code !== 0) return [];
  const isRetried = calls.some((call) => nameOfCall(call) === nameOfCall(struck) && !call.error);
  // The apply tries to delete an object in use again (docs/concepts/applies.md).
  return struck.operation === "delete" && isRetried ? [] : ["the apply succeeds although a call has failed"];
}

/** The unchanged objects that have gone with a replaced one, in an apply that succeeds and does not name them. */
function unnamedLosses(apply) {
  const { code, calls, before, objects, stored } = apply;
  if (code !== 0) return [];
  const isReplaced = ({ owner }) =>
    ["delete", "create"].every((operation) =>
      calls.some((call) => call.owner === owner && call.operation === operation),
    );
  return before
    .filter((old) => hasOwner(stored, old) && !hasOwner(objects, old) && !hasOwner(calls, old))
    .filter((old) => parentsOf(old, before).some(isReplaced) && !namedLosses(apply).includes(old.owner))
    .map(({ owner }) => `the loss of ${owner} is not named`);
}

function falseAlarms(apply) {
  // A later round may have repaired what an earlier one has named.
  const isIntact = (owner) => hasOwner(apply.objects, { owner }) && !hasOwner(mismatchesOf(apply), { owner });
  const writesOf = (owner) => apply.calls.filter((call) => call.owner === owner).length;
  return [
    ...namedLosses(apply).filter((owner) => writesOf(owner) === 0),
    ...namedIneffectiveUpdates(apply).filter((owner) => writesOf(owner) <= 1),
  ]
    .filter(isIntact)
    .map((owner) => `a report names ${owner}, which is intact`);
}
