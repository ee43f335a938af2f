import {
  type AbsResource,
  type AbsResourceInstance,
  formatAbsResource,
  formatAbsResourceInstance,
  formatModuleInstance,
  type InstanceKey,
  type MoveEndpoint,
  type Provider,
} from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { type Diagnostic, invariant, type SourceRange } from "@landform/diagnostics";
import { commandOf, type Dialect } from "@landform/dialect";
import { type ResourceState, type State, WorkingState } from "@landform/state";
import { warningAt } from "../diagnostics.js";
import { impliedMoves } from "./implied-moves.js";
import { patternOf, patternOfResource } from "./move-pattern.js";
import { destinationOf, explicitMoves, type MoveStatement } from "./move-statement.js";
import { orderMoves } from "./order-moves.js";
import { PatternIndex } from "./pattern-index.js";

/** How an instance reached its present address, through one statement or a chain. */
export interface Move {
  readonly from: AbsResourceInstance;
  readonly to: AbsResourceInstance;
  /** The provider recorded at `from`. */
  readonly provider: Provider;
  /** No `moved` block took part. */
  readonly isImplied: boolean;
  /** Of the last statement. */
  readonly range: SourceRange;
}

/** A state in which objects stand where the present configuration has them. */
export interface Moves {
  readonly state: State;
  readonly statements: readonly MoveStatement[];
  /** Every instance that moved, with the place where it was first and the place where it is. */
  readonly moved: readonly Move[];
  readonly moveTo: (address: AbsResourceInstance) => Move | undefined;
  /** Where an instance was before; the very same address where it did not move. */
  readonly previousAddress: (address: AbsResourceInstance) => AbsResourceInstance;
  /** What could not move, because something is at its new place already. */
  readonly blocked: readonly { readonly actual: string; readonly wanted: string }[];
}

export type MoveLookup = Pick<Moves, "moveTo" | "previousAddress">;

export const noMoves: MoveLookup = { moveTo: () => undefined, previousAddress: (address) => address };

/**
 * Move objects as `moved` blocks say, and as is implied where `count` came or went. Invalid statements do nothing.
 * `proposed` statements count as if the configuration had them.
 */
export function moveObjects(
  config: ModuleNode,
  state: State,
  dialect: Dialect,
  proposed: readonly MoveStatement[] = [],
): Moves {
  const explicit = [...explicitMoves(config), ...proposed];
  const implied = new Set(impliedMoves(config, state, explicit, dialect));
  const statements = [...explicit, ...implied];
  const mover = new Mover(state);
  for (const statement of orderMoves(statements) ?? []) mover.apply(statement, implied.has(statement));
  return mover.moves(statements);
}

/** Where the `moved` blocks would take an object at `address`. */
export function addressAfterMoves(config: ModuleNode, address: AbsResourceInstance): AbsResourceInstance {
  const statements = orderMoves(explicitMoves(config)) ?? [];
  return statements.reduce((present, statement) => destinationOf(statement, present) ?? present, address);
}

type Step = Pick<Move, "isImplied" | "range">;

/** A state whose instances are being moved. */
class Mover {
  readonly #working: WorkingState;
  readonly #start: State;
  /** By the resource, as text, and the key that the instance has now. */
  readonly #moved = new Map<string, Map<InstanceKey, Move>>();
  readonly #blocked = new Map<string, string>();
  /** Every resource that has had an instance; built for the first statement. */
  #resources: PatternIndex<AbsResource> | undefined;

  constructor(state: State) {
    this.#start = state;
    this.#working = new WorkingState(state);
  }

  state(): State {
    return this.#moved.size === 0 ? this.#start : this.#working.snapshot();
  }

  apply(statement: MoveStatement, isImplied: boolean): void {
    const step = { isImplied, range: statement.range };
    const wholeOf = wholes[statement.scope];
    if (wholeOf === undefined) this.#moveInstances(statement, step);
    else this.#moveResources(statement, wholeOf, step);
  }

  /** One instance in each instance of the module that has the statement. */
  #moveInstances(statement: MoveStatement, step: Step): void {
    const key = statement.from.kind === "module" ? undefined : statement.from.address.key;
    for (const { module, resource, instances } of this.#resourcesAt(statement, statement.from)) {
      const from = { module, resource, key };
      const to = instances.has(key) ? destinationOf(statement, from) : undefined;
      if (to === undefined) continue;
      if (this.#working.moveInstance(from, to)) this.#record(from, to, step);
      else this.#blocked.set(formatAbsResourceInstance(from), formatAbsResourceInstance(to));
    }
  }

