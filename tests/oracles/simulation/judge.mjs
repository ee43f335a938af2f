// Compares two outcomes by what is in the cloud. A fault is `{ kind, owner, text }`.
//
// The limits that the comments quote are in docs/reference/known-differences.md.
// The `context` has the commit's `graph`, the `graphs` of all commits so far, the `way` to apply, and the `trouble` if it has struck.
import { nodeOf } from "../../support/cloud/graph.mjs";
import { argumentNames } from "../../support/cloud/provider.mjs";
import { numberPattern } from "../../support/cloud/spellings.mjs";
import { plannedLosses } from "./messages.mjs";
import { hasOwner, lineOf, nameOfCall, nodeIdOf, parentsOf } from "./owners.mjs";
import { ignoredLifecycles, lostTriggers, splitSecrets } from "./staging-harms.mjs";

export const hasFault = (faults, { text }) => faults.some((each) => each.text === text);
const onlyIn = (one, other) => one.filter((fault) => !hasFault(other, fault));
const keeps = ({ objects }, { serial }) => objects.some((each) => each.serial === serial);
const keptData = (outcome) => outcome.before.filter((old) => keeps(outcome, old));

/** Why an apply has not ended well: it has failed, or the state and the cloud differ. */
export const flawsOf = (outcome) => (outcome.error === undefined ? mismatchesOf(outcome) : failuresOf(outcome));

/** How `ours` is worse than `control`. What the control does wrong excuses only faults of the objects that it concerns. */
export function findWorse(ours, control, context) {
  const haveSucceeded = ours.error === undefined && control.error === undefined;
  const hasFailedFirst = context.trouble?.kind === "failure";
  const faults = [
    ...lostData(ours, control, context),
    ...ownFailures(ours, control),
    ...(ours.error === undefined ? ownMismatches(ours, control) : worseAfterFailure(ours, control, context)),
    ...(hasFailedFirst ? worseAfterFailure(ours.applies[0], control.applies[0], context) : []),
    ...(haveSucceeded ? otherResults(ours, control, context) : []),
  ];
  const harmed = harmedIn(control, context);
  return faults.filter((fault) => !harmed.some((harm) => concerns(harm, fault, context)));
}

export function isBetter(ours, control) {
  if (flawsOf(ours).length > 0) return false;
  return flawsOf(control).length > 0 || keptData(ours).length > keptData(control).length;
}

/** The objects that the control has lost, created over each other, or changed against their lifecycle. */
function harmedIn(control, { graph, way }) {
  const overwritten = control.calls.flatMap((call) => {
    const old = control.before.find(({ serial }) => serial === call.object?.serial);
    return call.operation === "create" && old && old.owner !== call.owner ? [old, call] : [];
  });
  return [
    ...overwritten,
    ...mismatchesOf(control).filter((fault) => fault.kind !== "ignored" && hasFinished(control, fault)),
    ...(way === "direct" ? [] : ignoredLifecycles(control, graph)),
  ];
}

/** Harm reaches what depends on its object. An apply may also fail further up, or as a whole, rather than do that harm. */
function concerns(harm, fault, { graphs }) {
  if (fault.owner === undefined || lineOf(graphs, fault).includes(nodeIdOf(harm))) return true;
  return fault.kind === "failure" && lineOf(graphs, harm).includes(nodeIdOf(fault));
}

/** The writes of the last apply that have failed for good. Any other error has no owner. */
function failuresOf(outcome) {
  if (outcome.error === undefined) return [];
  const { calls } = outcome.applies?.at(-1) ?? outcome;
  const failures = calls
    .filter(
      (call) =>
        call.error && calls.findLast((each) => nameOfCall(each) === nameOfCall(call) && each.id === call.id) === call,
    )
    .map((call) => ({ kind: "failure", owner: call.owner, call, text: `${nameOfCall(call)} fails: ${call.error}` }));
  return failures.length > 0 ? failures : [{ kind: "failure", text: `it fails: ${outcome.error}` }];
}

export function mismatchesOf({ objects, stored }) {
  const managed = stored.filter(({ name }) => name !== null);
  const compared = ["id", "owner", ...argumentNames.filter((name) => name !== "size")];
  const findIn = (list, one) => list.find((other) => compared.every((name) => one[name] === other[name]));
  const faults = (kind, text, list) => list.map(({ owner }) => ({ kind, owner, text: `${text} ${owner}` }));
  const missing = managed.filter((each) => !findIn(objects, each));
  const untracked = objects.filter((each) => !findIn(managed, each));
  const ignored = managed.filter((each) => (findIn(objects, each) ?? each).size !== each.size);
  return [
    ...faults("missing", "the cloud lacks", missing),
    ...faults("untracked", "the state lacks", untracked),
    ...faults("ignored", "the cloud has ignored the update of", ignored),
  ];
}

/** A control that fails is a measure only for the objects that it has finished. */
function hasFinished(control, { owner, call }) {
  if (control.error === undefined) return true;
  const isLike = (other) => (other.operation === "delete") === (call?.operation === "delete");
  const isDone = control.calls.some((other) => other.owner === owner && isLike(other) && !other.error);
  return isDone && !failuresOf(control).some((failure) => nodeIdOf(failure) === nodeIdOf({ owner }));
}

