import path from "node:path";
import { type AbsResourceInstance, formatAbsResourceInstance, formatModule, formatMoveEndpoint } from "@landform/addrs";
import { abridge, escapeLine } from "@landform/diagnostics";
import type { BlockPlaces } from "@landform/edits";
import type { FoundMoves } from "@landform/engine";
import { hideKeysIn, movedBlocksText, type Project } from "@landform/project";

import { isReadOnlyMode, withSlashes } from "@landform/system";

/** `hasTypeChanges`: the output also has a part about resources that have changed their type. */
export type ShownMoves = FoundMoves & { readonly hasTypeChanges?: boolean };

/**
 * The blocks, and everything else as comments. Unless the blocks have been saved, they have the root module's addresses,
 * so that the whole output is right in its `.tf` file. `writtenTo` is the root module's file, even if it needed no block.
 */
export function movesText(found: ShownMoves, writtenTo: string | undefined, places?: BlockPlaces): string {
  const open = withoutCovered(found);
  const notes = [
    updateNote(found),
    ignoredNote(found),
    ...open.ambiguous.filter((each) => !isPair(each)).map(ambiguityNote),
    tieNote(found),
    crowdNote(found),
    callNote(found),
    decisionNote(open),
    conclusion(found, writtenTo, places),
    obstacleNote(found),
    lossNote(found),
  ];
  const comments = notes.filter(({ length }) => length > 0).map((lines) => lines.map((line) => `# ${line}\n`).join(""));
  const blocks =
    writtenTo === undefined || !places?.inModules.size
      ? [movedBlocksText(found.blocks)]
      : filesOf(found, writtenTo, places).map(([file, own]) => `# In ${escapeLine(file)}:\n${movedBlocksText(own)}`);
  return [...blocks, ...comments].filter(Boolean).join("\n");
}

/** The files that get blocks, with their blocks. The root module's comes first. */
function filesOf(
  { blocks }: Pick<FoundMoves, "blocks">,
  rootFile: string,
  places: BlockPlaces | undefined,
): readonly (readonly [string, FoundMoves["blocks"]])[] {
  const { inRoot = blocks, inModules = [] } = places ?? {};
  const modules = [...inModules].map(([file, own]) => [withSlashes(path.relative(".", file)), own] as const);
  return inRoot.length === 0 && modules.length > 0 ? modules : [[rootFile, inRoot], ...modules];
}

export function movesDocument(
  { blocks, pairs, ambiguous, undecided, destroyed, replaced }: FoundMoves,
  writtenTo: string | undefined,
  project: Project,
  places?: BlockPlaces,
): object {
  const files = writtenTo === undefined ? [] : filesOf({ blocks }, writtenTo, places);
  const document = {
    format_version: "1.0",
    blocks: blocks.map(blockDocument),
    pairs: pairs.map(({ from, to, updates, ignored }) => ({
      from: nameOf(from),
      to: nameOf(to),
      action: updates === undefined ? "no-op" : "update",
      updated_attributes: updates ?? [],
      ignored_attributes: ignored,
    })),
    ambiguous: ambiguous.map(({ from, to }) => ({ from: from.map(nameOf), to: to.map(nameOf) })),
    undecided: undecided.map(blockDocument),
    destroyed: destroyed.map(nameOf),
    replaced: replaced.map(nameOf),
    written_to: files[0]?.[0] ?? null,
    ...(files.length > 0 &&
      Boolean(places?.inModules.size) && {
        files: files.map(([file, own]) => ({ path: file, blocks: own.map(blockDocument) })),
      }),
  };
  return isReadOnlyMode(project.env) ? hideKeysIn(document, project) : document;
}

function blockDocument({ from, to }: FoundMoves["blocks"][number]): object {
  return { from: formatMoveEndpoint(from), to: formatMoveEndpoint(to) };
}

function nameOf(address: AbsResourceInstance): string {
  return formatAbsResourceInstance(address);
}

function updateNote({ pairs }: FoundMoves): readonly string[] {
  const lines = pairs.flatMap(({ from, to, updates }) =>
    updates === undefined ? [] : `  ${nameOf(from)} -> ${nameOf(to)}: ${updates.join(", ") || "sensitivity"}`,
  );
  return lines.length === 0
    ? []
    : ["After the move, the plan still updates these objects. Check that each is the same object:", ...lines];
}

function ignoredNote({ pairs }: FoundMoves): readonly string[] {
  const lines = pairs.flatMap(({ from, to, ignored }) =>
    ignored.length === 0 ? [] : `  ${nameOf(from)} -> ${nameOf(to)}: ${ignored.join(", ")}`,
  );
  const heading =
    "These differ from their new configuration in attributes under ignore_changes, which no plan shows. Check that each is the same object:";
  return lines.length === 0 ? [] : [heading, ...lines];
}

function ambiguityNote({ from, to }: FoundMoves["ambiguous"][number]): readonly string[] {
  return [
    "Ambiguous: these old and new addresses match equally well. Write their moved blocks yourself, then run this command again to find the moves of what depends on them.",
    ...from.map((address) => `  from ${nameOf(address)}`),
    ...to.map((address) => `  to   ${nameOf(address)}`),
  ];
}

