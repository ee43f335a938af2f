import { formatAbsResourceInstance } from "@landform/addrs";
import {
  type LifecycleRuleConfig,
  movesOutOfRules,
  possiblyProtecting,
  unprotectedMoveError,
  writtenProtection,
} from "@landform/config";
import type { Diagnostic } from "@landform/diagnostics";
import { followMovedBlocks } from "@landform/engine";
import { hideKeys, type Project, type ProjectPlan } from "@landform/project";
import type { State } from "@landform/state";
import type { ObjectMove } from "../root-move.js";
import { formatRootAddress } from "./follow-moves.js";

/** A root that gives or takes objects. Only a removed root has a `commit`. */
interface MoveParty {
  readonly project: Project;
  readonly commit?: string | undefined;
}

/**
 * Keeps objects that move between roots under a `prevent_destroy` rule. A computed rule has a value only in its root's
 * plan, and roots are planned in any order. So each plan adds its values, and the first check that can tell reports.
 */
export class ProtectedMoves {
  readonly #routes: readonly (readonly ObjectMove[])[];
  readonly #parties: ReadonlyMap<string, MoveParty | undefined>;
  readonly #states: ReadonlyMap<string, State>;
  readonly #evaluated = new Map<string, readonly LifecycleRuleConfig[]>();

  /** `renamed` are the objects of renamed roots, which `moved` may take further. `states` have the objects after both. */
  constructor(
    { renamed, moved }: { readonly renamed: readonly ObjectMove[]; readonly moved: readonly ObjectMove[] },
    parties: ReadonlyMap<string, MoveParty | undefined>,
    states: ReadonlyMap<string, State>,
  ) {
    const onward = new Map(moved.map(({ from, to }) => [formatRootAddress(from), to]));
    const whole = renamed.map(({ from, to }) => ({ from, to: onward.get(formatRootAddress(to)) ?? to }));
    this.#routes = [...Map.groupBy([...whole, ...moved], ({ from, to }) => `${from.root}\0${to.root}`).values()];
    this.#parties = parties;
    this.#states = states;
  }

  /** The errors about objects that move into `root`, as far as they show without a plan. */
  beforePlans(root: string): readonly Diagnostic[] {
    return this.#routes.filter(([first]) => first?.to.root === root).flatMap((moves) => this.#check(moves));
  }

  /** The errors that only the values in the plan of `root` show. */
  afterPlan(root: string, { lifecycleRules = [] }: ProjectPlan): readonly Diagnostic[] {
    const unreported = this.#routes
      .filter(([first]) => first?.from.root === root || first?.to.root === root)
      .filter((moves) => this.#check(moves).length === 0);
    const protecting = this.#rulesOf(root).filter((_, index) => lifecycleRules[index]?.preventDestroy);
    this.#evaluated.set(root, protecting);
    return unreported.flatMap((moves) => this.#check(moves));
  }

  #check(moves: readonly ObjectMove[]): readonly Diagnostic[] {
    const [first] = moves;
    const source = first && this.#parties.get(first.from.root);
    const destination = first && this.#parties.get(first.to.root);
    if (first === undefined || source === undefined || destination === undefined) return [];
    const [from, to] = [first.from.root, first.to.root];
    // A removed root is never planned, so computed rules count as true on both sides.
    const isRemoved = source.commit !== undefined;
    const written = possiblyProtecting(this.#rulesOf(from));
    const before = this.#evaluated.get(from) ?? written.filter((rule) => isRemoved || writtenProtection(rule) === true);
    if (before.length === 0) return [];
    const after = (isRemoved ? undefined : this.#evaluated.get(to)) ?? possiblyProtecting(this.#rulesOf(to));
    const leaving = movesOutOfRules(this.#finalAddresses(moves, to, destination.project), before, after);
    return Array.from(leaving, ([rule, own]) => {
      // The rule's range is in the files of one root, and either may report.
      const { severity, summary, detail } = unprotectedMoveError(rule, own, to);
      const text = `Objects move from ${from} to ${to}. ${detail}`;
      return { severity, summary, detail: hideKeys(hideKeys(text, source.project), destination.project) };
    });
  }

  /** The destination's own `moved` blocks may rename what arrives. */
  #finalAddresses(moves: readonly ObjectMove[], root: string, project: Project) {
    const state = this.#states.get(root);
    const inside = state === undefined ? [] : followMovedBlocks(project.root, state, project.dialect).moved;
    const renamed = new Map(inside.map(({ from, to }) => [formatAbsResourceInstance(from), to]));
    return moves.map(({ from, to }) => ({
      from: from.address,
      to: renamed.get(formatAbsResourceInstance(to.address)) ?? to.address,
    }));
  }

  #rulesOf(root: string): readonly LifecycleRuleConfig[] {
    return this.#parties.get(root)?.project.root.module.lifecycleRules ?? [];
  }
}
