import { isDeepStrictEqual } from "node:util";
import { changesBeyondReview, type PlannedRoot, toRecordedRoot } from "@landform/ci";
import { abridge } from "@landform/diagnostics";
import type { Diagnostic, LandformPlan, PlanDocument } from "landform";
import { contentOf, hideKeys, isSafeToRepeat, repeatRiskAt, type TiedChanges } from "landform/internal";

type ResourceChange = NonNullable<PlanDocument["resource_changes"]>[number];

/** An operation that an interrupted apply began, and of which the journal has no result. */
export interface OpenOperation {
  readonly address: string;
  readonly action: string;
  /** A create of an object that cannot exist twice, so nobody needs to look for it. */
  readonly isLocal?: boolean;
}

/** The operations that `warnings` list, without the creates that `plan` may repeat unattended. */
export function openOperations(warnings: readonly Diagnostic[], plan: LandformPlan): readonly OpenOperation[] {
  const all = warnings.flatMap(({ extra }) => (extra?.kind === "interruptedRun" ? extra.unknown : []));
  const distinct = [
    ...new Map(all.map((operation) => [`${operation.address} ${operation.action}`, operation])).values(),
  ];
  const content = contentOf(plan);
  return distinct.flatMap(({ address, action }) => {
    if (content === undefined || (action !== "create" && action !== "replace")) return { address, action };
    if (isSafeToRepeat(address, content.plan, content.project)) return [];
    return { address, action, isLocal: repeatRiskAt(address, content.project.root) !== "duplicate" };
  });
}

/**
 * Why `plan` must not be applied unattended, or undefined if it may. An update or a delete that the refreshed plan no
 * longer needs has finished. Nothing can tell that of a create, unless somebody has found the object, and imports or keeps it.
 */
export function unknownOutcomes(open: readonly OpenOperation[], plan: PlanDocument): string | undefined {
  const planned = new Set(changesOf(plan).map(({ address }) => address));
  const found = new Set(
    (plan.resource_changes ?? [])
      .filter(({ change }) => change.importing !== undefined || ["no-op", "update"].includes(change.actions.join()))
      .map(({ address }) => address),
  );
  const unknown = open.filter(({ address, action }) =>
    action === "create" ? !found.has(address) : action === "replace" || planned.has(address),
  );
  if (unknown.length === 0) return undefined;
  const section = (group: readonly OpenOperation[], advice: string) =>
    group.length === 0 ? [] : `${listOf(group.map(({ address, action }) => `${address} (${action})`))}\n${advice}`;
  const { local = [], remote = [] } = Object.groupBy(unknown, ({ isLocal }) => (isLocal ? "local" : "remote"));
  const sections = [
    section(
      remote,
      "Look for these objects. If one was created, delete it before you approve, or discard this run and import it. Otherwise it is created twice.",
    ),
    section(
      local,
      "These objects cannot exist twice, but their provisioners or actions may have run, or other objects may hold their values. Check that before you approve.",
    ),
  ].flat();
  return `An apply was interrupted, and it is not known how these operations ended:\n${sections.join("\n\n")} If you have dealt with them, you can also discard this run and dismiss the notice on the workspace's page.`;
}

/** `reason` without the secret instance keys of `plan`. It reaches logs, notifications and pull requests. */
export function shownReason(reason: string, plan: LandformPlan): string {
  const content = contentOf(plan);
  return content === undefined ? reason : hideKeys(reason, content.project);
}

export interface ComparedPlan {
  readonly document: PlanDocument;
  readonly changes: PlannedRoot;
}

/**
 * Why `rest`, which was planned after an interruption, is not covered by the approval of `approved`. Besides the rule of
 * pull requests, an object that the interrupted apply has touched is not changed again unattended.
 */
export function unapprovedChanges(approved: ComparedPlan, rest: ComparedPlan): string | undefined {
  if ((approved.document.action_invocations?.length ?? 0) > 0)
    return "The apply was interrupted, and its plan invokes actions. It is not known which of them have run.";
  if (rest.document.deferred_changes?.length && !approved.document.deferred_changes?.length)
    return "The apply was interrupted, and the new plan leaves changes to another round.";
  const differing = new Set(
    changesBeyondReview([toRecordedRoot(approved.changes)], rest.changes).map(({ address }) => address),
  );
  const vanished = vanishedObjects(approved.document, rest.document);
  const touched = differingObjects(approved.document, rest.document);
  for (const { address, change } of changesOf(rest.document))
    if (vanished.has(address) || (touched.has(address) && change.before)) differing.add(address);
  if (differing.size === 0) return undefined;
  const actions = new Map(changesOf(rest.document).map(({ address, change }) => [address, change.actions.join(", ")]));
  const list = listOf(
    [...differing].map((address) => (actions.has(address) ? `${address} (${actions.get(address)})` : address)),
  );
  return `The apply was interrupted, and the new plan has changes that differ from the approved ones:\n${list}`;
}

