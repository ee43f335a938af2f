import { abridge, escapeLine, groupBy, type TextStyle } from "@landform/diagnostics";
import type { KeptArgument, Upgrade, UpgradeChange, UpgradedRelease } from "@landform/edits/upgrade";
import type { CauseStep } from "@landform/plan-view/review";
import { stepLines } from "./explanation.js";

const mostNames = 5;
const longestLine = 160;

/** The report of `upgrade NAME`. `init` is the command that installs the new releases. */
export function upgradeText(upgrade: Upgrade, init: string, style: TextStyle): string {
  const { releases, isWritten, otherReaders } = upgrade;
  const sections = [
    releases.length === 0 ? ["No module or provider has another release."] : releases.map(releaseLine),
    section(isWritten ? "These edits were made:" : "With -write, these edits are made:", editLines(upgrade)),
    section("Repair these by hand, and run the command again:", upgrade.repairs.flatMap(repairLines)),
    section(
      upgrade.isCompared
        ? "The upgrade changes:"
        : "There is no plan from before the upgrade (see -since), so this is the whole plan:",
      changeLines(upgrade.changes),
    ),
    section(
      "These defaults have changed. They are not undone, since a new default may be a fix:",
      upgrade.changedDefaults.map(({ module, variable, from, to }) =>
        oneLine(`${module}: ${variable} ${from === undefined ? `is new, with ${to}` : `was ${from}, and is ${to}`}`),
      ),
    ),
    section(
      "These moves fit, but nothing shows that each is the same object. Add a moved block for each one that is:",
      upgrade.undecidedMoves.map(({ from, to }) => `${from} -> ${to}`),
    ),
    section("Planned without the upgrade too:", pendingLines(upgrade.pendingChanges)),
    section(
      "These environments read an edited file. Run the command for each before you apply it:",
      otherReaders.length === 0 ? [] : [abridge(otherReaders, mostNames).join(", ")],
    ),
  ];
  const next = isWritten && upgrade.repairs.length === 0 ? `\nRun "${init}" to install the new releases.` : "";
  const text = sections.filter(({ length }) => length > 0).map((lines) => `${lines.map(escapeLine).join("\n")}\n\n`);
  return `${text.join("")}${style.bold(`Verdict: ${verdictText(upgrade)}`)}${next}\n`;
}

function section(heading: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [heading, ...lines.map((line) => `  ${line}`)];
}

function releaseLine({ name, from, to }: UpgradedRelease): string {
  return from === undefined || from === to ? `${name}: ${to}` : `${name}: ${from} -> ${to}`;
}

function editLines({ versionEdits, keptArguments, movedBlocks, files }: Upgrade): readonly string[] {
  const listed = new Set([...versionEdits, ...keptArguments].map(({ file }) => file));
  const others = files.filter((file) => !listed.has(file));
  const movedFile = others.find((file) => /moved\.(?:tf|tofu)$/.test(file)) ?? "moved.tf";
  return [
    ...versionEdits.map(
      ({ file, line, name, from, to }) =>
        `${file}:${line}  ${name}: ${from === undefined ? "" : `"${from}" -> `}"${to}"`,
    ),
    ...keptArguments.flatMap(argumentLines),
    ...movedBlocks.map(({ from, to }) => `${movedFile}  moved ${from} -> ${to}`),
    ...others.filter((file) => file !== movedFile).map((file) => `${file}  the new releases are locked`),
  ];
}

function argumentLines({ file, line, block, name, value, keeps }: KeptArgument): readonly string[] {
  const place = block === "inputs" ? file : `${file}:${line}`;
  const kept = keeps.length === 0 ? [] : [`    keeps ${abridge(keeps, mostNames).join(", ")}`];
  return [`${place}  ${oneLine(`${block}: ${name} = ${value}`)}`, ...kept];
}

function repairLines({ file, line, text }: Upgrade["repairs"][number]): readonly string[] {
  const [first = "", ...rest] = text.split("\n").filter((each) => each.trim() !== "");
  return [file === undefined ? first : `${file}:${line}  ${first}`, ...rest.map((each) => `    ${each}`)];
}

