import path from "node:path";
import { abridge, escapeLine, formatCount, type TextStyle } from "@landform/diagnostics";
import type { ComparedEnvironment, Comparison, Difference, Verdict } from "@landform/edits/compare";
import { formatDocument } from "@landform/json-output";
import { counted, markdownCode, markdownProse } from "@landform/plan-view/review";

const verdictWords: Readonly<Record<Verdict, string>> = {
  same: "same",
  different: "different",
  not_checked: "not checked",
};
const verdictColors = { same: "green", different: "red", not_checked: "yellow" } as const;
const mostItems = 20;
const longestValue = 120;

/** The line of one environment, followed by its differences. */
export function environmentText(environment: ComparedEnvironment, style: TextStyle): string {
  const { name, verdict } = environment;
  const word = style[verdictColors[verdict]](verdictWords[verdict].padEnd(11));
  const details = detailLines(environment).map((line) => `    ${line}\n`);
  return `${word}  ${escapeLine(`${shownName(name)}: ${remarkOn(environment)}${evidenceOf(environment)}`)}\n${details.join("")}`;
}

/** What follows the lines of all environments. */
export function conclusionText(comparison: Comparison): string {
  const sections = closingSections(comparison).map(({ title, lines }) =>
    [title, ...lines.map((line) => line && `  ${line}`)].join("\n"),
  );
  return `\n${[totals(comparison), ...sections].join("\n\n")}\n`;
}

export function comparisonMarkdown(comparison: Comparison): string {
  const code = (lines: readonly string[], indent: string) =>
    // Unlike a fence, indentation cannot be ended by the text inside.
    lines.length === 0 ? "" : `\n\n${lines.map((line) => `${indent}    ${line}`).join("\n")}`;
  const items = comparison.environments.map((each) => {
    const evidence = evidenceOf(each).trim();
    const remark = markdownProse(escapeLine(remarkOn(each))) + (evidence && ` ${markdownCode(evidence)}`);
    const head = `- **${verdictWords[each.verdict]}** ${markdownCode(each.name)}: ${remark}`;
    return head + code(detailLines(each), "  ");
  });
  const sections = closingSections(comparison).map(({ title, lines }) => markdownProse(title) + code(lines, ""));
  return `${[`### landform compare: ${totals(comparison)}`, items.join("\n"), ...sections].join("\n\n")}\n`;
}

export function comparisonDocument(comparison: Comparison): string {
  const { verdict, environments, seconds, files, rootsFiles = [], stages = [] } = comparison;
  const { rootsFileNotes = [], notSelected = [], withoutState = [] } = comparison;
  return formatDocument({
    format_version: "1.1",
    verdict,
    environments: environments.map(environmentDocument),
    seconds: rounded(seconds),
    landform_hcl: files,
    landform_roots_hcl: rootsFiles,
    landform_roots_notes: rootsFileNotes,
    stages_left_out: stages,
    not_selected: notSelected,
    without_state: withoutState,
  });
}

function environmentDocument(environment: ComparedEnvironment): object {
  const { stateChanged, hasTemporaryPaths, usualDialect, hasNoState, savedPlan, ...withFiles } = environment;
  const { inferredFiles, backendFiles, variableFiles, unusedFiles, ...rest } = withFiles;
  return {
    ...rest,
    ...(hasNoState && { has_no_state: true }),
    ...(backendFiles && { backend_files: backendFiles }),
    ...(variableFiles && { var_files: variableFiles }),
    ...(inferredFiles && { inferred_var_files: inferredFiles }),
    ...(unusedFiles && { unused_files: unusedFiles }),
    ...(savedPlan && { saved_plan: savedPlan }),
    ...(usualDialect && { usual_dialect: usualDialect }),
    ...(hasTemporaryPaths && { has_temporary_paths: true }),
    ...(stateChanged && { state_changed: true }),
    seconds: rounded(rest.seconds),
  };
}

function rounded({ other, landform }: Comparison["seconds"]): Comparison["seconds"] {
  return { other: Number(other.toFixed(2)), landform: Number(landform.toFixed(2)) };
}

export function shownName(name: string): string {
  return name.replace(/^\.(?= |$)/, "this directory");
}

function remarkOn({ reason, cure, changes, differences, unstable }: ComparedEnvironment): string {
  if (reason !== undefined) return `${reason.replace(/\.$/, "")}. ${cure}`;
  const pending = changes === 0 ? "no changes" : counted(changes, "change");
  const apart = unstable.length === 0 ? "" : `, and ${counted(unstable.length, "unstable value")}`;
  return (differences.length > 0 ? counted(differences.length, "difference") : pending) + apart;
}

/** What a verdict rests on. Empty if the state was not reached. */
function evidenceOf({
  workspace,
  state,
  savedPlan,
  backendFiles = [],
  variableFiles = [],
}: ComparedEnvironment): string {
  if (state === undefined) return "";
  const files = savedPlan ? path.basename(savedPlan) : [...backendFiles, ...variableFiles].join(", ");
  return ` [workspace ${workspace}; state ${state}${files && `; with ${files}`}]`;
}

