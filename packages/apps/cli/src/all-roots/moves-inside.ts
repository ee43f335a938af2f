// Writes and shows the renames that `moves -all` finds inside roots.
import path from "node:path";
import { type Diagnostic, escapeLine, hasErrors } from "@landform/diagnostics";
import type { BlockPlaces, ProvedDraft } from "@landform/edits";
import { type MovesInModule, type MovesInsideRoot, movesByModule, type RootPlan } from "@landform/multi-root";
import { hideKeys, type Project } from "@landform/project";
import { withSlashes } from "@landform/system";
import { movesText } from "../views/show-moves.js";
import type { RootsJob } from "./roots-command.js";

type Job = Pick<RootsJob, "set" | "run">;

/** By root: the file that has got its blocks, or undefined after an error. */
type WrittenMoves = ReadonlyMap<string, string | undefined>;

type PlacesByRoot = ReadonlyMap<string, BlockPlaces | undefined>;

/** Decide where the blocks go, and save them if `write` is set. Every planned root has a say about a module that it calls. */
export async function placeMovesInside(
  job: Job,
  planned: readonly RootPlan[],
  roots: readonly MovesInsideRoot[],
  write: boolean,
): Promise<{ readonly places: PlacesByRoot; readonly written: WrittenMoves }> {
  if (roots.every(({ found }) => found.blocks.length === 0)) return { places: new Map(), written: new Map() };
  const { placeMovedBlocks } = await import("@landform/edits");
  const runs = planned.flatMap(({ name, shown }) => {
    if (shown === undefined || runsInCopy(job, name, shown.project)) return [];
    const first = { project: shown.project, variables: job.set.roots.get(name)?.options.variables ?? [] };
    const blocks = roots.find((root) => root.name === name)?.found.blocks ?? [];
    return { name, first, state: shown.plan.previousRunState, blocks };
  });
  const placed = await placeMovedBlocks(runs);
  const places = new Map(runs.map(({ name }, index) => [name, placed.places[index]]));
  return { places, written: write ? await save(job, roots, places, placed.draft) : new Map() };
}

function runsInCopy({ set }: Job, name: string, project: Project): boolean {
  const unit = set.roots.get(name)?.unit;
  return unit !== undefined && path.resolve(project.directory) !== unit.directory;
}

/**
 * Save the modules' and the roots' files in one step. A root that is refused stops the others only if some of its blocks
 * are for a local module, because those were proved together with the rest.
 */
async function save(
  job: Job,
  roots: readonly MovesInsideRoot[],
  places: PlacesByRoot,
  inModules: ProvedDraft,
): Promise<WrittenMoves> {
  const { addMovedBlocks, writeDraft } = await import("@landform/edits");
  const sharing = roots.map(({ name }) => name).filter((name) => places.get(name)?.inModules.size);
  const written = new Map<string, string | undefined>(sharing.map((name) => [name, "moved.tf"]));
  const rest = roots.map((root) => ({
    ...root,
    found: { ...root.found, blocks: places.get(root.name)?.inRoot ?? root.found.blocks },
  }));
  let draft = inModules;
  for (const moves of movesByModule(rest)) {
    const { name, project } = moves.first;
    const first = { project, variables: job.set.roots.get(name)?.options.variables ?? [] };
    const refusal = refusalOf(job, moves);
    const { value, diagnostics } = refusal
      ? { value: undefined, diagnostics: [refusal] }
      : await addMovedBlocks(first, moves.blocks, draft);
    job.run.report(name, diagnostics);
    draft = value?.draft ?? draft;
    const file = value && !hasErrors(diagnostics) ? withSlashes(path.relative(".", value.file)) : undefined;
    for (const each of moves.names) written.set(each, file);
  }
  const isWhole = sharing.every((name) => written.get(name) !== undefined);
  const problems = isWhole ? await writeDraft(draft) : [];
  job.run.report(undefined, problems);
  return isWhole && !hasErrors(problems) ? written : new Map(roots.map(({ name }) => [name, undefined]));
}

/** What `moves` prints for each root, with unsaved blocks as comments, because they do not belong in the roots file. */
export function movesInsideText(
  roots: readonly MovesInsideRoot[],
  written: WrittenMoves,
  places: PlacesByRoot,
): string {
  const alike = Map.groupBy(roots, ({ name, found, project }) =>
    hideKeys(movesText(found, written.get(name), places.get(name)), project),
  );
  const sections = Array.from(alike, ([text, same]) => {
    const heading = `# Inside ${escapeLine(same.map(({ name }) => name).join(", "))}:\n`;
    if (same.every(({ name }) => written.get(name) !== undefined)) return heading + text;
    const lines = text.split("\n").filter(Boolean);
    return heading + lines.map((line) => `#   ${line.replace(/^# /, "")}\n`).join("");
  });
  return sections.join("\n");
}

function refusalOf(job: Job, { first, names, hasConflict }: MovesInModule): Diagnostic | undefined {
  const refuse = (detail: string): Diagnostic => ({ severity: "error", summary: "Cannot write moved blocks", detail });
  if (hasConflict)
    return refuse(
      `${names.join(", ")} share their code, but need different blocks for one address. Move the objects in each state instead.`,
    );
  return runsInCopy(job, first.name, first.project)
    ? refuse("This unit runs in a copy of its source. Add the blocks to that source yourself.")
    : undefined;
}
