import { formatAbsResourceInstance } from "@landform/addrs";
import { isWhollyKnown, objectValue, tupleValue, type Value } from "@landform/cty";
import type { SourceRange } from "@landform/diagnostics";
import { isSameValue, undoneDrift } from "@landform/plan";
import { explainPlan, hideKeys } from "@landform/project";
import type { Draft } from "../files/draft.js";
import type { OtherEnvironments } from "../proof/other-environments.js";
import { attributeText, type DriftedRoot, type Leaf, type Progress, type Refusal } from "./drifted-root.js";
import { ignoreRule } from "./ignore-rule.js";
import type { DriftChange, DriftPlace } from "./result.js";
import { secretPlace } from "./secret-place.js";
import { inlineLiteral } from "./text/literal.js";
import { PlanTracer } from "./trace/plan-tracer.js";
import type { Stop } from "./trace/site.js";
import { decodedJson, isZero, listOf, membersOf, partAt } from "./values/parts.js";
import { wishesBetween } from "./values/wish.js";

/** The outcome for each value of a root. `draft` has all edits that were kept. */
export async function describeChanges(
  root: DriftedRoot,
  draft: Draft,
  environments: OtherEnvironments<DriftedRoot>,
): Promise<readonly DriftChange[]> {
  const { name, current, first, secrets } = root;
  const hide = (text: string): string => hideKeys(text, first.project);
  const tracer = await PlanTracer.open(root, draft);
  const explainer = await explainPlan(current.project, current.plan, root.schemas);
  const whereSet = (leaf: Leaf): DriftPlace | undefined => secretPlace(leaf, explainer, current.project, tracer.code);
  const open = new Map(root.leavesOf(current).map((leaf) => [leaf.id, leaf]));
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
  const changed: DriftChange[] = [];
  for (const progress of root.progress.values()) {
    const { change, outside, id } = progress.leaf;
    const remaining = open.get(id);
    const refusal = remaining && refusalOf(root, remaining, progress, tracer, whereSet);
    const ignore = refusal && (await ignoreRule(root, progress.leaf, tracer, environments));
    const isSecret = refusal?.reason === "secret" || secrets.forbids("show", change, outside);
    const place = refusal ? refusal.place : progress.editedAt;
    const { planned, found } = outside;
    changed.push({
      ...inRoot,
      address: hide(formatAbsResourceInstance(change.address)),
      attribute: attributeText(outside.path),
      summary: isSecret ? "(sensitive value)" : summaryOf(planned, outside.wanted),
      isSecret,
      ...(!isSecret && planned && isWhollyKnown(planned) && { planned: asJson(planned) }),
      ...(!isSecret && found && { found: asJson(found) }),
      ...(place && { place }),
      ...(refusal && { left: { reason: refusal.reason, detail: hide(refusal.detail), ...(ignore && { ignore }) } }),
    });
  }
  const order = ({ address, attribute = "" }: DriftChange): string => `${address} ${attribute}`;
  return [...changed, ...deleted].sort((a, b) => (order(a) < order(b) ? -1 : 1));
}

function asJson(value: Value): unknown {
  return JSON.parse(inlineLiteral(value, "json"));
}

/** Of a collection or a document, only the parts that differ. */
function summaryOf(planned: Value | undefined, wanted: Value | undefined): string {
  const [from, to] = [decodedJson(planned) ?? planned, decodedJson(wanted) ?? wanted];
  const parts = wishesBetween(from, to, isSameValue).map((wish) => {
    const keys = wish.path.filter((step) => typeof step === "string");
    const label = keys.length === 0 ? "" : `${keys.join(".")} `;
    const old = partAt(from, wish.path);
    if (wish.kind === "add") return `${label}+ ${shown(wish.value)}`;
    const isElement = typeof wish.path.at(-1) === "object";
    if (wish.kind === "remove") return label + (isElement ? `- ${shown(old)}` : `${shown(old)} → (none)`);
    return `${label}${shown(old)} → ${shown(wish.value)}`;
  });
  return parts.join(", ") || `${shown(planned)} → ${shown(wanted)}`;
}

function shown(value: Value | undefined): string {
  const withoutZeros = (whole: Value): Value => {
    const [members, elements] = [whole.type.kind === "object" ? membersOf(whole) : undefined, listOf(whole)];
    if (elements) return tupleValue(elements.map(withoutZeros));
    const kept = [...(members ?? [])].filter(([, member]) => !isZero(member));
    return members ? objectValue(new Map(kept.map(([key, member]) => [key, withoutZeros(member)]))) : whole;
  };
  return value === undefined || value.kind === "null" ? "(none)" : inlineLiteral(withoutZeros(value), "hcl");
}

function refusalOf(
  root: DriftedRoot,
  leaf: Leaf,
  { refusals }: Progress,
  tracer: PlanTracer,
  whereSet: (secret: Leaf) => DriftPlace | undefined,
): Refusal {
  const { change, outside } = leaf;
  const placeOf = ({ filename, start }: SourceRange): DriftPlace => ({
    file: tracer.code.origin(filename),
    line: start.line,
  });
  const ways = tracer.waysFor(change, outside);
  const stops = ways.filter((way): way is Stop => way.kind === "stop" && way.range.filename !== "");
  const stop = stopOrder.flatMap((reason) => stops.filter((each) => each.reason === reason))[0];
  const [edit] = ways.flatMap((way) => (way.kind === "edits" ? way.edits : []));
  const isSecret = outside.isSecret || stop?.reason === "secret";
  const end = (isSecret ? whereSet(leaf) : undefined) ?? (stop && placeOf(stop.range));
  const place = edit ? { file: edit.file, line: edit.line } : end;
  if (outside.isSecret) return { reason: "secret", detail: stopDetail({ reason: "secret" }), place };
  if (root.secrets.forbids("write", change, outside))
    return { reason: "secret", detail: "The value has the text of a sensitive value, or looks like a secret.", place };
  if (outside.planned?.kind === "unknown")
    return {
      reason: "reference",
      detail: "The value depends on another change, and is known only after apply.",
      place,
    };
  if (outside.fate === "overwritten")
    return { reason: "pending", detail: "The code has a change of this value that is not applied yet.", place };
  const shared = refusals.find(({ reason }) => reason !== "unproved");
  const isTelling =
    stop !== undefined && (refusals.length === 0 || ["secret", "given", "reference"].includes(stop.reason));
  if (!shared && stop && isTelling) return { reason: stop.reason, detail: stopDetail(stop), place: end };
  return shared ?? refusals[0] ?? { reason: "computed", detail: stopDetail({ reason: "computed" }), place };
}

/** A trace can end in several places. These reasons come first that say most about what to do. */
const stopOrder: readonly Stop["reason"][] = [
  "secret",
  "given",
  "reference",
  "program",
  "generated",
  "downloaded",
  "computed",
];

function stopDetail({ reason, name }: Pick<Stop, "reason" | "name">): string {
  return {
    secret: "The value is sensitive, or comes from a sensitive value.",
    given: `The value comes from var.${name}, which is not set in a file.`,
    reference: `The value comes from ${name}.`,
    program: "The value is written in a TypeScript program.",
    generated: "The value is written in a generated file.",
    downloaded: "The value is written in a downloaded module.",
    computed: "The value is computed in a way that cannot be reversed.",
  }[reason];
}
