import {
  type AbsResourceInstance,
  formatAbsResource,
  formatAbsResourceInstance,
  formatModuleInstance,
  formatMoveEndpoint,
  type ModuleInstance,
  type MoveEndpoint,
  type MoveScope,
  moveScope,
} from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import {
  addToGroup,
  type Diagnostic,
  DiagnosticList,
  hasErrors,
  nowhere,
  type SourceRange,
  type WithDiagnostics,
} from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";
import type { State } from "@landform/state";
import { errorAt } from "../diagnostics.js";
import type { LiveModules } from "../evaluate/live-modules.js";
import { type Moves, moveObjects } from "../refactoring/move-objects.js";
import { destinationOf, type MoveStatement } from "../refactoring/move-statement.js";
import { declarationOf, validateMoves } from "../refactoring/validate-moves.js";

export interface MovedBlock {
  readonly from: MoveEndpoint;
  readonly to: MoveEndpoint;
}

export interface Renaming {
  readonly config: ModuleNode;
  readonly dialect: Dialect;
  /** As stored, before any move. */
  readonly state: State;
  readonly modules: LiveModules;
  /** The new address of each paired orphan, by its address after the configuration's own moves. */
  readonly destinations: ReadonlyMap<string, AbsResourceInstance>;
}

/** An object of the state under the statements chosen so far. */
interface Placed {
  readonly at: AbsResourceInstance;
  /** Where a further statement has to pick it up. Naming a resource ends its implied move. */
  readonly from: AbsResourceInstance;
  /** Undefined for one that is destroyed anyway, and for a data source. */
  readonly target: AbsResourceInstance | undefined;
}

/** Proposes statements that would take an object to its target. Wider ones come first. */
export type Proposer = (from: AbsResourceInstance, to: AbsResourceInstance) => readonly MovedBlock[];

/**
 * The fewest root-module blocks that we can find for a renaming. The engine's own moves are run on each draft, because
 * blocks interact: they chain, they take part in those of modules, and they switch implied moves off.
 */
export function movedBlocks(renaming: Renaming): WithDiagnostics<readonly MovedBlock[]> {
  const diags = new DiagnosticList();
  for (const proposers of [[wholeModules, wholeResource], [wholeResource], []]) {
    const draft = new Draft(renaming);
    for (const proposer of proposers) while (draft.add(draft.wholes(proposer)));
    // The second round restates the implied moves that the first has switched off.
    for (const _ of [1, 2]) draft.add(draft.instances());
    const problems = draft.problems();
    if (problems.length === 0) return { value: draft.blocks, diagnostics: [] };
    if (proposers.length === 0) diags.addAll(problems);
  }
  return { value: [], diagnostics: diags.items };
}

class Draft {
  readonly #renaming: Renaming;
  readonly #objects: readonly { readonly oldAddress: AbsResourceInstance; readonly target: Placed["target"] }[];
  readonly #alreadyBlocked: number;
  #statements: readonly MoveStatement[] = [];
  #placed: readonly Placed[];
  #rejection: readonly Diagnostic[] = [];

