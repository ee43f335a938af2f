// Writes and shows the renames that `moves -all` finds inside roots.
import path from "node:path";
import { escapeLine, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import { type MovesInModule, type MovesInsideRoot, movesByModule } from "@landform/multi-root";
import { hideKeys } from "@landform/project";
import { withSlashes } from "@landform/system";
import { movesText } from "../views/show-moves.js";
import type { RootsJob } from "./roots-command.js";

type Job = Pick<RootsJob, "set" | "run">;

/** By root: the file that has got its blocks, or undefined after an error. */
export type WrittenMoves = ReadonlyMap<string, string | undefined>;

export async function writeMovesInside(job: Job, roots: readonly MovesInsideRoot[]): Promise<WrittenMoves> {
  const written = new Map<string, string | undefined>();
  for (const moves of movesByModule(roots)) {
    const { value, diagnostics } = await writeModule(job, moves);
    job.run.report(moves.first.name, diagnostics);
    const file = hasErrors(diagnostics) ? undefined : withSlashes(path.relative(".", value));
    for (const name of moves.names) written.set(name, file);
  }
  return written;
}

/** What `moves` prints for each root, as comments, because these blocks do not belong in the roots file. */
export function movesInsideText(roots: readonly MovesInsideRoot[], written: WrittenMoves): string {
  const alike = Map.groupBy(roots, ({ name, found, project }) =>
    hideKeys(movesText(found, written.get(name)), project),
  );
  const sections = Array.from(alike, ([text, same]) => {
    const heading = `# Inside ${escapeLine(same.map(({ name }) => name).join(", "))}:\n`;
    const lines = text.split("\n").filter(Boolean);
    return heading + lines.map((line) => `#   ${line.replace(/^# /, "")}\n`).join("");
  });
  return sections.join("\n");
}

async function writeModule({ set }: Job, moves: MovesInModule): Promise<WithDiagnostics<string>> {
  const { name, project } = moves.first;
  const root = set.roots.get(name);
  const refuse = (detail: string): WithDiagnostics<string> => ({
    value: "",
    diagnostics: [{ severity: "error", summary: "Cannot write moved blocks", detail }],
  });
  if (moves.hasConflict)
    return refuse(
      `${moves.names.join(", ")} share their code, but need different blocks for one address. Move the objects in each state instead.`,
    );
  if (root?.unit && path.resolve(project.directory) !== root.unit.directory)
    return refuse("This unit runs in a copy of its source. Add the blocks to that source yourself.");
  const { writeMovedBlocks } = await import("@landform/edits");
  return writeMovedBlocks({ project, variables: root?.options.variables ?? [] }, moves.blocks);
}
