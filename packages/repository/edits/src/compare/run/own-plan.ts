import path from "node:path";
import { formatAbsResourceInstance } from "@landform/addrs";
import { hasErrors } from "@landform/diagnostics";
import { formatCondition, hasEffect, hideConcealed, isReplace, type Plan, textsIn } from "@landform/plan";
import { hideKeys, type Project } from "@landform/project";
import { PlanWatch, type WatchOptions } from "@landform/project/watch";
import type { Obstacle } from "../comparison.js";
import type { OwnEntries } from "../plans/compare-plans.js";
import { entriesOfPlan } from "../plans/entries-of-plan.js";
import { objectAddress } from "../plans/plan-entries.js";
import { tooLarge } from "../plans/read-document.js";
import { failureOf, type Session } from "./environment.js";

export interface OwnPlan extends OwnEntries {
  readonly kind: "plan";
  readonly changes: number;
  readonly hasTemporaryPaths: boolean;
  readonly additions: readonly string[];
  readonly seconds: number;
}

export const ownFailure = "landform's plan has failed";

/** Plan with landform. Like every watched plan, it takes no lock and writes nothing to the backend. */
export async function planWithLandform(
  options: WatchOptions,
  { signal, copy }: Pick<Session, "signal" | "copy">,
): Promise<OwnPlan | Obstacle> {
  const start = performance.now();
  const watch = new PlanWatch(options);
  const stop = (): void => void watch.close();
  signal.addEventListener("abort", stop);
  try {
    const { project, plan, diagnostics = [], secrets = [] } = (signal.aborted ? undefined : await watch.plan()) ?? {};
    if (!project || !plan || hasErrors(diagnostics)) return failureOf(ownFailure, diagnostics);
    const seconds = (performance.now() - start) / 1000;
    const outputs = plan.outputChanges.filter(({ action }) => action !== "no-op");
    const changes = plan.changes.filter(hasEffect).length + outputs.length;
    const additions = additionsIn(plan).map((each) => hideKeys(each, project));
    const hasTemporaryPaths = [...plan.changes.map(({ change }) => change), ...outputs]
      .filter(({ action }) => action === "update" || isReplace(action))
      .some(({ after }) => textsIn(after).some((text) => text.includes(path.basename(copy.temporary))));
    const entries = await entriesOf(plan, project);
    return entries ? { kind: "plan", ...entries, secrets, changes, hasTemporaryPaths, additions, seconds } : tooLarge;
  } finally {
    signal.removeEventListener("abort", stop);
    await watch.close();
  }
}

/** Undefined if the plan is too large. */
async function entriesOf(plan: Plan, project: Project): Promise<Omit<OwnEntries, "secrets"> | undefined> {
  const sides = [
    ...[...plan.drift, ...plan.changes].map(
      ({ address, deposedKey, change }) =>
        [objectAddress(formatAbsResourceInstance(address), deposedKey), change] as const,
    ),
    ...plan.outputChanges.map((change) => [`output.${change.name}`, change] as const),
  ];
  const entries = await entriesOfPlan(plan, project);
  if (entries === undefined) return undefined;
  const hidden = hideConcealed(plan);
  const concealed = hidden === plan ? entries : await entriesOfPlan(hidden, project);
  const types = new Map(
    sides.map(([address, { before, after }]) => [address, { before: before.type, after: after.type }]),
  );
  return concealed && { entries, concealed, types, hideKeys: (text) => hideKeys(text, project) };
}

function additionsIn({ changes, exact }: Plan): readonly string[] {
  const conditional = changes.flatMap((each) => {
    const condition = formatCondition(each);
    const verb = isReplace(each.change.action) ? "replaced" : "created";
    return condition ? `${formatAbsResourceInstance(each.address)} is ${verb} ${condition}.` : [];
  });
  const deletes = changes.some(
    ({ address, change: { action } }) =>
      address.resource.mode === "managed" && (action === "delete" || isReplace(action)),
  );
  return deletes && exact !== true ? [...conditional, aroundDeletions] : conditional;
}

const aroundDeletions =
  "The plan deletes or replaces objects. If a deletion fails, landform retries it after the updates that may unblock it. If a new object needs the cloud name of a deleted one, such as a bucket's name, its creation waits for that deletion.";