/** Why applying `rest` would have another result than `approved`, whose tied changes are `tied`. */
export function brokenTies(tied: TiedChanges, approved: PlanDocument, rest: PlanDocument): string | undefined {
  const after = currentByAddress(rest.resource_changes);
  const plans = (address: string, action: string): boolean =>
    after.get(address)?.actions.some((each) => each === action) === true;
  const finished = finishedObjects(approved, rest);
  const lost = tied.triggered.filter((address) => !finished.has(address) && !plans(address, "create"));
  if (lost.length > 0)
    return `The apply was interrupted, and the new plan lacks these replacements by replace_triggered_by:\n${listOf(lost)}\nIf the log does not show them as replaced or kept, discard this run and start one with -replace.`;
  const isLeft = (address: string): boolean => plans(address, "create") || plans(address, "update");
  const split = tied.ephemeralUsers.filter((users) => users.some(isLeft) && !users.every(isLeft)).flat();
  if (split.length === 0) return undefined;
  return `The apply was interrupted, and only some of these users of an ephemeral value have got it:\n${listOf(split)}\nIf the value is generated, the others would get another one. In that case, discard this run and write the value to all of them again.`;
}

/** Whether `rest` goes beyond the changes that `approved` was to make in its own round. */
export function exceedsRound({ changes: approved }: ComparedPlan, rest: ComparedPlan): boolean {
  const changes = approved.changes.filter(({ isDeferred }) => !isDeferred);
  return changesBeyondReview([toRecordedRoot({ ...approved, changes })], rest.changes).length > 0;
}

/**
 * The addresses that `approved` does not change, or that its interrupted apply has changed. A deferred object is neither,
 * and a difference that only the refresh of `rest` has found is not the work of that apply.
 */
export function finishedObjects(approved: PlanDocument, rest: PlanDocument): ReadonlySet<string> {
  const [refreshed, drifted] = [currentByAddress(rest.resource_changes), currentByAddress(rest.resource_drift)];
  const isAsBefore = (address: string, before: unknown): boolean =>
    [refreshed, drifted].some((changes) => isDeepStrictEqual(changes.get(address)?.before, before));
  const finished = [...currentByAddress(approved.resource_changes)].filter(
    ([address, { actions, before }]) => actions[0] === "no-op" || !isAsBefore(address, before),
  );
  return new Set(finished.map(([address]) => address));
}

/** The addresses of the objects that are replaced only because of `-replace`, which may have been a pattern. */
export function requestedReplacements(plan: PlanDocument): readonly string[] {
  return changesOf(plan)
    .filter(({ action_reason }) => action_reason === "replace_by_request")
    .map(({ address }) => address);
}

function changesOf({ resource_changes = [] }: PlanDocument): readonly ResourceChange[] {
  return resource_changes.filter(
    ({ mode, change, previous_address }) =>
      mode === "managed" &&
      (change.actions[0] !== "no-op" || change.importing !== undefined || previous_address !== undefined),
  );
}

function currentByAddress(changes: readonly ResourceChange[] = []): ReadonlyMap<string, ResourceChange["change"]> {
  return new Map(changes.flatMap(({ address, deposed, change }) => (deposed ? [] : [[address, change] as const])));
}

/** The objects that `rest` changes, and that are no longer as the approved plan saw them. */
function differingObjects(approved: PlanDocument, rest: PlanDocument): ReadonlySet<string> {
  const seen = currentByAddress(changesOf(approved));
  const differing = [...currentByAddress(changesOf(rest))].filter(
    ([address, { before }]) => !isDeepStrictEqual(before, seen.get(address)?.before),
  );
  return new Set(differing.map(([address]) => address));
}

/** Objects that the state has and the provider no longer finds. One that was just created may only not be visible yet. */
function vanishedObjects(approved: PlanDocument, rest: PlanDocument): ReadonlySet<string> {
  const gone = ({ resource_drift = [] }: PlanDocument) =>
    resource_drift.filter(({ change }) => change.actions[0] === "delete");
  const known = new Map(gone(approved).map(({ address, change }) => [address, change.before]));
  const vanished = gone(rest).filter(({ address, change }) => !isDeepStrictEqual(change.before, known.get(address)));
  return new Set(vanished.map(({ address }) => address));
}

function listOf(items: readonly string[]): string {
  return abridge(items, 20)
    .map((item) => `  - ${item}\n`)
    .join("");
}