function ownFailures(ours, control) {
  // "Rounds can refuse what two applies with -target would do", if those store different passwords.
  if (ours.error?.startsWith("Ephemeral value would differ") && splitSecrets(control.objects).length > 0) return [];
  return failuresOf(ours).filter((failure) => hasFinished(control, failure));
}

function ownMismatches(ours, control) {
  // The apply after a failure repairs what the control has lost before, if it had got that far.
  const shared = control.applies.flatMap((apply) => mismatchesOf(apply).filter((fault) => hasFinished(apply, fault)));
  return onlyIn(mismatchesOf(ours), shared).filter((fault) => hasFinished(control, fault));
}

/** A control does not keep what it has only failed to destroy, or what it has lost track of. */
function lostData(ours, control, { way }) {
  // A control that fails in a stage has not printed its whole plan.
  const plans = way === "direct" ? [control] : [control, ours];
  const planned = control.error === undefined ? [] : plans.flatMap(plannedLosses);
  const isDoomed = (old) => [old, ...parentsOf(old, ours.before)].some(({ owner }) => planned.includes(owner));
  const isTracked = (object) => control.stored.some(({ id }) => id === object.id);
  const isOverwritten = ({ serial }) =>
    control.calls.some(({ operation, object }) => operation === "create" && object?.serial === serial);
  return keptData(control)
    .filter((old) => isTracked(control.objects.find(({ serial }) => serial === old.serial)))
    .filter((old) => !keeps(ours, old) && !isDoomed(old) && !isOverwritten(old))
    .map(({ owner, serial }) => ({ kind: "data", owner, text: `data is lost in ${serial}` }));
}

/** A failed apply must keep track of what it has touched. It must not leave an object destroyed that the control has after the same failures. */
function worseAfterFailure(ours, control, { graphs }) {
  if (ours.error === undefined) return [];
  const untracked = ({ objects, stored, calls }) =>
    objects
      .filter((object) => calls.some((call) => (call.id ?? call.object?.id) === object.id))
      .filter((object) => !stored.some(({ id }) => id === object.id))
      .map(({ owner }) => ({ kind: "untracked", owner, text: `after a failure, the state lacks ${owner}` }));
  const failures = failuresOf(ours);
  const isComparable = failures.every((failure) => failure.owner && hasOwner(failuresOf(control), failure));
  const needsFailed = (old) => failures.some((failure) => lineOf(graphs, old).includes(nodeIdOf(failure)));
  const isReplacedByControl = (old) => hasOwner(control.objects, old) && !keeps(control, old);
  const down = ours.before
    .filter((old) => isComparable && !hasOwner(ours.objects, old) && isReplacedByControl(old) && !needsFailed(old))
    .map(({ owner }) => ({ kind: "down", owner, text: `an unrelated failure leaves ${owner} destroyed` }));
  return [...onlyIn(untracked(ours), untracked(control)), ...down];
}

function otherResults(ours, control, { graph }) {
  const [here, there] = [ours, control].map((outcome) => describeObjects(outcome, graph));
  const mismatches = mismatchesOf(ours).filter(({ kind }) => kind !== "ignored");
  const differences = [
    ...onlyIn(there, here).map(({ owner, text }) => ({ kind: "other", owner, text: `only the control has ${text}` })),
    ...onlyIn(here, there).map(({ owner, text }) => ({ kind: "other", owner, text: `the control lacks ${text}` })),
  ];
  const hidden = ({ objects, before }) => [...lostTriggers(objects, before, graph), ...splitSecrets(objects, before)];
  return [
    // A lost object is a fault already, and makes the values that others have from it outdated.
    ...differences.filter((fault) => !mismatches.some((each) => concerns(each, fault, { graphs: [graph] }))),
    ...onlyIn(hidden(ours), hidden(control)),
  ];
}

/**
 * A kept object has another serial than a new one, so a serial is shown only as present or outdated. So is a numeric name that may
 * be computed from a serial. `mismatchesOf` judges the size.
 */
function describeObjects({ objects, stored }, graph) {
  const serialsOf = ({ serial, name }) => [serial, name.replace("generated-", "")];
  const present = new Set([...objects.flatMap(serialsOf), ...stored.map(({ id }) => id)]);
  const describeSerial = (serial, owner) => (present.has(serial) ? nodeIdOf({ owner }) : "outdated");
  const describeNumber = (number) => {
    const bearer = objects.find(({ name }) => name === number);
    if (bearer === undefined) return "outdated";
    const isFixed = ["literal", "setting"].includes(nodeOf(graph, nodeIdOf(bearer))?.values.name?.kind);
    return isFixed ? number : nodeIdOf(bearer);
  };
  return objects.map((object) => {
    const leftOut = ["size", nodeOf(graph, nodeIdOf(object))?.ignored];
    const names = argumentNames.filter((name) => object[name] !== null && !leftOut.includes(name));
    const text = `${object.owner} with ${names.map((name) => `${name}=${object[name]}`).join(" ")}`;
    return {
      owner: object.owner,
      text: text.replace(/([\w[\]]+)#\d+/g, describeSerial).replace(numberPattern, describeNumber),
    };
  });
}
