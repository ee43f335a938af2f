import path from "node:path";
import { abridge, type Diagnostic } from "@landform/diagnostics";
import { rootsFileName } from "@landform/repository";
import { abbreviatedNameList } from "@landform/repository/roots";
import type { Root, RootSet } from "../root.js";

/** One sentence for each `skip` and `exclude` block that keeps some of `roots` out of the command. */
export function exclusionNotes(roots: readonly Root[], set: RootSet): readonly string[] {
  const excluded = roots.filter(({ unit }) => unit?.isExcluded);
  return [...Map.groupBy(excluded, (root) => describeExclusion(root, set))].map(([cause, members]) => {
    const sentence = `Left out by ${cause}: ${abbreviatedNameList(members.map(({ name }) => name))}.`;
    const isInherited = members.some(({ unit }) => unit?.described?.exclusion?.setting === "inherited skip");
    return isInherited
      ? `${sentence} Units inherit skip unless .terragrunt-version names a release before 0.68.`
      : sentence;
  });
}

/** One sentence for each reason for which a change selects some of `names`. */
export function reasonNotes(
  names: readonly string[],
  reasons: ReadonlyMap<string, string> | undefined,
): readonly string[] {
  const explained = names.filter((name) => reasons?.has(name));
  return [...Map.groupBy(explained, (name) => reasons?.get(name) ?? "")].map(
    ([reason, members]) => `Affected because ${reason}: ${abbreviatedNameList(members)}`,
  );
}

/** A warning about the roots that are selected although it is not known whether a change affects them. */
export function doubtWarnings(doubts: ReadonlyMap<string, string>): readonly Diagnostic[] {
  if (doubts.size === 0) return [];
  const advice = `landform cannot tell whether the change affects these roots, so it includes them. To avoid that, list the files that a root reads under reads in its block in ${rootsFileName}, and the roots whose outputs it reads under depends_on.`;
  return [
    { severity: "warning", summary: "Roots are selected in doubt", detail: `${doubtLines(doubts)}\n\n${advice}` },
  ];
}

/** A note on the roots in doubt that a destroy or a filter leaves out. */
export function leftInDoubtNotes(doubts: ReadonlyMap<string, string>, selected: readonly string[]): readonly string[] {
  const names = [...doubts.keys()].filter((name) => !selected.includes(name));
  const [first = ""] = names;
  const example = `For ${first}, ${doubts.get(first)}.`;
  return names.length === 0
    ? []
    : [`Left out, as no change is known to affect them: ${abbreviatedNameList(names)}. ${example}`];
}

/** A note on the roots that could read a changed file, and that only the rule for unknown files leaves out. */
export function assumedUnaffectedNotes(names: readonly string[]): readonly string[] {
  if (names.length === 0) return [];
  return [
    `Left out, assuming that they read no Markdown and no file of another root: ${abbreviatedNameList(names)}. List what they read under reads in ${rootsFileName}.`,
  ];
}

function doubtLines(doubts: ReadonlyMap<string, string>): string {
  const byReason = [...Map.groupBy(doubts.keys(), (name) => doubts.get(name) ?? "")];
  return abridge(
    byReason.map(([reason, names]) => `  ${abbreviatedNameList(names)} (${reason})`),
    20,
  ).join("\n");
}

/** The roots that remain after each step of a selection. */
export interface SelectionSteps {
  readonly changed: readonly string[];
  readonly included: readonly string[];
  readonly notLeftOut: readonly string[];
  readonly notExcluded: readonly string[];
}

/** Notes that explain which step of the selection left no root. Empty if `exclusionNotes` already explains it. */
export function emptySelectionNotes(
  steps: SelectionSteps,
  changedSince: string | undefined,
  hasFilters: boolean,
): readonly string[] {
  if (steps.changed.length === 0 && hasFilters) return ["The filters select no root."];
  const since = changedSince === undefined ? undefined : `has changed since ${changedSince}`;
  if (steps.changed.length === 0) return since ? [`No root ${since}.`] : [];
  if (steps.included.length === 0) return [`None of the roots that were asked for ${since ?? "can run this command"}.`];
  if (steps.notLeftOut.length === 0)
    return [`The options leave out every root: ${abbreviatedNameList(steps.included)}.`];
  if (steps.notExcluded.length === 0) return [];
  return [`-target names nothing in the selected roots: ${abbreviatedNameList(steps.notExcluded)}.`];
}

/** What excludes a unit: its own `skip` or `exclude`, or else the `exclude_dependencies` of a dependent. */
function describeExclusion({ unit }: Root, { directory }: RootSet): string {
  const exclusion = unit?.described?.exclusion;
  if (exclusion === undefined) return "exclude_dependencies in a dependent unit";
  const setting = exclusion.setting === "exclude" ? "an exclude block" : "skip";
  const file = exclusion.range?.filename;
  const isOwn = file === undefined || file === unit?.described?.file;
  return isOwn ? setting : `${setting} in ${path.relative(directory, file).replaceAll(path.sep, "/")}`;
}
