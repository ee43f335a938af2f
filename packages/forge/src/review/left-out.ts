import type { LeftOut } from "@landform/stacks";

const mostNames = 20;

/** Tells reviewers what can differ in the apply although the plans are equal. `quote` marks a name as text. */
export function leftOutNotes(
  all: readonly (LeftOut | undefined)[],
  quote: (name: string) => string,
): readonly string[] {
  const names = [...new Set(all.flatMap((each) => each?.names ?? []))].sort();
  const listed = names.slice(0, mostNames).map(quote).join(", ") + (names.length > mostNames ? " and more" : "");
  const notes: string[] = [];
  if (names.length > 0)
    notes.push(
      `Each run can get other values from ${listed}. They are compared with the review only where the plan shows their effect, so not in provider settings, provisioners, hooks or unknown values.`,
    );
  if (all.some((each) => each?.runsCommands))
    notes.push(
      "The apply runs provisioners or hooks. Their commands and the committed files that these name are compared with the review, but not what else they read.",
    );
  return notes;
}