  #moveResources(statement: MoveStatement, wholeOf: WholeOf, step: Step): void {
    const present = new Set(this.#resourcesAt(statement, statement.to).map(wholeOf));
    for (const from of this.#resourcesAt(statement, statement.from)) {
      const { module, resource } = from;
      const to = destinationOf(statement, { module, resource, key: undefined });
      if (to === undefined) continue;
      // A whole module or resource moves only where there is none yet.
      if (present.has(wholeOf(to)) || !this.#working.moveResource(from, to)) {
        this.#blocked.set(wholeOf(from), wholeOf(to));
        continue;
      }
      for (const key of from.instances.keys())
        this.#record({ module, resource, key }, { module: to.module, resource: to.resource, key }, step);
    }
  }

  /** The resources with instances that an end of a statement may mean. */
  #resourcesAt(statement: MoveStatement, endpoint: MoveEndpoint): readonly ResourceState[] {
    this.#resources ??= indexResources(this.#working.resources());
    return this.#resources.overlapping(patternOf(statement, endpoint)).flatMap((address) => {
      const state = this.#working.getResource(address);
      return state === undefined || state.instances.size === 0 ? [] : [state];
    });
  }

  #record(from: AbsResourceInstance, to: AbsResourceInstance, step: Step): void {
    const arrived = this.#moved.get(formatAbsResource(from));
    const earlier = arrived?.get(from.key);
    arrived?.delete(from.key);
    const oldAddress = earlier?.from ?? from;
    const recorded = this.#start.resources.get(formatAbsResource(oldAddress));
    invariant(recorded !== undefined, "a move starts at an instance of the state");
    const isImplied = step.isImplied && earlier?.isImplied !== false;
    const { provider } = recorded.provider;
    this.#movesInto(to).set(to.key, { from: oldAddress, to, range: step.range, provider, isImplied });
  }

  #movesInto(address: AbsResource): Map<InstanceKey, Move> {
    const name = formatAbsResource(address);
    let moves = this.#moved.get(name);
    if (moves === undefined) {
      moves = new Map();
      this.#moved.set(name, moves);
      if (!this.#start.resources.has(name)) this.#resources?.add(patternOfResource(address), address);
    }
    return moves;
  }

  moves(statements: readonly MoveStatement[]): Moves {
    const moved = this.#moved;
    const moveTo = (address: AbsResourceInstance) =>
      moved.size === 0 ? undefined : moved.get(formatAbsResource(address))?.get(address.key);
    return {
      state: this.state(),
      statements,
      moved: [...moved.values()].flatMap((byKey) => [...byKey.values()]),
      moveTo,
      previousAddress: (address) => moveTo(address)?.from ?? address,
      blocked: Array.from(this.#blocked, ([actual, wanted]) => ({ actual, wanted })),
    };
  }
}

function indexResources(resources: Iterable<AbsResource>): PatternIndex<AbsResource> {
  const index = new PatternIndex<AbsResource>();
  for (const address of resources) index.add(patternOfResource(address), address);
  return index;
}

type WholeOf = (address: AbsResource) => string;

/** What moves as one thing. */
const wholes: Readonly<Record<MoveStatement["scope"], WholeOf | undefined>> = {
  moduleCall: ({ module }) => formatModuleInstance(module),
  moduleInstance: ({ module }) => formatModuleInstance(module),
  resource: formatAbsResource,
  resourceInstance: undefined,
};

/** A warning about objects that are in each other's way. */
export function blockedMoves({ blocked }: Moves, dialect: Dialect): Diagnostic | undefined {
  if (blocked.length === 0) return undefined;
  const command = commandOf(dialect);
  const lines = blocked.map(({ actual, wanted }) => `\n  - ${actual} could not move to ${wanted}`).join("");
  const detail = `These objects did not move, because the state already has an object at the new address:${lines}\n\nThe plan destroys the objects that stayed behind. To keep one, free its new address with "${command} state mv" or "${command} state rm", and plan again. To merge two resources with different keys, write one "moved" block for each key instead.`;
  return warningAt(undefined, "Unresolved resource instance address changes", detail);
}
