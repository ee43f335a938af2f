import { abridge, type Diagnostic, type LossReport } from "@landform/diagnostics";
import { commandFor } from "@landform/dialect";
import { formatObject, type ResourceInstanceChange } from "@landform/plan";
import type { Unconfirmed } from "@landform/state";
import { errorAt, warningAt } from "../../diagnostics.js";
import type { ConfigVertex } from "../../graph/vertex.js";
import type { ApplyRun } from "../../walk/apply/apply-run.js";
import { type Damage, formatDamage } from "../common/find-damage.js";
import { acceptAdvice, listUnconfirmed } from "../common/list-unconfirmed.js";
import { replaceWithSuffixes } from "../common/replace-advice.js";

export interface UnconfirmedObject {
  readonly change: ResourceInstanceChange;
  readonly record: Unconfirmed;
  readonly reading: Damage | { readonly kind: "unread" };
}

type Cause = Unconfirmed["cause"];

const mostLines = 50;

/**
 * Update the state's records of the objects that are still gone or wrong, and return one diagnostic for each cause. A
 * diagnostic repeats the summary with which the problem was first reported.
 */
export function reportUnconfirmed(
  objects: readonly UnconfirmedObject[],
  vertices: readonly ConfigVertex[],
  run: ApplyRun,
): readonly Diagnostic[] {
  for (const object of objects)
    if (object.reading.kind !== "unread") listUnconfirmed(object.change.address, causeOf(object), object.reading, run);
  return Array.from(Map.groupBy(objects, causeOf), ([cause, group]) => report(cause, group, vertices, run));
}

/**
 * The cause to record for an object. If it still differs after this apply has updated it, the provider ignores the
 * update, so another update would not repair it either.
 */
function causeOf({ change, record, reading }: UnconfirmedObject): Cause {
  return reading.kind === "differs" && change.change.action === "update" ? "ignoredUpdate" : record.cause;
}

function report(
  cause: Cause,
  objects: readonly UnconfirmedObject[],
  vertices: readonly ConfigVertex[],
  run: ApplyRun,
): LossReport {
  const addresses = objects.map(({ change }) => formatObject(change));
  const detail = [
    "An earlier apply found that these objects were missing or did not match their configuration, and no refresh has shown them to be correct since:",
    abridge(
      objects.map((object) => formatLine(object, run)),
      mostLines,
    ).join("\n"),
    repairAdvice(cause, objects, vertices, run),
    acceptAdvice(addresses, run),
  ].join("\n\n");
  const diagnosticAt = run.plan.exact === true ? warningAt : errorAt;
  const kind = cause === "ignoredUpdate" || cause === "undoneUpdate" ? "ineffective-update" : "lost-objects";
  return { ...diagnosticAt(undefined, summaryOf(cause, objects), detail), extra: { kind, addresses } };
}

function summaryOf(cause: Cause, objects: readonly UnconfirmedObject[]): string {
  if (cause === "sharedObject") return "Deletion removed an object that is still declared";
  if (cause !== "replacedParent") return "Update did not take effect";
  const isAnyGone = objects.some(({ record, reading }) => reading.kind === "gone" || record.attributes.length === 0);
  return isAnyGone ? "Objects were lost with a replaced object" : "Objects differ after a replacement";
}

function formatLine({ change, reading }: UnconfirmedObject, run: ApplyRun): string {
  const address = formatObject(change);
  if (reading.kind !== "unread") return formatDamage(address, reading);
  return `  ${address}: ${run.isStopping() ? "the apply was stopped" : "its provider could not check it"}`;
}

/**
 * Tell the user how to repair the objects. `-replace` is suggested only if updates are ignored, and only for objects
 * that this apply has read and found different.
 */
function repairAdvice(
  cause: Cause,
  objects: readonly UnconfirmedObject[],
  vertices: readonly ConfigVertex[],
  run: ApplyRun,
): string {
  const differing = objects.filter(({ reading }) => reading.kind === "differs").map(({ change }) => change);
  if (cause === "ignoredUpdate" && differing.length > 0)
    return `The provider's update does not change these values. Set them in the configuration to what the object has now, or replace the object, which destroys the present object:\n\n${replaceWithSuffixes(differing, vertices, run)}`;
  const command = `${commandFor(run.context.dialect.target)} apply${run.plan.deferred.length > 0 ? " -rounds" : ""}`;
  return `To make them match the configuration, apply again with the same variables, and with a full refresh:\n\n  ${command}`;
}