function isPair({ from, to }: FoundMoves["ambiguous"][number]): boolean {
  return from.length === 1 && to.length === 1;
}

/** What is left to decide once the calls for components have been. */
function withoutCovered(found: FoundMoves): FoundMoves {
  const covered = componentsThat("keeps", found).flatMap(({ objects }) => objects);
  const names = new Set(covered.map(nameOf));
  const modules = new Set(
    covered.flatMap(({ module }) =>
      module.flatMap((step, index) =>
        [step, { ...step, key: undefined }].map((last) =>
          formatMoveEndpoint({ kind: "module", module: [...module.slice(0, index), last] }),
        ),
      ),
    ),
  );
  return {
    ...found,
    ambiguous: found.ambiguous.filter(({ from }) => !from.every((address) => names.has(nameOf(address)))),
    undecided: found.undecided.filter(
      ({ from }) => !(from.kind === "module" ? modules : names).has(formatMoveEndpoint(from)),
    ),
  };
}

type Component = FoundMoves["components"][number];

function componentsThat(verdict: Component["verdict"], { components }: FoundMoves): readonly Component[] {
  return components.filter((each) => each.verdict === verdict);
}

function callOf({ module, from, to }: Component): string {
  const place = module.length === 0 ? "" : ` // in the program of ${formatModule(module)}`;
  return `moved({ from: "${from}", to: "${to}" });${place}`;
}

function callNote(found: FoundMoves): readonly string[] {
  const calls = componentsThat("keeps", found).map(callOf);
  const heading = [
    "To decide: if a component was renamed, this call keeps its objects.",
    "Copy it into your program, outside of any component. -write does not add it.",
  ];
  return calls.length === 0 ? [] : [...heading, ...calls];
}

function tieNote(found: FoundMoves): readonly string[] {
  const tied = componentsThat("tied", found);
  const keys = (end: "from" | "to"): string => [...new Set(tied.map((each) => each[end]))].join(", ");
  const heading =
    'Ambiguous: these components fit equally well. Call "moved" with the two keys of each that was renamed.';
  return tied.length === 0 ? [] : [heading, `  from ${keys("from")}`, `  to   ${keys("to")}`];
}

function crowdNote({ crowd: { from, to } }: FoundMoves): readonly string[] {
  const heading =
    'Ambiguous: these components are too many to compare. Call "moved" with the two keys of each that was renamed.';
  return to.length === 0 ? [] : [heading, `  from ${from.join(", ")}`, `  to   ${to.join(", ")}`];
}

const mostObstacles = 20;

function obstacleNote(found: FoundMoves): readonly string[] {
  if (found.obstacles.length === 0) return [];
  const lines = found.obstacles.map(({ from, to, causes, isUnknown }) => {
    const cause = `${causes.join(", ")}${isUnknown ? " (unknown until apply)" : ""}`;
    return `${nameOf(from)} -> ${nameOf(to)}: ${cause}`;
  });
  return [
    ...componentsThat("replaces", found).map(
      ({ from, to }) => `The component "${from}" may have been renamed to "${to}".`,
    ),
    "These would be replaced even with a moved block, because of the arguments shown:",
    ...abridge(lines, mostObstacles).map((line) => `  ${line}`),
    "To keep an object, give such an argument its old value, and run this again.",
  ];
}

function decisionNote({ undecided }: FoundMoves): readonly string[] {
  const blocks = movedBlocksText(undecided).split("\n").filter(Boolean);
  const heading = [
    "To decide: these may be renames, but nothing proves that the old and the new address are the same object.",
    "For each real rename, copy its block into your code. Then run this command again to find the moves of what depends on it.",
  ];
  return blocks.length === 0 ? [] : [...heading, ...blocks];
}

function lossNote({ pairs, destroyed, replaced }: FoundMoves): readonly string[] {
  const lines = [
    ...destroyed.map((each) => `  ${nameOf(each)}`),
    ...replaced.map((each) => `  ${nameOf(each)} (replaced)`),
  ];
  if (lines.length === 0) return pairs.length === 0 ? [] : ["With them, the plan destroys nothing."];
  return [`The plan still destroys ${objects(lines.length)}:`, ...lines];
}

function objects(count: number): string {
  return count === 1 ? "1 object" : `${count} objects`;
}

function conclusion(
  found: ShownMoves,
  writtenTo: string | undefined,
  places: BlockPlaces | undefined,
): readonly string[] {
  const { length } = found.pairs;
  if (length === 0 && found.hasTypeChanges) return [];
  if (length === 0)
    return found.undecided.length + componentsThat("keeps", found).length === 0 ? ["No moves to propose."] : [];
  const names = filesOf(found, writtenTo ?? "moved.tf", places).map(([file]) => escapeLine(file));
  const files = new Intl.ListFormat("en").format(names);
  const once = places?.inModules.size ? ", once for all instances of a module" : "";
  const next = writtenTo === undefined ? `-write adds them to ${files}${once}.` : `They were added to ${files}.`;
  return [`These blocks keep ${objects(length)}. ${next}`];
}