  constructor(renaming: Renaming) {
    const { config, state, dialect, destinations } = renaming;
    this.#renaming = renaming;
    const moves = moveObjects(config, state, dialect);
    this.#alreadyBlocked = moves.blocked.length;
    const taken = new Set(Array.from(destinations.values(), (address) => nameOf(address)));
    this.#objects = [...moves.state.resources.values()].flatMap(({ module, resource, instances }) =>
      Array.from(instances.keys(), (key) => {
        const address = { module, resource, key };
        const stays =
          resource.mode === "managed" && this.#isDeclared(address) && !taken.has(nameOf(address)) ? address : undefined;
        return { oldAddress: moves.previousAddress(address), target: destinations.get(nameOf(address)) ?? stays };
      }),
    );
    this.#placed = this.#place(moves);
  }

  get blocks(): readonly MovedBlock[] {
    return this.#statements.map(({ from, to }) => ({ from, to }));
  }

  /** False if there are none, or if the engine would reject or block one. */
  add(added: readonly MoveStatement[]): boolean {
    if (added.length === 0) return false;
    const { config, state, dialect, modules } = this.#renaming;
    const statements = [...this.#statements, ...added];
    const moves = moveObjects(config, state, dialect, statements);
    this.#rejection = validateMoves(moves.statements, modules);
    if (hasErrors(this.#rejection) || moves.blocked.length > this.#alreadyBlocked) return false;
    const before = this.#misplaced().length;
    const placed = this.#place(moves);
    const isProgress =
      added.some(({ scope }) => scope === "resourceInstance") || placed.filter(isMisplaced).length < before;
    if (isProgress) [this.#statements, this.#placed] = [statements, placed];
    return isProgress;
  }

  /** Statements that each bring some object to its target, and put no other into a place that is not meant for it. */
  wholes(propose: Proposer): readonly MoveStatement[] {
    const contents = this.#contents();
    const tried = new Set<string>();
    const moving = new Set<Placed>();
    const chosen: MoveStatement[] = [];
    for (const object of this.#misplaced()) {
      for (const block of object.target === undefined || moving.has(object)
        ? []
        : propose(object.from, object.target)) {
        const statement = statementOf(block);
        const [source, destination] = [wholeName(statement.scope, block.from), wholeName(statement.scope, block.to)];
        if (tried.has(`${source} ${destination}`)) continue;
        tried.add(`${source} ${destination}`);
        const members = contents.get(source) ?? [];
        if (contents.has(destination) || members.some((member) => moving.has(member))) continue;
        if (!this.#suits(statement, members)) continue;
        chosen.push(statement);
        contents.set(destination, []);
        for (const member of members) moving.add(member);
        break;
      }
    }
    return chosen;
  }

  instances(): readonly MoveStatement[] {
    return this.#misplaced().flatMap(({ from, target: to = from }) => {
      // Without any key, a block would mean the whole resource. If that has to stay, the object goes by way of a key.
      const direct = statementOf(resourceBlock(from, to));
      if (direct.scope === "resourceInstance" || !this.#isStillDeclared(direct)) return direct;
      const between = { ...to, key: 0 };
      return [resourceBlock(from, between), resourceBlock(between, to)].map(statementOf);
    });
  }

  problems(): readonly Diagnostic[] {
    const cause = this.#rejection[0]?.detail ?? "";
    return this.#misplaced()
      .slice(0, 1)
      .map(({ from, target = from }) => {
        const detail = `${nameOf(from)} belongs at ${nameOf(target)}, but a new moved block would conflict with those that exist or that count implies. ${cause}\n\nDelete the moved blocks that have been applied to every state, or use "state mv".`;
        return errorAt(undefined, "Cannot write the moved blocks", detail);
      });
  }

  #suits(statement: MoveStatement, members: readonly Placed[]): boolean {
    if (this.#isStillDeclared(statement)) return false;
    const outcomes = members.map(({ from, target }) => {
      const to = destinationOf(statement, from) ?? from;
      if (target !== undefined && nameOf(to) === nameOf(target)) return "arrives";
      return to.resource.mode === "managed" && this.#isDeclared(to) ? "intrudes" : "passes";
    });
    return outcomes.includes("arrives") && !outcomes.includes("intrudes");
  }

  /** The objects of each resource, module instance and module call, by `wholeName`. */
  #contents(): Map<string, Placed[]> {
    const contents = new Map<string, Placed[]>();
    for (const object of this.#placed) {
      const { module } = object.from;
      const outer = module.map((_, index) => module.slice(0, index + 1));
      for (const name of [formatAbsResource(object.from), ...outer.map(formatModuleInstance), ...outer.map(callName)])
        addToGroup(contents, name, object);
    }
    return contents;
  }

  #place({ moved }: Moves): readonly Placed[] {
    const byOldAddress = new Map(moved.map((move) => [nameOf(move.from), move]));
    return this.#objects.map(({ oldAddress, target }) => {
      const move = byOldAddress.get(nameOf(oldAddress));
      const at = move?.to ?? oldAddress;
      return { at, from: move?.isImplied === true ? oldAddress : at, target };
    });
  }

  #misplaced(): readonly Placed[] {
    return this.#placed.filter(isMisplaced);
  }

  #isDeclared(address: AbsResourceInstance): boolean {
    return declarationOf({ kind: "resource", address }, "resourceInstance", this.#renaming.modules) !== undefined;
  }

  #isStillDeclared({ from, scope }: MoveStatement): boolean {
    return declarationOf(from, scope, this.#renaming.modules) !== undefined;
  }
}

const nameOf = formatAbsResourceInstance;

function isMisplaced({ at, target }: Placed): boolean {
  return target !== undefined && nameOf(at) !== nameOf(target);
}

/** Each way to read the pair as a move of a module that contains the object, from the outermost module inwards. */
export const wholeModules: Proposer = (from, to) => {
  const blocks: MovedBlock[] = [];
  for (let [a, b] = [from.module, to.module]; ; [a, b] = [a.slice(0, -1), b.slice(0, -1)]) {
    const [last, other] = [a.at(-1), b.at(-1)];
    if (last === undefined || other === undefined || formatModuleInstance(a) === formatModuleInstance(b)) return blocks;
    if (last.key !== undefined || other.key !== undefined) blocks.unshift(moduleBlock(a, b));
    if (last.key === other.key) blocks.unshift(moduleBlock(withoutLastKey(a), withoutLastKey(b)));
    if (last.name !== other.name || last.key !== other.key) return blocks;
  }
};

const wholeResource: Proposer = (from, to) =>
  from.key === to.key ? [resourceBlock({ ...from, key: undefined }, { ...to, key: undefined })] : [];

function moduleBlock(from: ModuleInstance, to: ModuleInstance): MovedBlock {
  return { from: { kind: "module", module: from }, to: { kind: "module", module: to } };
}

export function resourceBlock(from: AbsResourceInstance, to: AbsResourceInstance): MovedBlock {
  return { from: { kind: "resource", address: from }, to: { kind: "resource", address: to } };
}

function withoutLastKey(module: ModuleInstance): ModuleInstance {
  return module.map((step, index) => (index === module.length - 1 ? { ...step, key: undefined } : step));
}

function callName(module: ModuleInstance): string {
  return `${formatModuleInstance(withoutLastKey(module))}[*]`;
}

function wholeName(scope: MoveScope, end: MoveEndpoint): string {
  return scope === "moduleCall" && end.kind === "module" ? callName(end.module) : formatMoveEndpoint(end);
}

const unwritten: SourceRange = { ...nowhere, filename: "moved.tf" };

export function statementOf(block: MovedBlock): MoveStatement {
  return { ...block, module: [], scope: moveScope(block.from, block.to) ?? "resourceInstance", range: unwritten };
}
