import { abridge, abridgeLine, escapeLine, type TextStyle } from "@landform/diagnostics";
import {
  type KeptArgument,
  rootBlockLines,
  type SuggestedArgument,
  settlingBlocks,
  type Upgrade,
  type UpgradeChange,
  type UpgradedRelease,
} from "@landform/edits/upgrade";
import {
  counted,
  markdownCode,
  markdownProse,
  type ReviewedPlan,
  renderMarkdown,
  renderSharedChanges,
  renderSummary,
  replacingValues,
} from "@landform/plan-view/review";

const mostNames = 5;
const longestLine = 160;
/** A list item wraps, so it has room for an error's text. */
const longestItem = 500;
/** GitHub's limit for a comment, less a margin. */
const longestComment = 65_000;

export interface UpgradeReport {
  readonly upgrade: Upgrade;
  readonly reviews: readonly ReviewedPlan[];
  /** The command that installs the new releases. */
  readonly init: string;
}

interface Section {
  readonly heading: string;
  /** A line that starts with a space belongs to the one before it. */
  readonly lines: readonly string[];
}

/** The report of `upgrade NAME` for a terminal. */
export function upgradeText({ upgrade, reviews, init }: UpgradeReport, style: TextStyle, width: number): string {
  const paragraph = (lines: readonly string[]): string => `${lines.map((line) => escapeLine(line)).join("\n")}\n\n`;
  const shown = (sections: readonly Section[]): string =>
    sections.map(({ heading, lines }) => paragraph([heading, ...lines.map((line) => `  ${line}`)])).join("");
  const changes =
    upgrade.changes.length === 0 ? "" : `${changesHeading(upgrade)}\n${renderSummary(reviews, { style, width })}\n`;
  const next = upgrade.isWritten && upgrade.repairs.length === 0 ? `\nRun "${init}" to install the new releases.` : "";
  const verdict = style.bold(`Verdict: ${verdictText(upgrade)}`);
  return `${paragraph(releaseLines(upgrade))}${shown(editSections(upgrade))}${changes}${shown([...valueSections(reviews), ...closingSections(upgrade)])}${verdict}${next}\n`;
}

/** The report for a pull request. The verdict comes first, and the whole fits into one comment. */
export function upgradeMarkdown({ upgrade, reviews }: UpgradeReport): string {
  const item = (line: string): string =>
    `${line.startsWith(" ") ? "  " : ""}- ${markdownCode(abridgeLine(line.trim(), longestItem))}`;
  const list = (lines: readonly string[]): string => abridge(lines, 40).map(item).join("\n");
  const sections = [...editSections(upgrade), ...closingSections(upgrade)];
  const start = [
    `**Verdict:** ${markdownProse(verdictText(upgrade))}`,
    list(releaseLines(upgrade)),
    ...sections.map(({ heading, lines }) => `${markdownProse(heading)}\n\n${list(lines)}`),
  ].join("\n\n");
  if (upgrade.changes.length === 0) return `${start}\n`;
  const maxLength = Math.max(2000, longestComment - start.length - 200);
  const changes =
    reviews.length === 1 ? renderMarkdown(reviews, { maxLength }) : `${renderSharedChanges(reviews, maxLength)}\n`;
  return `${start}\n\n${markdownProse(changesHeading(upgrade))}\n\n${changes}`;
}

function changesHeading({ isCompared }: Upgrade): string {
  return isCompared
    ? "The upgrade changes:"
    : "There is no plan from before the upgrade (see -since), so this is the whole plan:";
}

function editSections(upgrade: Upgrade): readonly Section[] {
  const suggested = (reason: SuggestedArgument["reason"]) =>
    upgrade.suggestedArguments.filter((each) => each.reason === reason).flatMap(suggestionLines);
  return [
    {
      heading: upgrade.isWritten
        ? "These edits were made:"
        : "No file has been changed. With -write, these edits are made:",
      lines: editLines(upgrade),
    },
    { heading: "Repair these by hand, and run the command again:", lines: upgrade.repairs.flatMap(repairLines) },
    {
      heading: "These arguments would keep objects, but each object needs its own value. Add them by hand:",
      lines: suggested("differs"),
    },
    {
      heading: "These arguments would keep objects, but are not written, since they may harm an unchecked environment:",
      lines: suggested("unchecked"),
    },
  ].filter(({ lines }) => lines.length > 0);
}

