// The part of `moves` and `moves -all` that keeps objects whose resource has changed its type.
import path from "node:path";
import type { AbsResourceInstance } from "@landform/addrs";
import { escapeLine, hasErrors, type WithDiagnostics } from "@landform/diagnostics";
import type { FoundTypeChanges, proveTypeChanges, RetypingRun } from "@landform/edits";
import { type FoundMoves, typePairs } from "@landform/engine";
import { withSlashes } from "@landform/system";
import type { ShownMoves } from "../views/show-moves.js";

export interface TypeChanges extends FoundTypeChanges {
  readonly isWritten?: boolean;
}

/** For the environments of one root module. `destroyed` is what their plans destroy. */
export async function findTypeChanges(
  runs: readonly RetypingRun[],
  destroyed: readonly AbsResourceInstance[],
  scope: Parameters<typeof proveTypeChanges>[1],
): Promise<TypeChanges | undefined> {
  if (!destroyed.some(({ resource }) => typePairs.some(({ oldType }) => oldType === resource.type))) return undefined;
  return (await import("@landform/edits")).proveTypeChanges(runs, scope);
}

export async function saveTypeChanges(found: TypeChanges): Promise<WithDiagnostics<TypeChanges>> {
  if (found.text === "") return { value: found, diagnostics: [] };
  const diagnostics = await (await import("@landform/edits")).writeTypeChanges(found);
  return { value: { ...found, isWritten: !hasErrors(diagnostics) }, diagnostics };
}

/** The renames of the run with this index, with the losses that remain once its changes of type are kept too. */
export function withTypeChanges(found: FoundMoves, changes: TypeChanges | undefined, index = 0): ShownMoves {
  const run = changes?.runs[index];
  return run ? { ...found, destroyed: run.destroyed, replaced: run.replaced, hasTypeChanges: true } : found;
}

/** The blocks, and everything else as comments. */
export function typeChangesText({ text, file, runs, undecided, isWritten }: TypeChanges): string {
  const count = runs.flatMap(({ pairs }) => pairs).length;
  const kept = [
    `"removed" and "import" blocks keep ${count === 1 ? "1 object" : `${count} objects`} under a new type. ${isWritten ? "They were added" : "-write adds them"} to ${shown(file)}.`,
    "Delete them once every environment has applied them, and before you add an environment, which would import the same objects.",
  ];
  const open = [
    "To decide: these seem to have changed their type. No blocks are written for them, so an apply would destroy their objects.",
    ...[...Map.groupBy(undecided, ({ reason }) => reason)].flatMap(([reason, alike]) => [
      ...alike.map(({ from, to }) => `  ${from} -> ${to}`),
      `    Because ${reason}.`,
    ]),
    'To keep an object yourself, run "state rm" for its old address and "import" for its new one, in each environment.',
  ];
  const lines = [...(count > 0 ? kept : []), ...(undecided.length > 0 ? open : [])];
  return [text, lines.map((line) => `# ${escapeLine(line)}\n`).join("")].filter(Boolean).join("\n");
}

export function typeChangesDocument({ text, file, undecided, isWritten }: TypeChanges): object {
  return { blocks: text, undecided, written_to: isWritten ? shown(file) : null };
}

function shown(file: string): string {
  return withSlashes(path.relative(".", file));
}
