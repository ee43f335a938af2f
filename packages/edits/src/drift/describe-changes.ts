import path from "node:path";
import { formatAbsResourceInstance } from "@landform/addrs";
import { isWhollyKnown, objectValue, type Path, plainKey, tupleValue, type Value } from "@landform/cty";
import type { SourceRange } from "@landform/diagnostics";
import { isValidIdentifier, quoteText } from "@landform/hcl";
import { isSameValue, undoneDrift } from "@landform/plan";
import { hideKeys } from "@landform/project";
import type { Draft } from "../files/draft.js";
import { attributeText, type DriftedRoot, type Leaf, type Progress, type Refusal } from "./drifted-root.js";
import { directoryOf } from "./planned.js";
import type { DriftChange, DriftPlace, LeftDrift } from "./result.js";
import { inlineLiteral } from "./text/literal.js";
import { PlanTracer } from "./trace/plan-tracer.js";
import type { Stop } from "./trace/site.js";
import { isMirror } from "./values/mirrors.js";
import { decodedJson, isZero, listOf, membersOf, partAt } from "./values/parts.js";
import { wishesBetween } from "./values/wish.js";

/** The outcome for each value of a root. `draft` has all edits that were kept. */
export async function describeChanges(root: DriftedRoot, draft: Draft): Promise<readonly DriftChange[]> {
  const { name, current, first, secrets } = root;
  const hide = (text: string): string => hideKeys(text, first.project);
  const tracer = await PlanTracer.open(current, root.schemas, draft);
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
  const changed = Array.from(root.progress.values(), (progress): DriftChange => {
    const { change, outside, id } = progress.leaf;
    const remaining = open.get(id);
    const refusal = remaining && refusalOf(root, remaining, progress, tracer);
    const isSecret = refusal?.reason === "secret" || secrets.forbids("show", change, outside);
    const place = refusal ? refusal.place : progress.editedAt;
    const { planned, found } = outside;
    return {
      ...inRoot,
      address: hide(formatAbsResourceInstance(change.address)),
      attribute: attributeText(outside.path),
      summary: isSecret ? "(sensitive value)" : summaryOf(planned, outside.wanted),
      isSecret,
      ...(!isSecret && planned && isWhollyKnown(planned) && { planned: asJson(planned) }),
      ...(!isSecret && found && { found: asJson(found) }),
      ...(place && { place }),
      ...(refusal && {
        left: {
          reason: refusal.reason,
          detail: hide(refusal.detail),
          ...ignoreRule(root, progress.leaf, tracer, hide),
        },
      }),
    };
  });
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

function refusalOf(root: DriftedRoot, { change, outside }: Leaf, { refusals }: Progress, tracer: PlanTracer): Refusal {
  const placeOf = ({ filename, start }: SourceRange): DriftPlace => ({
    file: tracer.code.origin(filename),
    line: start.line,
  });
  const ways = tracer.waysFor(change, outside);
  const stops = ways.filter((way): way is Stop => way.kind === "stop" && way.range.filename !== "");
  const stop = stopOrder.flatMap((reason) => stops.filter((each) => each.reason === reason))[0];
  const [edit] = ways.flatMap((way) => (way.kind === "edits" ? way.edits : []));
  const place = edit ? { file: edit.file, line: edit.line } : stop && placeOf(stop.range);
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
  if (!shared && stop && isTelling)
    return { reason: stop.reason, detail: stopDetail(stop), place: placeOf(stop.range) };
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

/** For the resource's own block if the user can edit it, and otherwise for `landform.hcl`. */
function ignoreRule(
  root: DriftedRoot,
  { change, outside }: Leaf,
  tracer: PlanTracer,
  hide: (text: string) => string,
): Pick<LeftDrift, "ignore"> {
  const [attribute = ""] = outside.path.map(plainKey);
  const schema = root.schemas.blockOf(change.provider.provider, change.address.resource);
  // The provider plans a mirror from its argument, whatever a rule says.
  if (isMirror(schema?.attributes.get(String(attribute)))) return {};
  const setting = `ignore_changes = [${ignoredPath(outside.path)}]`;
  const range = tracer.blockOf(change)?.range;
  const ownership = range && tracer.code.ownership(range.filename);
  if (range && ownership && "file" in ownership && !ownership.file.endsWith(".json"))
    return { ignore: { rule: `lifecycle { ${setting} }`, file: ownership.file, line: range.start.line } };
  const rule = `lifecycle "${quoteText(hide(formatAbsResourceInstance(change.address)))}" { ${setting} }`;
  return { ignore: { rule, file: path.join(directoryOf(root.first), "landform.hcl") } };
}

function ignoredPath(steps: Path): string {
  const texts = steps.map((step) => {
    const key = plainKey(step) ?? "";
    if (typeof key === "number") return `[${key}]`;
    return step.kind === "attribute" && isValidIdentifier(key) ? `.${key}` : `["${quoteText(key)}"]`;
  });
  return texts.join("").slice(1);
}
