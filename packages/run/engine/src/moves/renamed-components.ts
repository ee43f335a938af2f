// A state knows nothing of components. A renamed one shows in the names: its members are new, and orphans have their names
// with another prefix.
import { formatAbsResourceInstance, type Module, type MoveEndpoint } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { addToGroup } from "@landform/diagnostics";
import { differingLeaves } from "@landform/plan";
import type { Moves } from "../refactoring/move-objects.js";
import { destinationOf, type MoveStatement } from "../refactoring/move-statement.js";
import { storedInstances } from "../state-index.js";
import type { Orphan, Vacancy } from "./candidates.js";
import { type Crowd, crowdedComponents, crowdOf, type NewComponent } from "./component-crowd.js";
import { blockIn, FormerKeys } from "./former-keys.js";
import { statementOf } from "./moved-blocks.js";
import { blockOf, type Pair } from "./tie-breakers.js";

/** The arguments of a call of `moved`, and the module whose program needs it. */
export interface ComponentMove {
  readonly module: Module;
  readonly from: string;
  readonly to: string;
}

export interface RenamedComponent extends ComponentMove {
  /** What the call declares, by the address of each member. */
  readonly statements: ReadonlyMap<string, MoveStatement>;
  /** The orphans that it takes to a vacancy. */
  readonly pairs: readonly Pair[];
}

export interface Renames {
  readonly likely: readonly RenamedComponent[];
  /** Those that fit no better than another with the same old or new objects. */
  readonly tied: readonly RenamedComponent[];
  readonly crowd: Crowd;
}

export interface Leftovers {
  readonly config: ModuleNode;
  /** The configuration's own. */
  readonly moves: Moves;
  readonly orphans: readonly Orphan[];
  readonly vacancies: readonly Vacancy[];
  readonly evident: ReadonlyMap<Vacancy, Orphan>;
}

/** The renames that best explain the orphans and vacancies, and that contradict no evident pair. */
export function renamedComponents(leftovers: Leftovers): Renames {
  const searches = editableModules(leftovers.config).flatMap((node) => searchModule(node, leftovers) ?? []);
  const ranked = searches
    .flatMap(({ scored }) => scored)
    .sort((a, b) => compareScores(b.score, a.score) || a.rename.to.length - b.rename.to.length);
  const levels = [...Map.groupBy(ranked, ({ score }) => score.join()).values()];
  // A rename that was not scored has no evident member, so it competes only with others that have none.
  const byEvidence = Map.groupBy(levels, ([first]) => first?.score[0] !== 0);
  const choice: Choice = { likely: [], tied: [], taken: new Set(), contested: new Set() };
  for (const level of byEvidence.get(true) ?? []) chooseAmong(level, choice);
  const crowds = searches.map(({ crowded, orphansByKey }) => crowdOf(crowded, orphansByKey, choice.taken));
  for (const end of crowds.flatMap(({ ends }) => ends)) choice.contested.add(end);
  for (const level of byEvidence.get(false) ?? []) chooseAmong(level, choice);
  return {
    likely: withoutInner(choice.likely),
    tied: withoutInner(choice.tied),
    crowd: { from: crowds.flatMap(({ from }) => from), to: crowds.flatMap(({ to }) => to) },
  };
}

interface Scored {
  readonly rename: RenamedComponent;
  readonly score: readonly number[];
}

interface Choice {
  readonly likely: RenamedComponent[];
  readonly tied: RenamedComponent[];
  /** The ends of better renames. */
  readonly taken: Set<Vacancy | Orphan>;
  /** The ends that a better rename may have, depending on those that were not scored. */
  readonly contested: Set<Vacancy | Orphan>;
}

