import { plainKey } from "@landform/cty";
import type { SourceRange } from "@landform/diagnostics";
import type { Origin } from "@landform/plan";
import type { Explainer, Project } from "@landform/project";
import type { DriftedValue } from "./drifted-root.js";
import type { DriftPlace } from "./result.js";
import type { OwnCode } from "./trace/own-code.js";

/**
 * The line on which a secret is set. The tracer stops at the first sensitive value, so this uses the plan's explanation
 * instead. It follows the value back as long as it has a single origin, or a single one that leads to a sensitive
 * variable.
 */
export function findWhereSecretIsSet(
  { change, outside }: DriftedValue,
  explainer: Explainer,
  { root }: Project,
  code: OwnCode,
): DriftPlace | undefined {
  const keys = outside.path.map(plainKey);
  const [written] = explainer.resource(change).causes.flatMap((cause) => {
    if (cause.kind !== "attribute") return [];
    const overlaps = cause.path.slice(0, keys.length).every((step, at) => plainKey(step) === keys[at]);
    return overlaps ? (cause.written ?? []) : [];
  });
  const declarations = [...root.module.variables.values()].flatMap(({ sensitive, range }) => (sensitive ? range : []));
  const isSensitive = ({ range, from }: Origin): boolean =>
    declarations.some((each) => each === range) || from.some(isSensitive);
  const follow = (range: SourceRange, origins: readonly Origin[]): DriftPlace => {
    const [origin, ...others] = origins.length > 1 ? origins.filter(isSensitive) : origins;
    if (origin === undefined || others.length > 0)
      return { file: code.originalPath(range.filename), line: range.start.line };
    const { setBy } = origin;
    if (setBy?.kind === "file" && code.source(setBy.filename))
      return { file: code.originalPath(setBy.filename), line: setBy.line };
    return follow(origin.range ?? range, origin.from);
  };
  return written && follow(written.range, written.origins);
}