function oneLine(text: string): string {
  const line = text.replace(/\s+/g, " ");
  return line.length > longestLine ? `${line.slice(0, longestLine)}...` : line;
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

/** The losses come first. Changes that have the same causes share them. */
function changeLines(changes: readonly UpgradeChange[]): readonly string[] {
  const described = changes
    .toSorted((a, b) => Number(isLoss(b)) - Number(isLoss(a)))
    .map((change) => ({ change, causes: stepLines(briefCauses(change), 4) }));
  const groups = groupBy(described, ({ change, causes }) => JSON.stringify([change.action, causes]));
  return [...groups.values()].flatMap((alike) => [
    ...alike.map(({ change }) => headingOf(change)),
    ...(alike[0]?.causes ?? []),
  ]);
}

const mostSettings = 3;

/**
 * Each cause with its line and the settings behind it, but not the way between them, which `-json` has. Of a loss, only what
 * decides it.
 */
function briefCauses({ causes }: UpgradeChange): readonly CauseStep[] {
  const decisive = causes.filter(({ isDecisive }) => isDecisive);
  return (decisive.length > 0 ? decisive : causes).map(({ steps = [], ...cause }) => {
    const lines = steps.filter(({ location }) => location !== undefined);
    const settings = new Map(settingsIn(steps).map((each) => [each.location ?? each.text, each]));
    const shown = [...lines, ...[...settings.values()].slice(0, mostSettings)];
    return { ...cause, ...(shown.length > 0 && { steps: shown }) };
  });
}

function settingsIn(steps: readonly CauseStep[] = []): readonly CauseStep[] {
  return steps.flatMap((step) => (step.isSetting ? step : settingsIn(step.steps)));
}

/** Every object at risk is named. */
function pendingLines(changes: readonly UpgradeChange[]): readonly string[] {
  const others = changes.filter((change) => !isLoss(change));
  const named = others.length > mostNames ? [counted(others.length, "change")] : others.map(headingOf);
  return [...changes.filter(isLoss).map(headingOf), ...named];
}

function verdictText({ verdict, repairs, changes, pendingChanges }: Upgrade): string {
  const losses = [...changes, ...pendingChanges].filter(isLoss).length;
  const own = changes.length === 0 ? " The upgrade itself changes nothing." : "";
  switch (verdict) {
    case "no_change":
      return "no change. The plan is empty.";
    case "updates":
      return `updates only. No object is replaced or destroyed.${own}`;
    case "at_risk":
      return `objects at risk. The plan replaces, destroys or forgets ${counted(losses, "object")}.${own}`;
    case "needs_edits":
      return repairs.length > 0
        ? "needs edits. There is no plan before these repairs."
        : "needs edits. The files have the new versions, but not the edits above. Run the command with -write.";
  }
}

function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}

export function upgradeDocument(upgrade: Upgrade): object {
  return {
    format_version: "1.0",
    verdict: upgrade.verdict,
    releases: upgrade.releases.map((each) => ({ ...each, from: each.from ?? null })),
    version_edits: upgrade.versionEdits.map((each) => ({ ...each, from: each.from ?? null })),
    kept_arguments: upgrade.keptArguments,
    moved_blocks: upgrade.movedBlocks,
    undecided_moves: upgrade.undecidedMoves,
    repairs: upgrade.repairs.map(({ kind, file = null, line = null, name = null, likelyName = null, text }) => ({
      kind,
      file,
      line,
      name,
      likely_name: likelyName,
      text,
    })),
    compared: upgrade.isCompared,
    changes: upgrade.changes.map(changeDocument),
    pending_changes: upgrade.pendingChanges.map(changeDocument),
    changed_defaults: upgrade.changedDefaults.map((each) => ({ ...each, from: each.from ?? null })),
    files: upgrade.files,
    other_readers: upgrade.otherReaders,
    written: upgrade.isWritten,
  };
}

function changeDocument({ address, action, movedFrom, causes }: UpgradeChange): object {
  return { address, action, moved_from: movedFrom ?? null, causes: causes.map(causeDocument) };
}

function causeDocument({ text, location, steps = [] }: CauseStep): object {
  return { text, location: location ?? null, causes: steps.map(causeDocument) };
}