/** Add to the choice those of the equally good renames whose objects no better one has taken. */
function chooseAmong(level: readonly Scored[], { likely, tied, taken, contested }: Choice): void {
  const open = level.map(({ rename }) => rename).filter(({ pairs }) => !pairs.flat().some((end) => taken.has(end)));
  // The call for a component also covers those inside it, which come later.
  const distinct = Map.groupBy(open, ({ pairs }) => pairs.map(([to, from]) => `${from.name} ${to.name}`).join("\n"));
  const rivals = [...distinct.values()].flatMap((same) => same.slice(0, 1));
  const claims = Map.groupBy(
    rivals.flatMap(({ pairs }) => pairs.flat()),
    (end) => end,
  );
  const inDoubt = new Set(rivals.filter(({ pairs }) => pairs.flat().some((end) => contested.has(end))));
  for (const rename of rivals) {
    const ends = rename.pairs.flat();
    const isAlone = !inDoubt.has(rename) && ends.every((end) => claims.get(end)?.length === 1);
    (isAlone ? likely : tied).push(rename);
    for (const end of ends) (inDoubt.has(rename) ? contested : taken).add(end);
  }
}

/** What the calls declare together. A member of two renamed components follows the inner one. */
export function statementsOf(renames: readonly RenamedComponent[]): readonly MoveStatement[] {
  const outerFirst = renames.toSorted((a, b) => a.to.length - b.to.length);
  const members = outerFirst.flatMap(({ module, statements }) =>
    Array.from(statements, ([member, statement]) => [`${module.join(".")} ${member}`, statement] as const),
  );
  return [...new Map(members).values()];
}

/** An inner component that fits better than the one around it has been chosen first, but may need no call of its own. */
function withoutInner(renames: readonly RenamedComponent[]): readonly RenamedComponent[] {
  const byKeys = Map.groupBy(renames, ({ from, to }) => `${from} ${to}`);
  const around = ({ from, to }: RenamedComponent): readonly RenamedComponent[] =>
    [...to.matchAll(/_/g)].flatMap(({ index }) => {
      const inner = to.slice(index);
      return (from.endsWith(inner) && byKeys.get(`${from.slice(0, -inner.length)} ${to.slice(0, index)}`)) || [];
    });
  const covers = (outer: RenamedComponent, inner: RenamedComponent): boolean =>
    inner.module === outer.module && [...inner.statements.keys()].every((member) => outer.statements.has(member));
  return renames.filter((inner) => !around(inner).some((outer) => covers(outer, inner)));
}

/** Nobody can add a call to a downloaded module. */
function editableModules(node: ModuleNode): readonly ModuleNode[] {
  const local = [...node.children.values()].filter(({ call }) => /^\.\.?[/\\]/.test(call?.source ?? ""));
  return [node, ...local.flatMap(editableModules)];
}

interface ModuleSearch {
  readonly scored: readonly Scored[];
  /** The components for which only the indicated keys were scored. */
  readonly crowded: readonly NewComponent[];
  readonly orphansByKey: ReadonlyMap<string, readonly Orphan[]>;
}

