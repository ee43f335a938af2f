import {
  applyPath,
  formatPath,
  markAtPaths,
  type Path,
  rawEquals,
  stringValue,
  transformValue,
  type Value,
  withMarks,
  withoutMarksDeep,
} from "@landform/cty";
import type { Change, OutputChange, Plan, ResourceInstanceChange } from "../plan.js";
import { elementsOf, outermost } from "./conceal-plan.js";
import { withChanges } from "./hide-concealed.js";

const placeholder = stringValue("(hidden)");
const concealed: ReadonlySet<string> = new Set(["concealed"]);

/** Whether `plan` changes or removes a stored value. */
export function hasOldValues({ changes, drift, outputChanges }: Plan): boolean {
  const all = [...[...changes, ...drift].map(({ change }) => change), ...outputChanges];
  return all.some(({ action, before }) => action !== "no-op" && before.kind !== "null");
}

/**
 * `plan` without the old values that it changes or removes, for display only. A mark hides both sides of a change, so a
 * text that gets a new value is replaced instead. Outputs record no dependencies, so they are always doubtful.
 */
export function hideOldValues<P extends Plan>(
  plan: P,
  isDoubtful: (resource: ResourceInstanceChange) => boolean = () => true,
): P {
  const hidden = withChanges(plan, (change, resource) => (isDoubtful(resource) ? hideInChange(change) : change));
  return { ...hidden, outputChanges: plan.outputChanges.map(hideInOutput) };
}

function hideInChange(change: Change): Change {
  if (change.action === "no-op") return change;
  const after = withoutMarksDeep(change.after).value;
  const replaced = new Set<string>();
  const paths = outermost(withoutMarksDeep(change.before).value, (path: Path, part: Value) => {
    if (path.length === 0 || part.kind !== "known" || part.raw === "") return false;
    const next = applyPath(after, path);
    if (next.kind !== "pathError" && rawEquals(part, next)) return false;
    if (part.type.kind === "string" && next.kind === "known") {
      replaced.add(formatPath(path));
      return false;
    }
    if (["string", "number", "bool"].includes(part.type.kind)) return true;
    // A collection that remains is compared by its elements, which a set does not allow.
    return elementsOf(part).size > 0 && (next.kind !== "known" || part.type.kind === "set");
  });
  const marks = paths.map((path) => ({ path, marks: concealed }));
  const before = transformValue(change.before, (path, part) =>
    replaced.has(formatPath(path)) ? withMarks(placeholder, part.marks) : part,
  );
  return { ...change, before: markAtPaths(before, marks) };
}

function hideInOutput(output: OutputChange): OutputChange {
  const { action, before } = output;
  if (action === "no-op" || before.kind === "null") return output;
  return before.type.kind === "string" ? { ...output, before: placeholder } : { ...output, concealed: true };
}
