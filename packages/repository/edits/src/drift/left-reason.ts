import { abridge, type SourceRange } from "@landform/diagnostics";
import { rivalsBehind } from "@landform/engine";
import type { DriftedRoot, DriftedValue, Refusal, ValueProgress } from "./drifted-root.js";
import { type DriftPlace, deadEndReasons } from "./result.js";
import type { PlanTracer } from "./trace/plan-tracer.js";
import type { DeadEnd } from "./trace/trace-context.js";
import { isToolTimestamp } from "./values/timestamps.js";

/** The reason to report for a value that no edit keeps. `whereSet` finds the line on which a secret is set. */
export function reasonValueWasNotKept(
  root: DriftedRoot,
  drifted: DriftedValue,
  { refusals }: ValueProgress,
  tracer: PlanTracer,
  whereSet: (secret: DriftedValue) => DriftPlace | undefined,
): Refusal & { readonly isScanned?: boolean } {
  const { change, outside } = drifted;
  const placeOf = ({ filename, start }: SourceRange): DriftPlace => ({
    file: tracer.code.originalPath(filename),
    line: start.line,
  });
  const results = tracer.trace(change, outside);
  const deadEnds = results.filter(
    (result): result is DeadEnd => result.kind === "deadEnd" && result.range.filename !== "",
  );
  const deadEnd = deadEndReasons.flatMap((reason) => deadEnds.filter((each) => each.reason === reason))[0];
  const [edit] = results.flatMap((result) => (result.kind === "edits" ? result.edits : []));
  const isSecret = outside.isSecret || deadEnd?.reason === "secret";
  const end = (isSecret ? whereSet(drifted) : undefined) ?? (deadEnd && placeOf(deadEnd.range));
  const place = edit ? { file: edit.file, line: edit.line } : end;
  if (outside.isSecret) return { reason: "secret", detail: explainWhyNotEditable({ reason: "secret" }), place };
  if (root.secrets.isMarked(change, outside))
    return { reason: "secret", detail: "The value has the text of a sensitive value.", place };
  if (root.secrets.forbids("write", change, outside))
    return { reason: "secret", detail: "The value looks like a secret.", place, isScanned: true };
  const rivals = rivalsBehind(outside, change, root.current.plan);
  if (rivals.length > 0)
    return {
      reason: "rival",
      detail: `The value is also managed by ${abridge(rivals, 3).join(", ")}. Manage it in only one of these blocks, or ignore it here.`,
    };
  if (isToolTimestamp(outside))
    return {
      reason: "timestamp",
      detail: "The value looks like a timestamp that a tool sets. Ignore it, because it will change again.",
    };
  if (outside.planned?.kind === "unknown")
    return {
      reason: "reference",
      detail: "The value depends on another change, and is known only after apply.",
      place,
    };
  if (outside.fate === "overwritten")
    return { reason: "pending", detail: "The code has a change of this value that is not applied yet.", place };
  const withSideEffects = refusals.find(({ reason }) => reason !== "unproved");
  if (withSideEffects) return withSideEffects;
  if (deadEnd && (refusals.length === 0 || decisiveReasons.includes(deadEnd.reason)))
    return { reason: deadEnd.reason, detail: explainWhyNotEditable(deadEnd), place: end };
  return refusals[0] ?? { reason: "computed", detail: explainWhyNotEditable({ reason: "computed" }), place };
}

/** The reasons that are reported in preference to a failed edit, because they explain more. */
const decisiveReasons: readonly DeadEnd["reason"][] = ["secret", "given", "reference", "condition", "operand"];

function explainWhyNotEditable({ reason, name }: Pick<DeadEnd, "reason" | "name">): string {
  return {
    secret: "The value is sensitive, or comes from a sensitive value.",
    given: `The value comes from var.${name}, which is not set in a file.`,
    reference: `The value comes from ${name}.`,
    condition: `Keeping it would change the result of a condition${name ? ` on ${name}` : ""}, so decide yourself how to edit the code.`,
    operand: `The value is computed from ${name}, which other code reads too.`,
    program: "The value is written in a TypeScript program.",
    generated: "The value is written in a generated file.",
    downloaded: "The value is written in a downloaded module.",
    computed: "The value is computed in a way that cannot be reversed.",
  }[reason];
}