/** The summary of a plan has the values of updates only. */
function valueSections(reviews: readonly ReviewedPlan[]): readonly Section[] {
  const lines = replacingValues(reviews).map(({ change, objects }) => {
    const addresses = abridge([...new Set(objects.map(({ address }) => address))], 2).join(", ");
    return `${change}  for ${addresses}${inEnvironments([...new Set(objects.map(({ plan }) => plan || "."))])}`;
  });
  return lines.length === 0 ? [] : [{ heading: "These values cannot be changed in place:", lines: abridge(lines, 30) }];
}

function closingSections(upgrade: Upgrade): readonly Section[] {
  const unchecked = upgrade.environments.filter(({ verdict }) => verdict === "unchecked");
  const untried = unchecked.filter(({ error, doubt }) => (error ?? doubt) === undefined).map(({ name }) => name);
  const doubts = unchecked.flatMap(({ name, doubt }) => (doubt === undefined ? [] : `${name}, because ${doubt}`));
  const failed = Map.groupBy(
    unchecked.filter(({ error }) => error !== undefined),
    ({ error }) => error,
  );
  const advice = upgrade.environments.some(({ name }) => name === ".")
    ? "Add -all in a directory above them, or run the command for each"
    : "Run the command for each";
  return [
    {
      heading:
        "The new release changes these defaults. No edit restores the old values, since a new default may be a fix:",
      lines: upgrade.changedDefaults.map(({ module, variable, from, to }) =>
        oneLine(`${module}: ${variable} ${from === undefined ? `is new, with ${to}` : `was ${from}, and is ${to}`}`),
      ),
    },
    {
      heading:
        "These may be renames, but nothing proves that the old and the new address are the same object. Add a moved block for each real rename:",
      lines: upgrade.undecidedMoves.map(({ from, to }) => `${from} -> ${to}`),
    },
    {
      heading: "These changes are not caused by the upgrade, since the plan has them without it too:",
      lines: pendingLines(upgrade.pendingChanges),
    },
    {
      heading: "Unchecked, because their plans fail:",
      lines: [...failed].flatMap(([error, alike]) => [
        alike.map(({ name }) => (name === "." ? "this root" : name)).join(", "),
        `    ${error}`,
      ]),
    },
    { heading: `Unchecked, although they use these files too. ${advice}:`, lines: untried },
    {
      heading: "Unchecked, although they may use these files too:",
      lines: [...doubts, ...rootBlockLines(settlingBlocks(unchecked))],
    },
  ].filter(({ lines }) => lines.length > 0);
}

/** The calls of one source that change alike share a line. */
function releaseLines({ releases, environments }: Upgrade): readonly string[] {
  if (releases.length === 0) {
    const isUnknown = environments.some(({ verdict }) => verdict === "unchecked");
    return [`No module or provider has another release${isUnknown ? ", as far as that could be checked" : ""}.`];
  }
  const groups = Map.groupBy(releases, (release) => `${release.source} ${versionsText(release)}`);
  return [...groups.values()].flatMap((alike) =>
    alike
      .slice(0, 1)
      .map(
        (first) =>
          `${alike.length === 1 && first.kind !== "source" ? first.name : first.source}: ${versionsText(first)}`,
      ),
  );
}

function versionsText({ from, to, fromTag, toTag }: UpgradedRelease): string {
  const tagged = (version: string, tag: string | undefined): string =>
    tag ? `${tag} (${version.slice(0, 7)})` : version;
  return from === undefined || from === to ? tagged(to, toTag) : `${tagged(from, fromTag)} -> ${tagged(to, toTag)}`;
}

function editLines({ versionEdits, keptArguments, movedBlocks, files }: Upgrade): readonly string[] {
  const listed = new Set([...versionEdits, ...keptArguments, ...movedBlocks].map(({ file }) => file));
  const locks = files.filter((file) => !listed.has(file));
  const short = (version: string): string => `"${version.replace(/^([0-9a-f]{7})[0-9a-f]{25,}$/i, "$1...")}"`;
  const versions = Map.groupBy(versionEdits, ({ from, to }) =>
    from === undefined ? short(to) : `${short(from)} -> ${short(to)}`,
  );
  return [
    ...[...versions].flatMap(([change, alike]) =>
      alike.length > mostNames
        ? [
            `${counted(alike.length, "place")}  ${change}`,
            `    ${abridge(
              alike.map(({ file, line }) => `${file}:${line}`),
              2,
            ).join(", ")}`,
          ]
        : alike.map(({ file, line, name }) => `${file}:${line}  ${name}: ${change}`),
    ),
    ...keptArguments.flatMap(argumentLines),
    ...movedBlocks.map(({ file, from, to }) => `${file}  moved ${from} -> ${to}`),
    ...(locks.length === 0 ? [] : [`${abridge(locks, mostNames).join(", ")}  the new releases are locked`]),
  ];
}

