// Writes and shows the renames that `moves -all` finds inside roots.
import path from "node:path";
import { type Diagnostic, escapeLine, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import type { BlockPlaces } from "@landform/edits";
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
  const { placeMovedBlocks, writeDraft } = await import("@landform/edits");
  const runs = planned.flatMap(({ name, shown }) => {
    if (shown === undefined || runsInCopy(job, name, shown.project)) return [];
    const first = { project: shown.project, variables: job.set.roots.get(name)?.options.variables ?? [] };
    const blocks = roots.find((root) => root.name === name)?.found.blocks ?? [];
    return { name, first, state: shown.plan.previousRunState, blocks };
  });
  const placed = await placeMovedBlocks(runs);
  const places = new Map(runs.map(({ name }, index) => [name, placed.places[index]]));
  if (!write) return { places, written: new Map() };
  const problems = await writeDraft(placed.draft);
  job.run.report(undefined, problems);
  if (hasErrors(problems)) return { places, written: new Map(roots.map(({ name }) => [name, undefined])) };
  const rest = roots.map(({ found, ...root }) => ({
    ...root,
    found: { ...found, blocks: places.get(root.name)?.inRoot ?? found.blocks },
  }));
  const onlyInModules = rest.filter(({ name, found }) => found.blocks.length === 0 && places.get(name)?.inModules.size);
  const written = [...onlyInModules.map(({ name }) => [name, "moved.tf"] as const), ...(await writeInRoots(job, rest))];
  const isPartial = written.some(([name, file]) => file === undefined && places.get(name)?.inModules.size);
  if (isPartial) job.run.report(undefined, [savedInPart(placed.draft.changes().map((change) => change.path))]);
  return { places, written: new Map(written) };
}

function savedInPart(files: readonly string[]): Diagnostic {
  const names = files.map((file) => withSlashes(path.relative(".", file))).join(", ");
  const detail = `The blocks for local modules were added to ${names}. Correct the error above, and run this again for the others.`;
  return { severity: "warning", summary: "Only some moved blocks were saved", detail };
}

function runsInCopy({ set }: Job, name: string, project: Project): boolean {
  const unit = set.roots.get(name)?.unit;
  return unit !== undefined && path.resolve(project.directory) !== unit.directory;
}

async function writeInRoots(job: Job, roots: readonly MovesInsideRoot[]): Promise<WrittenMoves> {
  const written = new Map<string, string | undefined>();
  for (const moves of movesByModule(roots)) {
    const { value, diagnostics } = await writeModule(job, moves);
    job.run.report(moves.first.name, diagnostics);
    const file = hasErrors(diagnostics) ? undefined : withSlashes(path.relative(".", value));
    for (const name of moves.names) written.set(name, file);
  }
  return written;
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

async function writeModule(job: Job, moves: MovesInModule): Promise<WithDiagnostics<string>> {
  const { name, project } = moves.first;
  const root = job.set.roots.get(name);
  const refuse = (detail: string): WithDiagnostics<string> => ({
    value: "",
    diagnostics: [{ severity: "error", summary: "Cannot write moved blocks", detail }],
  });
  if (moves.hasConflict)
    return refuse(
      `${moves.names.join(", ")} share their code, but need different blocks for one address. Move the objects in each state instead.`,
    );
  if (runsInCopy(job, name, project))
    return refuse("This unit runs in a copy of its source. Add the blocks to that source yourself.");
  const { writeMovedBlocks } = await import("@landform/edits");
  return writeMovedBlocks({ project, variables: root?.options.variables ?? [] }, moves.blocks);
}
