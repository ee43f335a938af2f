// The mark "concealed" hides a value from people where Terraform and OpenTofu would show it. It spreads like any mark,
// but causes no error and reaches no state or JSON plan. A second mark beside it has a label that names the secret.

import { withMarks } from "./marks.js";
import { containsMark, type PathMarks, withoutMarksDeepWithPaths } from "./marks-deep.js";
import type { Mark, Marks, Value } from "./value.js";

const labelPrefix = "concealed:";

/** Hide `value` from people. `secretLabel` is a noun phrase that names the secret, such as `output "key" of module.db`. */
export function conceal(value: Value, secretLabel: string): Value {
  return withMarks(value, concealingMarks(secretLabel));
}

export function concealingMarks(...secretLabels: readonly string[]): Marks {
  return new Set(["concealed", ...secretLabels.map((secretLabel) => labelPrefix + secretLabel)]);
}

/** Whether this is the mark "concealed" or one of its labels. */
export function isConcealing(mark: Mark): boolean {
  return mark === "concealed" || mark.startsWith(labelPrefix);
}

export function secretLabelsOf(marks: Marks): readonly string[] {
  return [...marks].filter((mark) => mark.startsWith(labelPrefix)).map((mark) => mark.slice(labelPrefix.length));
}

/**
 * The places where `value` is concealed, without their other marks. Places without a secret label are left out: there the mark
 * only stands for a schema's "sensitive", which some releases do not put on objects.
 */
export function concealedPaths(value: Value): readonly PathMarks[] {
  if (!containsMark(value, "concealed")) return [];
  return withoutMarksDeepWithPaths(value).paths.flatMap(({ path, marks }) => {
    const secretLabels = secretLabelsOf(marks);
    return secretLabels.length === 0 ? [] : [{ path, marks: concealingMarks(...secretLabels) }];
  });
}
