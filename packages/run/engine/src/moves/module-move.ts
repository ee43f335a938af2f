// A root module's `moved` block, restated for the module inside which its objects move.
import { formatAbsResourceInstance, type ModuleInstance, type MoveEndpoint } from "@landform/addrs";
import { moveObjects } from "../refactoring/move-objects.js";
import type { MoveStatement } from "../refactoring/move-statement.js";
import { type MovedBlock, type Renaming, statementOf } from "./moved-blocks.js";

export type ModuleMove = Pick<MoveStatement, "module" | "from" | "to">;

/** The block for the innermost module that has both ends. Undefined if that is the root, or if it would have a key. */
export function moveInModule(block: MovedBlock): ModuleMove | undefined {
  const [old, next] = [callersOf(block.from), callersOf(block.to)];
  const parting = old.findIndex(({ name, key }, index) => next[index]?.name !== name || next[index].key !== key);
  const depth = parting === -1 ? old.length : parting;
  const [from, to] = [below(block.from, depth), below(block.to, depth)];
  if (depth === 0 || hasKey(from) || hasKey(to)) return undefined;
  return { module: old.slice(0, depth).map(({ name }) => name), from, to };
}

/** Whether `moves` take every object of the state to the same place as the root module's `blocks`. */
export function movesAlike(
  { config, state, dialect }: Pick<Renaming, "config" | "state" | "dialect">,
  blocks: readonly MovedBlock[],
  moves: readonly ModuleMove[],
): boolean {
  const outcomeOf = (statements: readonly MoveStatement[]): string => {
    const { moved, blocked } = moveObjects(config, state, dialect, statements);
    const managed = moved.filter(({ from }) => from.resource.mode === "managed");
    const lines = managed.map(({ from, to }) => [from, to].map((end) => formatAbsResourceInstance(end)).join());
    return JSON.stringify([lines.sort(), blocked.length]);
  };
  const inModules = moves.map((move) => ({ ...statementOf(move), module: move.module }));
  return outcomeOf(blocks.map(statementOf)) === outcomeOf(inModules);
}

function callersOf(end: MoveEndpoint): ModuleInstance {
  return end.kind === "module" ? end.module.slice(0, -1) : end.address.module;
}

function below(end: MoveEndpoint, depth: number): MoveEndpoint {
  if (end.kind === "module") return { ...end, module: end.module.slice(depth) };
  return { ...end, address: { ...end.address, module: end.address.module.slice(depth) } };
}

function hasKey(end: MoveEndpoint): boolean {
  const parts = end.kind === "module" ? end.module : [...end.address.module, end.address];
  return parts.some(({ key }) => key !== undefined);
}