function placeText({ file, line, block }: KeptArgument | SuggestedArgument): string {
  return `${block === "inputs" ? file : `${file}:${line}`}  ${block}`;
}

function argumentLines(argument: KeptArgument): readonly string[] {
  const { name, value, keeps } = argument;
  const kept =
    keeps.length === 0 ? [] : [`    This argument prevents the loss of ${abridge(keeps, mostNames).join(", ")}`];
  return [`${placeText(argument)}: ${oneLine(`${name} = ${value}`)}`, ...kept];
}

function suggestionLines(argument: SuggestedArgument): readonly string[] {
  const [first] = argument.values;
  if (argument.reason === "unchecked" && first !== undefined) {
    const keeps = [...new Set(argument.values.map(({ address }) => address))];
    return argumentLines({ ...argument, value: first.value, keeps });
  }
  const values = argument.values.map(
    ({ environment, address, value }) => `    ${oneLine(value)} for ${address}${inEnvironments([environment])}`,
  );
  return [`${placeText(argument)}: ${argument.name}`, ...values];
}

function inEnvironments(names: readonly string[]): string {
  return names.every((name) => name === ".") ? "" : ` in ${abridge(names, mostNames).join(", ")}`;
}

function repairLines({ file, line, text }: Upgrade["repairs"][number]): readonly string[] {
  const [first = "", ...rest] = text.split("\n").filter((each) => each.trim() !== "");
  return [file === undefined ? first : `${file}:${line}  ${first}`, ...rest.map((each) => `    ${each}`)];
}

function oneLine(text: string): string {
  return abridgeLine(text, longestLine);
}

const lossWords = { replace: "is replaced", destroy: "is destroyed", forget: "is no longer managed" };
const actionWords: Readonly<Record<UpgradeChange["action"], string>> = {
  ...lossWords,
  update: "is updated",
  create: "is created",
  read: "is read during apply",
  move: "is moved",
  import: "is imported",
  invoke: "is invoked",
};

function isLoss({ address, action }: UpgradeChange): boolean {
  return action in lossWords && !address.startsWith("output.");
}

function headingOf({ address, action }: UpgradeChange): string {
  return `${address} ${address.startsWith("output.") && action === "destroy" ? "is removed" : actionWords[action]}`;
}

/** Every object at risk is named. */
function pendingLines(changes: readonly UpgradeChange[]): readonly string[] {
  const named = (some: readonly UpgradeChange[]): readonly string[] =>
    Array.from(
      Map.groupBy(some, headingOf),
      ([heading, alike]) => heading + inEnvironments(alike.map(({ environment }) => environment)),
    );
  const others = changes.filter((change) => !isLoss(change));
  return [
    ...named(changes.filter(isLoss)),
    ...(named(others).length > mostNames ? [counted(others.length, "change")] : named(others)),
  ];
}

function plannedWith({ releases, keptArguments, movedBlocks }: Upgrade): string {
  const edits = keptArguments.length + movedBlocks.length === 0 ? "" : " and the listed edits";
  return `the ${releases.length === 0 ? "present" : "new"} releases${edits}`;
}

function verdictText(upgrade: Upgrade): string {
  const { verdict, environments, repairs, changes, pendingChanges } = upgrade;
  const losses = [...changes, ...pendingChanges].filter(isLoss).length;
  const own = changes.length === 0 ? " The upgrade itself changes nothing." : "";
  const worst = environments.filter((each) => each.verdict === verdict).map(({ name }) => name);
  switch (verdict) {
    case "no_change":
      if (environments.length === 0) return "no change. No environment uses a changed file.";
      return `no change. With ${plannedWith(upgrade)}, ${environments.length === 1 ? "the plan is" : `all ${environments.length} plans are`} empty.`;
    case "updates":
      return `updates only. No object is replaced or destroyed.${own}`;
    case "unchecked":
      return `unchecked. There is no plan for ${worst.length} of ${counted(environments.length, "environment")}.`;
    case "at_risk":
      return `objects at risk. The plan replaces, destroys or forgets ${counted(losses, "object")}${inEnvironments(worst)}.${own}`;
    case "needs_edits":
      return repairs.length > 0
        ? "needs edits. There is no plan before these repairs."
        : "needs edits. The files have the new versions, but not the listed edits. Run the command with -write.";
  }
}
