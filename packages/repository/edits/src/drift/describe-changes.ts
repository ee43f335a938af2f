import { formatAbsResourceInstance } from "@landform/addrs";
import { isWhollyKnown, objectValue, tupleValue, type Value } from "@landform/cty";
import { isSameValue, undoneDrift } from "@landform/plan";
import { explainPlan, hideKeys } from "@landform/project";
import type { Draft, FileChange } from "../files/draft.js";
import type { OtherEnvironments } from "../proof/other-environments.js";
import type { Planned } from "../proof/planned.js";
import { namesOf, settlingBlocks } from "../proof/reached.js";
import type { DriftFilter } from "./drift-options.js";
import { attributeText, type Crowd, type DriftedRoot, type DriftedValue, type ValueProgress } from "./drifted-root.js";
import { ignoreRule, isIgnoredBySameRule } from "./ignore-rule.js";
import { reasonValueWasNotKept } from "./left-reason.js";
import { driftInComputedAttributes } from "./reported-changes.js";
import type {
  DriftChange,
  DriftFile,
  DriftPlace,
  LeftDrift,
  PendingObject,
  StaleComment,
  WiderEdit,
} from "./result.js";
import { findWhereSecretIsSet } from "./secret-place.js";
import { staleDescriptions } from "./stale-descriptions.js";
import { inlineLiteral } from "./text/literal.js";
import { PlanTracer } from "./trace/plan-tracer.js";
import { decodedJson, isZero, listOf, membersOf, valueAtPath } from "./values/parts.js";
import { patchesBetween } from "./values/patch.js";

/** The outcome for each value of a root. `draft` has all edits that were kept. */
export async function describeChanges(
  root: DriftedRoot,
  draft: Draft,
  environments: OtherEnvironments<DriftedRoot>,
  mask: (file: FileChange) => DriftFile,
): Promise<readonly DriftChange[]> {
  const { name, current, first, secrets } = root;
  const hide = (text: string): string => hideKeys(text, first.project);
  const tracer = await PlanTracer.open(root, draft);
  const explainer = await explainPlan(current.project, current.plan, root.schemas);
  const whereSet = (drifted: DriftedValue): DriftPlace | undefined =>
    findWhereSecretIsSet(drifted, explainer, current.project, tracer.code);
  const open = new Map(root.driftedValuesUndoneBy(current).map((drifted) => [drifted.id, drifted]));
  const inRoot = name === undefined ? {} : { root: name };
  const deleted = undoneDrift(first.plan)
    .filter(({ isDeleted, drift }) => isDeleted && root.filter(drift.address, undefined))
    .map(({ drift }): DriftChange => {
      const left = { reason: "deleted", detail: "The next apply creates it again." } as const;
      return {
        ...inRoot,
        address: hide(formatAbsResourceInstance(drift.address)),
        summary: "deleted",
        isSecret: false,
        left,
      };
    });
  const describe = ({ change, outside }: DriftedValue, isHidden: boolean): DriftChange => {
    const isSecret = isHidden || secrets.forbids("show", change, outside);
    const { planned, found } = outside;
    return {
      ...inRoot,
      address: hide(formatAbsResourceInstance(change.address)),
      attribute: attributeText(outside.path),
      summary: isSecret ? "(sensitive value)" : describeValueChange(planned, outside.wanted),
      isSecret,
      ...(!isSecret && planned && isWhollyKnown(planned) && { planned: asJson(planned) }),
      ...(!isSecret && found && { found: asJson(found) }),
    };
  };
  const widerOf = ({ objects, hidden, environments, changes }: NonNullable<ValueProgress["wider"]>): WiderEdit => ({
    objects: [...objects, ...hidden.map((address) => `${address} (known after apply)`)].map(hide),
    environments: namesOf(environments),
    files: changes.map(mask).map(({ path, before, after, masked }) => ({ path, before, after, ...masked })),
  });
  const changed = driftInComputedAttributes(root).map(
    (value): DriftChange => ({ ...describe(value, false), left: onlyReported }),
  );
  for (const progress of root.progress.values()) {
    const { drifted, editedAt, wider } = progress;
    const remaining = open.get(drifted.id);
    const common = wider && (remaining || wider.changes.length === 0) ? { wider: widerOf(wider) } : {};
    if (remaining === undefined) {
      const comments = commentsToCheck(progress, tracer);
      const edit = { ...(editedAt && { place: editedAt }), ...(comments.length > 0 && { comments }) };
      changed.push({ ...describe(drifted, false), ...edit, ...common });
      continue;
    }
    const { reason, detail, place, isScanned, sideEffects, shownFor } = reasonValueWasNotKept(
      root,
      remaining,
      progress,
      tracer,
      whereSet,
    );
    const hasSameRule = shownFor?.root === root && isIgnoredBySameRule(drifted, shownFor.value, tracer);
    const ignore = hasSameRule ? undefined : await ignoreRule(root, drifted, tracer, environments);
    const rootBlocks = shownFor ? [] : settlingBlocks(sideEffects?.environments ?? []);
    const example = shownFor && objectNameOf(shownFor);
    const left = {
      reason,
      detail: example ? `An edit here would change more than this value, as shown for ${example}.` : hide(detail),
      ...(example && { shownFor: example }),
      ...(rootBlocks.length > 0 && { rootBlocks }),
      ...(isScanned && { isScanned }),
      ...(ignore && { ignore }),
    };
    changed.push({ ...describe(drifted, reason === "secret"), ...(place && { place }), ...common, left });
  }
  const order = ({ address, attribute = "" }: DriftChange): string => `${address} ${attribute}`;
  return [...changed, ...deleted].sort((a, b) => (order(a) < order(b) ? -1 : 1));
}

