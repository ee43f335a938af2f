// A state knows nothing of components. A renamed one shows in the names: its members are new, and orphans have their names
// with another prefix.
import { type AbsResourceInstance, formatAbsResourceInstance, type Module, type MoveEndpoint } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import { addToGroup, groupBy } from "@landform/diagnostics";
import { differingLeaves } from "@landform/plan";
import type { Moves } from "../refactoring/move-objects.js";
import { destinationOf, type MoveStatement } from "../refactoring/move-statement.js";
import { storedInstances } from "../state-index.js";
import type { Orphan, Vacancy } from "./candidates.js";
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
  const ranked = editableModules(leftovers.config)
    .flatMap((node) => candidatesIn(node, leftovers))
    .map((rename) => ({ rename, score: scoreOf(rename, leftovers) }))
    .sort((a, b) => compareScores(b.score, a.score) || a.rename.to.length - b.rename.to.length);
  const [likely, tied]: [RenamedComponent[], RenamedComponent[]] = [[], []];
  const taken = new Set<Vacancy | Orphan>();
  for (const level of groupBy(ranked, ({ score }) => score.join()).values()) {
    const open = level.map(({ rename }) => rename).filter(({ pairs }) => !pairs.flat().some((end) => taken.has(end)));
    // The call for a component also covers those inside it, which come later.
    const distinct = groupBy(open, ({ pairs }) => pairs.map(([to, from]) => `${from.name} ${to.name}`).join("\n"));
    const rivals = [...distinct.values()].flatMap((same) => same.slice(0, 1));
    const claims = groupBy(
      rivals.flatMap(({ pairs }) => pairs.flat()),
      (end) => end,
    );
    for (const rename of rivals)
      (rename.pairs.flat().every((end) => claims.get(end)?.length === 1) ? likely : tied).push(rename);
    for (const end of claims.keys()) taken.add(end);
  }
  return { likely: withoutInner(likely), tied: withoutInner(tied) };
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
  const covers = (outer: RenamedComponent, inner: RenamedComponent): boolean =>
    inner.to.startsWith(`${outer.to}_`) &&
    inner.from === outer.from + inner.to.slice(outer.to.length) &&
    inner.module === outer.module &&
    [...inner.statements.keys()].every((member) => outer.statements.has(member));
  return renames.filter((inner) => !renames.some((outer) => covers(outer, inner)));
}

/** Nobody can add a call to a downloaded module. */
function editableModules(node: ModuleNode): readonly ModuleNode[] {
  const local = [...node.children.values()].filter(({ call }) => /^\.\.?[/\\]/.test(call?.source ?? ""));
  return [node, ...local.flatMap(editableModules)];
}

function candidatesIn({ path, module }: ModuleNode, leftovers: Leftovers): readonly RenamedComponent[] {
  const components = module.program?.components;
  if (components === undefined || components.size === 0) return [];
  const { moves, orphans, vacancies, evident } = leftovers;
  const oldBlocks = groupBy(orphans, ({ address }) => blockIn(path, address));
  const newBlocks = groupBy(vacancies, ({ address }) => blockIn(path, address));
  const origins = new Set(storedInstances(moves.state).map((each) => blockIn(path, moves.previousAddress(each))));
  const oldKeys = keysByMember([...oldBlocks.keys()].flatMap((block) => block ?? []));
  const paired = new Set([...evident].flat());
  const contradicts = ([vacancy, orphan]: Pair): boolean =>
    evident.get(vacancy) !== orphan && (paired.has(vacancy) || paired.has(orphan));
  const candidate = (from: string, to: string, members: readonly string[]): RenamedComponent | undefined => {
    const statements = new Map<string, MoveStatement>();
    const pairs: Pair[] = [];
    for (const member of members) {
      const source = member.replace(`.${to}_`, `.${from}_`);
      const statement = { ...statementOf({ from: endpointOf(source), to: endpointOf(member) }), module: path };
      const carried = pairsUnder(statement, oldBlocks.get(source) ?? [], newBlocks.get(member) ?? []);
      if (carried === undefined || carried.some(contradicts)) return undefined;
      statements.set(member, statement);
      for (const pair of carried) pairs.push(pair);
    }
    return pairs.length === 0 ? undefined : { module: path, from, to, statements, pairs };
  };
  return [...components].flatMap(([to, declared]) => {
    const members = declared.filter((member) => !member.startsWith("data."));
    // The state knows the component under this key already.
    if (members.some((member) => origins.has(member))) return [];
    const keys = new Set(members.flatMap((member) => oldKeys.get(member.replace(`.${to}_`, ".")) ?? []));
    return [...keys].flatMap((from) => (components.has(from) ? [] : (candidate(from, to, members) ?? [])));
  });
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

/** Each way to read the blocks as members of a component: the keys, by the address that remains without them. */
function keysByMember(blocks: readonly string[]): ReadonlyMap<string, readonly string[]> {
  const keys = new Map<string, string[]>();
  for (const block of blocks) {
    const [type, name = ""] = block.split(".");
    for (const { index } of name.matchAll(/_/g)) {
      const key = name.slice(0, index);
      if (/^[A-Za-z_][\w-]*$/.test(key)) addToGroup(keys, `${type}.${name.slice(index + 1)}`, key);
    }
  }
  return keys;
}

/** The resource or call in the module at `path` that an object belongs to. */
export function blockIn(path: Module, { module, resource }: AbsResourceInstance): string | undefined {
  if (resource.mode !== "managed" || path.some((name, index) => module[index]?.name !== name)) return undefined;
  const call = module[path.length];
  return call === undefined ? `${resource.type}.${resource.name}` : `module.${call.name}`;
}

function endpointOf(block: string): MoveEndpoint {
  const [type = "", name = ""] = block.split(".");
  if (type === "module") return { kind: "module", module: [{ name, key: undefined }] };
  return { kind: "resource", address: { module: [], resource: { mode: "managed", type, name }, key: undefined } };
}

/** Higher is better: the members that evidently move so or have done it, then all that move, then their likeness. */
function scoreOf({ module, pairs, statements }: RenamedComponent, { evident, moves }: Leftovers): readonly number[] {
  const moved = moves.moved.filter(({ from, to }) => {
    const statement = statements.get(blockIn(module, to) ?? "");
    return statement !== undefined && destinationOf(statement, from) !== undefined;
  });
  const differences = pairs.flatMap(([vacancy, orphan]) => differingLeaves(vacancy.leaves, orphan.leaves));
  return [moved.length + pairs.filter(([vacancy]) => evident.has(vacancy)).length, pairs.length, -differences.length];
}

function compareScores(a: readonly number[], b: readonly number[]): number {
  return a.map((part, index) => part - (b[index] ?? 0)).find((difference) => difference !== 0) ?? 0;
}
