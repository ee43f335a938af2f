// Decides which of the blocks that `moves` has found go into a local module, once for all its instances.
import { existsSync } from "node:fs";
import path from "node:path";
import { formatMoveEndpoint } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { type FoundMoves, type ModuleMove, moveInModule, movesAlike } from "@landform/engine";
import { movedBlocksText, type Project } from "@landform/project";
import { repositoryTop } from "@landform/repository";
import type { State } from "@landform/state";
import { ancestorsOf, isWithin, realPath } from "@landform/system";
import { Draft } from "../files/draft.js";
import { ignoredFiles } from "../files/ignored-files.js";
import { isOwnPath } from "../files/own-path.js";
import type { ProvedDraft } from "../files/write-draft.js";
import { nodeAt, nodesOf } from "../module-tree.js";
import { movedFileIn } from "./check-moves.js";
import { contestedMoves } from "./contested-moves.js";
import { bisectCandidates } from "./keep-proved.js";
import { OtherEnvironments, type OwnRun } from "./other-environments.js";
import { markAsProved } from "./proved-draft.js";

type Blocks = FoundMoves["blocks"];

/** A planned environment, with its stored state and the blocks that its root module would need. */
export interface MovingRun extends OwnRun {
  readonly state: State;
  readonly blocks: Blocks;
}

/** Where the blocks of one run go. */
export interface BlockPlaces {
  readonly inRoot: Blocks;
  /** By the absolute path of a module's file. The addresses are relative to that module. */
  readonly inModules: ReadonlyMap<string, Blocks>;
}

interface PlacedMoves {
  /** The modules' files with their new blocks. */
  readonly draft: ProvedDraft;
  /** In the order of the runs. */
  readonly places: readonly BlockPlaces[];
}

/** One block for a module's file, which stands for the root modules' blocks in `replaces`. */
interface Candidate {
  readonly file: string;
  readonly block: Blocks[number];
  readonly replaces: Blocks;
}

/**
 * A block goes into a module if it moves the objects of every planned environment exactly as the root modules' blocks
 * would, and no other environment could fail or change. Nothing is written.
 */
export async function placeMovedBlocks(runs: readonly MovingRun[]): Promise<PlacedMoves> {
  const candidates = await candidatesOf(runs);
  const base = Draft.empty();
  const draftWith = (chosen: readonly Candidate[]): Draft =>
    [...blocksByFile(chosen)].reduce((draft, [file, blocks]) => draft.append(file, movedBlocksText(blocks)), base);
  const env = runs[0]?.first.project.env ?? {};
  const environments = new OtherEnvironments(runs, base, { env, alsoCompared: contestedMoves });
  const { kept } = await bisectCandidates(candidates, async (batch, earlier) => {
    const chosen = [...earlier, ...batch];
    const callers = runs.filter((run) => movesIn(run, chosen).length > 0);
    if (!callers.every((run) => fits(run, chosen))) return false;
    return (await environments.environmentsChangedBetween(base, draftWith(chosen), callers, { most: 1 })).length === 0;
  });
  return {
    draft: markAsProved(draftWith(kept)),
    places: runs.map((run) => ({
      inRoot: remainingBlocks(run, kept),
      inModules: blocksByFile(kept.filter(({ replaces }) => replaces.some((block) => run.blocks.includes(block)))),
    })),
  };
}

async function candidatesOf(runs: readonly MovingRun[]): Promise<readonly Candidate[]> {
  const all = runs.flatMap(({ first: { project }, blocks }) =>
    blocks.flatMap((original) => {
      const move = moveInModule(original);
      const file = move && editableFile(project, move.module);
      return move && file !== undefined ? { file, block: { from: move.from, to: move.to }, original } : [];
    }),
  );
  // A block in an ignored directory would never reach a colleague or a pipeline.
  const ignored = await ignoredFiles(
    all.map(({ file }) => path.dirname(file)),
    runs[0]?.first.project.env ?? {},
  );
  const alike = Map.groupBy(all, ({ file, block }) => [file, ...[block.from, block.to].map(formatMoveEndpoint)].join());
  return [...alike.values()].flatMap((group) =>
    group[0] && !ignored.has(path.dirname(group[0].file))
      ? { ...group[0], replaces: group.map(({ original }) => original) }
      : [],
  );
}

/** The file for a module's blocks. Undefined unless the module is the user's own HCL, inside the checkout. */
function editableFile(project: Project, module: ModuleMove["module"]): string | undefined {
  const way = module.map((_, index) => nodeAt(project.root, module.slice(0, index + 1)));
  const node = way.at(-1);
  const isLocal = way.every((each) => each?.call?.sourceAddress?.kind === "local");
  if (node === undefined || !isLocal || node.module.program || project.root.module.stackComponents) return undefined;
  const file = fileOf(project, node);
  const top = realPath(repositoryTop(project.directory));
  const isLink = (realPath(file) ?? file) !== file;
  if (top === undefined || isLink || !isWithin(file, top) || !isOwnPath(path.relative(top, file))) return undefined;
  // The checkout's next commit would not have a file of a submodule.
  const checkout = ancestorsOf(path.dirname(file)).find((each) => existsSync(path.join(each, ".git")));
  return checkout === undefined || checkout === top ? file : undefined;
}

function fileOf(project: Project, { module }: ModuleNode): string {
  const directory = path.resolve(project.directory, path.relative(project.root.module.directory, module.directory));
  return path.join(realPath(directory) ?? directory, path.basename(movedFileIn(project, directory)));
}

/** The moves that the chosen blocks make in a run: one for each call of their modules. */
function movesIn({ first: { project } }: MovingRun, chosen: readonly Candidate[]): readonly ModuleMove[] {
  const byFile = blocksByFile(chosen);
  return nodesOf(project.root).flatMap((node) =>
    (byFile.get(fileOf(project, node)) ?? []).map((block) => ({ ...block, module: node.path })),
  );
}

function fits(run: MovingRun, chosen: readonly Candidate[]): boolean {
  const { root: config, dialect } = run.first.project;
  const moves = movesIn(run, chosen);
  const inRoot = remainingBlocks(run, chosen).map((block) => ({ ...block, module: [] }));
  return (
    contestedMoves(config, moves) === contestedMoves(config) &&
    movesAlike({ config, dialect, state: run.state }, run.blocks, [...inRoot, ...moves])
  );
}

function remainingBlocks({ blocks }: MovingRun, chosen: readonly Candidate[]): Blocks {
  const replaced = new Set(chosen.flatMap(({ replaces }) => replaces));
  return blocks.filter((block) => !replaced.has(block));
}

function blocksByFile(chosen: readonly Candidate[]): ReadonlyMap<string, Blocks> {
  const groups = Map.groupBy(chosen, ({ file }) => file);
  return new Map(Array.from(groups, ([file, group]) => [file, group.map(({ block }) => block)]));
}