function objectNameOf({ root, value }: NonNullable<Crowd["shownFor"]>): string {
  const address = hideKeys(formatAbsResourceInstance(value.change.address), root.first.project);
  return root.name === undefined ? address : `${root.name}:${address}`;
}

/** The selected objects that the plan changes, except those in `listed`. */
export function pendingObjects(
  root: string | undefined,
  { plan, project }: Planned,
  filter: DriftFilter,
  listed: readonly DriftChange[] = [],
): readonly PendingObject[] {
  const changed = plan.changes.filter(
    ({ address, change }) => !["no-op", "read"].includes(change.action) && filter(address, undefined),
  );
  const addresses = new Set(changed.map(({ address }) => hideKeys(formatAbsResourceInstance(address), project)));
  for (const { address } of listed) addresses.delete(address);
  return Array.from(addresses, (address) => ({ ...(root !== undefined && { root }), address }));
}

/** The comments on the lines that were edited for a value, and the prose in its object's block that states the old value. */
function commentsToCheck({ drifted, comments }: ValueProgress, tracer: PlanTracer): readonly StaleComment[] {
  const block = tracer.blockOf(drifted.change);
  const all = [...comments, ...(block ? staleDescriptions(block, drifted.outside, tracer.code) : [])];
  return [...new Map(all.map((place) => [`${place.file}:${place.line}`, place])).values()];
}

const onlyReported: LeftDrift = {
  reason: "reported",
  detail:
    "The provider reports this drift but plans no change for it, so the next update of the object may undo it. Make the change in the code too.",
};

function asJson(value: Value): unknown {
  return JSON.parse(inlineLiteral(value, "json"));
}

/** A change as text, such as `2 → 5`. For a collection or a JSON document, it has only the parts that differ. */
function describeValueChange(planned: Value | undefined, wanted: Value | undefined): string {
  const from = decodedJson(planned) ?? planned;
  const to = decodedJson(wanted) ?? wanted;
  const parts = patchesBetween(from, to, isSameValue).map((patch) => {
    const keys = patch.path.filter((step) => typeof step === "string");
    const label = keys.length === 0 ? "" : `${keys.join(".")} `;
    const old = valueAtPath(from, patch.path);
    if (patch.kind === "add") return `${label}+ ${formatBriefly(patch.value)}`;
    const isElement = typeof patch.path.at(-1) === "object";
    if (patch.kind === "remove")
      return label + (isElement ? `- ${formatBriefly(old)}` : `${formatBriefly(old)} → (none)`);
    return `${label}${formatBriefly(old)} → ${formatBriefly(patch.value)}`;
  });
  return parts.join(", ") || `${formatBriefly(planned)} → ${formatBriefly(wanted)}`;
}

function formatBriefly(value: Value | undefined): string {
  const withoutZeros = (whole: Value): Value => {
    const members = whole.type.kind === "object" ? membersOf(whole) : undefined;
    const elements = listOf(whole);
    if (elements) return tupleValue(elements.map(withoutZeros));
    const kept = [...(members ?? [])].filter(([, member]) => !isZero(member));
    return members ? objectValue(new Map(kept.map(([key, member]) => [key, withoutZeros(member)]))) : whole;
  };
  return value === undefined || value.kind === "null" ? "(none)" : inlineLiteral(withoutZeros(value), "hcl");
}