function searchModule({ path, module }: ModuleNode, leftovers: Leftovers): ModuleSearch | undefined {
  const components = module.program?.components;
  if (components === undefined || components.size === 0) return undefined;
  const { moves, orphans, vacancies, evident } = leftovers;
  const oldBlocks = Map.groupBy(orphans, ({ address }) => blockIn(path, address));
  const newBlocks = Map.groupBy(vacancies, ({ address }) => blockIn(path, address));
  const oldAddresses = new Set(storedInstances(moves.state).map((each) => blockIn(path, moves.previousAddress(each))));
  const formerKeys = new FormerKeys(path, orphans, evident, new Set(components.keys()));
  const moved = Map.groupBy(moves.moved, ({ to }) => blockIn(path, to));
  const positions = new Map(Array.from(oldBlocks.keys(), (block, position) => [block, position]));
  const paired = new Set([...evident].flat());
  const contradicts = ([vacancy, orphan]: Pair): boolean =>
    evident.get(vacancy) !== orphan && (paired.has(vacancy) || paired.has(orphan));
  const candidate = (from: string, to: string, members: readonly string[]): RenamedComponent | undefined => {
    const statements = new Map<string, MoveStatement>();
    const pairs: Pair[] = [];
    for (const member of members) {
      const source = formerMember(member, from, to);
      const statement = { ...statementOf({ from: endpointOf(source), to: endpointOf(member) }), module: path };
      const carried = pairsUnder(statement, oldBlocks.get(source) ?? [], newBlocks.get(member) ?? []);
      if (carried === undefined || carried.some(contradicts)) return undefined;
      statements.set(member, statement);
      for (const pair of carried) pairs.push(pair);
    }
    return pairs.length === 0 ? undefined : { module: path, from, to, statements, pairs };
  };
  const fresh = [...components].flatMap(([key, declared]): readonly NewComponent[] => {
    const members = declared.filter((member) => !member.startsWith("data."));
    // The state knows the component under this key already.
    if (members.some((member) => oldAddresses.has(member))) return [];
    const own = members.flatMap((member) => newBlocks.get(member) ?? []);
    const sources = members.flatMap((member) => moved.get(member) ?? []).map(({ from }) => from);
    return [{ key, members, vacancies: own, ...formerKeys.of(key, own, sources) }];
  });
  const crowded = crowdedComponents(fresh);
  const renames = fresh.flatMap((component) => {
    const { key: to, members, indicated, others } = component;
    const keys = [...new Set([...indicated, ...(crowded.has(component) ? [] : others.flat())])];
    // Ties are reported in the order of the members, and then in that of their old blocks.
    const ordered = members.flatMap((member) =>
      keys
        .map((from) => ({ from, position: positions.get(formerMember(member, from, to)) ?? -1 }))
        .filter(({ position }) => position >= 0)
        .sort((a, b) => a.position - b.position),
    );
    return [...new Set(ordered.map(({ from }) => from))].flatMap((from) => candidate(from, to, members) ?? []);
  });
  const orphansByKey = new Map<string, Orphan[]>();
  for (const orphan of orphans)
    for (const key of formerKeys.keysIn(orphan.address)) addToGroup(orphansByKey, key, orphan);
  const scored = renames.map((rename) => ({ rename, score: scoreOf(rename, evident, moved) }));
  return { scored, crowded: [...crowded], orphansByKey };
}

function formerMember(member: string, from: string, to: string): string {
  return member.replace(`.${to}_`, `.${from}_`);
}

/** The orphans that a statement takes to vacancies. Undefined if it would lose one whose instance key changes too. */
function pairsUnder(
  statement: MoveStatement,
  orphans: readonly Orphan[],
  vacancies: readonly Vacancy[],
): readonly Pair[] | undefined {
  const empty = new Map(vacancies.map((vacancy) => [vacancy.name, vacancy]));
  const pairs: Pair[] = [];
  const shrinking = new Set<string>();
  for (const orphan of orphans) {
    const destination = destinationOf(statement, orphan.address) ?? orphan.address;
    const vacancy = empty.get(formatAbsResourceInstance(destination));
    if (vacancy === undefined) shrinking.add(blockOf(destination));
    else {
      pairs.push([vacancy, orphan]);
      empty.delete(vacancy.name);
    }
  }
  return [...empty.values()].some(({ address }) => shrinking.has(blockOf(address))) ? undefined : pairs;
}

function endpointOf(block: string): MoveEndpoint {
  const [type = "", name = ""] = block.split(".");
  if (type === "module") return { kind: "module", module: [{ name, key: undefined }] };
  return { kind: "resource", address: { module: [], resource: { mode: "managed", type, name }, key: undefined } };
}

/** Higher is better: the members that evidently move so or have done it, then all that move, then their likeness. */
function scoreOf(
  { pairs, statements }: RenamedComponent,
  evident: Leftovers["evident"],
  movedByBlock: ReadonlyMap<string | undefined, Moves["moved"]>,
): readonly number[] {
  const moved = [...statements].flatMap(([member, statement]) =>
    (movedByBlock.get(member) ?? []).filter(({ from }) => destinationOf(statement, from) !== undefined),
  );
  const differences = pairs.flatMap(([vacancy, orphan]) => differingLeaves(vacancy.leaves, orphan.leaves));
  return [moved.length + pairs.filter(([vacancy]) => evident.has(vacancy)).length, pairs.length, -differences.length];
}

function compareScores(a: readonly number[], b: readonly number[]): number {
  return a.map((part, index) => part - (b[index] ?? 0)).find((difference) => difference !== 0) ?? 0;
}