function detailLines(environment: ComparedEnvironment): readonly string[] {
  const { differences, unstable, hasTemporaryPaths, hasNoState, changes, tool = "" } = environment;
  const label = `${tool.replace(/-.*/, "")}:`.padEnd(10);
  const left = Math.max(0, differences.length - mostItems) + Math.max(0, unstable.length - mostItems);
  return [
    ...(hasNoState && changes > 0 ? ["No state was found, so both plans start from nothing."] : []),
    ...differences.slice(0, mostItems).flatMap((each) => {
      const [other, own] = excerpts(each);
      return [`${each.address}: ${each.attribute}`, `  ${label} ${other}`, `  landform:  ${own}`];
    }),
    ...unstable
      .slice(0, mostItems)
      .map(
        ({ address, attribute }) =>
          `${address}: ${attribute} differs between two plans of the same tool, so it is not counted as a difference`,
      ),
    ...(hasTemporaryPaths
      ? [
          "A changed value contains the path of the temporary copy in which both tools planned. A plan in your own directory may have fewer changes.",
        ]
      : []),
    ...(left > 0 ? [`and ${formatCount(left)} more, which -json lists`] : []),
  ].map((line) => escapeLine(line));
}

/** Long values are cut around the first character in which they differ. */
function excerpts({ other, landform }: Difference): readonly string[] {
  let common = 0;
  while (common < other.length && other[common] === landform[common]) common++;
  const start = Math.max(other.length, landform.length) > longestValue ? Math.max(0, common - longestValue / 3) : 0;
  const end = start + longestValue;
  return [other, landform].map(
    (text) => `${start > 0 ? "…" : ""}${text.slice(start, end)}${text.length > end ? "…" : ""}`,
  );
}

function totals({ environments }: Comparison): string {
  const counts = Object.entries(verdictWords).map(
    ([verdict, word]) => `${formatCount(environments.filter((each) => each.verdict === verdict).length)} ${word}`,
  );
  const changed = environments.filter(({ stateChanged }) => stateChanged).length;
  return `${counts.join(", ")}${changed > 0 ? ` (${counted(changed, "state")} changed meanwhile)` : ""}.`;
}

interface Section {
  readonly title: string;
  readonly lines: readonly string[];
}

function closingSections(comparison: Comparison): readonly Section[] {
  const { environments, verdict, rootsFiles = [], rootsFileNotes = [] } = comparison;
  const title = "If a folder that was not checked is not a root module, leave it out with -root='!=PATH'.";
  const advice = verdict === "not_checked" && environments.length > 1 ? [{ title, lines: [] }] : [];
  return [
    ...advice,
    ...sectionsAboutLeftOut(comparison),
    ...sectionsAboutPlans(comparison),
    ...rootsFileNotes.map(({ text, environments: names }) => ({
      title: escapeLine(`${text} This concerns ${listOf(names)}.`),
      lines: [],
    })),
    ...rootsFiles.map(({ file, text }) => ({
      title: escapeLine(`To run these environments with -all and -root, add this to ${file}:`),
      lines: text
        .trimEnd()
        .split("\n")
        .map((line) => escapeLine(line)),
    })),
  ];
}

function sectionsAboutLeftOut({ stages = [], notSelected = [], withoutState = [] }: Comparison): readonly Section[] {
  const groups = [
    ["Stages are left out", stages],
    ["Left out, because -backend-config selects another environment", notSelected],
    ["Left out, because they have no state", withoutState],
  ] as const;
  return groups.flatMap(([title, names]) =>
    names.length > 0 ? { title: escapeLine(`${title}: ${listOf(names)}.`), lines: [] } : [],
  );
}

function listOf(names: readonly string[]): string {
  return abridge(names.map(shownName), mostItems).join(", ");
}

function sectionsAboutPlans({ environments, seconds, files }: Comparison): readonly Section[] {
  const planned = environments.filter(({ reason }) => reason === undefined);
  if (planned.length === 0) return [];
  const tools = [...new Set(planned.map(({ tool }) => tool))].join(" and ");
  const additions = planned.flatMap(({ name, additions }) => additions.map((text) => `${shownName(name)}: ${text}`));
  const unpinned = planned.flatMap(({ name, dialect, usualDialect }) =>
    dialect === usualDialect ? [] : `${shownName(name)}: ${usualDialect}`,
  );
  const sections = [
    {
      title: planned.some(({ savedPlan }) => savedPlan)
        ? `The saved plan is from ${tools}. landform's plan took ${seconds.landform.toFixed(1)} s.`
        : `The plans took ${seconds.other.toFixed(1)} s with ${tools}, and ${seconds.landform.toFixed(1)} s with landform.`,
      lines: [],
    },
    {
      title:
        additions.length > 0
          ? "When it applies these plans, landform may take extra steps that your present tool does not:"
          : "Nothing in these plans calls for the extra steps that landform can take in an apply, such as retrying a failed deletion.",
      lines: additions,
    },
    ...files.map(({ file, text }) => ({
      title: `To keep landform planning like the release that it was compared with, commit this in ${file}:`,
      lines: text.trimEnd().split("\n"),
    })),
    ...(unpinned.length > 0
      ? [{ title: "Until you do, landform behaves like these releases, which were not compared:", lines: unpinned }]
      : []),
  ];
  return sections.map(({ title, lines }) => ({
    title: escapeLine(title),
    lines: abridge(lines, mostItems).map((line) => escapeLine(line)),
  }));
}
