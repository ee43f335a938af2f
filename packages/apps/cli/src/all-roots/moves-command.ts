import path from "node:path";
import { hasErrors } from "@landform/diagnostics";
import { formatDocument } from "@landform/json-output";
import {
  findMovesInsideRoots,
  isUnplanned,
  type ProposedMoves,
  proposeMoves,
  rootsMovesText,
  writeRootsMoves,
} from "@landform/multi-root";
import { rootsFileName } from "@landform/repository";
import { flag } from "@landform/system";
import { typeChangesDocument, withTypeChanges } from "../operations/type-changes.js";
import { movesDocument } from "../views/show-moves.js";
import { planSelected } from "./change-commands.js";
import { movesInsideText, placeMovesInside } from "./moves-inside.js";
import { rootsCommand } from "./roots-command.js";
import { keepRetypedInside, typeChangesInsideText } from "./type-changes-inside.js";

export const moves = rootsCommand({
  synopsis: "moves -all [options]",
  summary: "Propose moved blocks for renamed objects and roots, and for objects that move between roots",
  options: [
    {
      flag: "-write",
      text: `Add the blocks to the moved.tf of their root or local module, or to ${rootsFileName} if they move between roots.`,
    },
    { flag: "-json", text: "Print a JSON document." },
    { flag: "-detailed-exitcode", text: "Exit with 2 if a pair is left for you to decide." },
  ],
  flags: { write: flag.bool(), json: flag.bool(), "detailed-exitcode": flag.bool() },
  runs: "plan",
  mostArguments: 0,
  printsDocument: () => true,
  async run(job) {
    const { context, flags, set, run } = job;
    const plan = (await planSelected(job, { onlyExplains: true }))?.first;
    if (plan === undefined || plan.roots.some(isUnplanned)) return 1;
    const renames = await findMovesInsideRoots(plan.roots, run);
    if (renames === undefined) return 1;
    const { places, written } = await placeMovesInside(job, plan.roots, renames, flags.write);
    const hasWriteFailed = [...written.values()].includes(undefined);
    const types = await keepRetypedInside(job, plan.roots, renames, flags.write && !hasWriteFailed);
    const inside = renames.map((root) => {
      const own = types.find(({ names }) => names.includes(root.name));
      return { ...root, found: withTypeChanges(root.found, own, own?.names.indexOf(root.name)) };
    });
    const retyped = types.flatMap(({ names, runs }) => runs.map((found, at) => ({ name: names[at] ?? "", found })));
    const proposed = proposeMoves(plan.roots, set.past?.naming, [...inside, ...retyped]);
    const { blocks, destroyed, undecided } = proposed;
    const directory = set.past?.naming.shown(".") ?? ".";
    const file = path.posix.join(directory, rootsFileName);
    const problems = flags.write && blocks.length > 0 ? await writeRootsMoves(directory, blocks) : undefined;
    const isWritten = problems !== undefined && !hasErrors(problems);
    const roots = inside
      .filter(({ found }) => found.blocks.length > 0 || found.ambiguous.length > 0)
      .map(({ name, found, project }) => ({
        root: name,
        ...movesDocument(found, written.get(name), project, places.get(name)),
      }));
    const document = {
      format_version: "1.0",
      blocks,
      destroyed,
      ...(undecided.length > 0 && { undecided }),
      written_to: isWritten ? file : null,
      ...(roots.length > 0 && { roots }),
      ...(types.length > 0 && {
        type_changes: types.map((each) => ({ roots: each.names, ...typeChangesDocument(each) })),
      }),
    };
    const sections = [
      ...types.map(typeChangesInsideText),
      movesInsideText(inside, written, places),
      movesText(proposed, file, isWritten),
    ];
    context.terminal.out(flags.json ? formatDocument(document) : sections.filter(Boolean).join("\n"));
    run.report(undefined, problems ?? []);
    if (hasErrors(problems ?? []) || hasWriteFailed || types.some(({ hasFailed }) => hasFailed)) return 1;
    const isUndecided =
      undecided.length > 0 ||
      types.some((each) => each.undecided.length > 0) ||
      inside.some(({ found }) => found.ambiguous.length > 0) ||
      plan.roots.some(({ likelyRename }) => likelyRename !== undefined && likelyRename.block === undefined);
    return flags["detailed-exitcode"] && isUndecided ? 2 : 0;
  },
});

/** The blocks, and everything else as comments, so that the whole output is valid in the roots file. */
function movesText({ blocks, kept, destroyed, undecided }: ProposedMoves, file: string, isWritten: boolean): string {
  const objects = (count: number): string => (count === 1 ? "1 object" : `${count} objects`);
  const next = isWritten ? `They were added to ${file}.` : `-write adds them to ${file}.`;
  const lines = [
    blocks.length === 0 ? "No moves between roots to propose." : `These blocks keep ${objects(kept)}. ${next}`,
    ...(destroyed.length === 0 ? [] : [`The plan still destroys ${objects(destroyed.length)}:`]),
    ...destroyed.map((address) => `  ${address}`),
    ...(undecided.length === 0
      ? []
      : [`To decide: these may have moved to another root. If so, add their blocks to ${file}.`]),
    ...undecided.map((address) => `  ${address}`),
  ];
  return [rootsMovesText(blocks), lines.map((line) => `# ${line}\n`).join("")].filter(Boolean).join("\n");
}
