// Nothing in a state tells a value that was computed from a secret from ordinary text. Only the record of marks does, so
// without that record, an old value may be a secret. This file decides which views then hide which of them.

import { attributeStep, markAtPaths, type Value } from "@landform/cty";
import { hasOldValues, hideOldValues, type Plan, type ResourceInstanceChange } from "@landform/plan";
import { isReadOnlyMode } from "@landform/system";
import { type Doubts, type MarkedProject, marksOf, type SavedMarks } from "../other-states.js";
import type { Project } from "../project.js";
import { doubtfulChanges } from "./doubtful-changes.js";
import { concealRemovedOutputs } from "./removed-outputs.js";

export type ViewedProject = MarkedProject & Partial<Pick<Project, "env" | "root">>;

/** The plan of a test has no `metadata`: its state has never been stored, so it has lost no marks. */
type ViewedPlan = Plan & { readonly metadata?: SavedMarks };

export interface ShownPlan {
  /** For display only. It must never be saved or applied. */
  readonly plan: Plan;
  /** Set if old values are hidden, and tells the reader why. */
  readonly note?: string;
}

/** What every view shows of `plan`. Comments and pages are published, so they hide old values outside read-only mode too. */
export function shownPlan(given: ViewedPlan, project: ViewedProject, { isPublished = false } = {}): ShownPlan {
  const doubts = doubtsAbout(given, project);
  const isRecorded = doubts === undefined && given.metadata?.marks !== undefined && marksOf(project) !== undefined;
  if (isRecorded) return { plan: given };
  const plan = concealRemovedOutputs(given, project);
  if (doubts === undefined) return { plan };
  const isStrict = doubts.isLost || (isReadOnlyMode(project.env) && doubts.canReadSecret);
  if (!isStrict && !(isPublished && doubts.takesSecret)) return { plan };
  const isDoubtful = doubts.isLost || doubts.hasSecretInput ? () => true : doubtfulChanges(plan, project.root);
  const { changes, drift, deferred } = plan;
  const doubtful = [...changes, ...deferred.map(({ change }) => change), ...drift].filter(isDoubtful);
  if (!hasOldValues({ ...plan, changes: doubtful, drift: [] })) return { plan };
  const hidden = hideOldValues(plan, isDoubtful);
  if (!isStrict) return { plan: hidden, note: publishedNote };
  return {
    plan: { ...hidden, drift: drift.map((each) => (isDoubtful(each) ? hideDrift(each) : each)) },
    note: doubts.isLost ? lostNote : readOnlyNote,
  };
}

/** Whether the JSON document of `plan`, which cannot hide a value, has old values that read-only mode must not print. */
export function documentHasOldValues(plan: ViewedPlan, project: ViewedProject): boolean {
  // The document includes the prior state, and so the objects that a partial plan has not compared with the code.
  const isPartial = plan.mode === "refresh-only" || plan.targets.length + plan.excludes.length > 0;
  const doubts = isReadOnlyMode(project.env) ? doubtsAbout(plan, project) : undefined;
  return doubts !== undefined && (doubts.isLost || doubts.canReadSecret) && (isPartial || showsOldValues(plan));
}

const readOnlyNote =
  "Old values are hidden, because this configuration can read a secret, and its state does not yet record which attributes hold it. The next apply with landform records that, and later plans show the other values.";
const publishedNote =
  "Old values are hidden, because this configuration takes a secret as input, and its state does not yet record which attributes hold it. The next apply with landform records that, and later plans show the other values.";
const lostNote =
  "Old values are hidden, because the record of which ones come from secrets cannot be read. Use credentials that may read it. If it is damaged, the next apply replaces it.";

function doubtsAbout({ metadata }: ViewedPlan, project: ViewedProject): Doubts | undefined {
  return metadata && marksOf(project)?.doubtsAbout(metadata);
}

function showsOldValues(plan: Plan): boolean {
  return hasOldValues({ ...plan, changes: [...plan.changes, ...plan.deferred.map(({ change }) => change)] });
}

/** Neither side of a drift comes from the configuration, so both are old values. */
function hideDrift(drift: ResourceInstanceChange): ResourceInstanceChange {
  const { change } = drift;
  if (change.action === "no-op") return drift;
  return {
    ...drift,
    change: { ...change, before: hideAttributes(change.before), after: hideAttributes(change.after) },
  };
}

const concealed: ReadonlySet<string> = new Set(["concealed"]);

function hideAttributes(object: Value): Value {
  const names = object.type.kind === "object" ? [...object.type.attributes.keys()] : [];
  return markAtPaths(
    object,
    names.map((name) => ({ path: [attributeStep(name)], marks: concealed })),
  );
}
