import { addToGroup } from "@landform/diagnostics";
import type { Fit, Orphan, Tie, Vacancy } from "./candidates.js";
import { breakTies, type Pair, theOnly } from "./tie-breakers.js";

export interface Matching {
  readonly pairs: ReadonlyMap<Vacancy, Orphan>;
  readonly ties: readonly Tie[];
}

/** Pair each vacancy with the orphan that fits it better than any other, and that fits no other vacancy as well. */
export function matchPairs(vacancies: readonly Vacancy[], proven: ReadonlyMap<string, Orphan>): Matching {
  const offers = vacancies.flatMap((vacancy) => vacancy.fits.map((fit) => ({ ...fit, vacancy })));
  const levels = [...Map.groupBy(offers, ({ cost }) => cost)].sort(([a], [b]) => a - b);
  let decided: readonly Pair[] = [];
  for (;;) {
    const pairs = [...decided];
    const ties: Tie[] = [];
    const taken = new Set<Vacancy | Orphan>(decided.flat());
    for (const [cost, level] of levels) {
      for (const group of connectedGroups(level, taken)) {
        const [vacancy, orphan] = [theOnly(group.vacancies), theOnly(group.orphans)];
        if (vacancy && orphan) pairs.push([vacancy, orphan]);
        else ties.push({ ...group, cost });
        for (const member of [...group.vacancies, ...group.orphans]) taken.add(member);
      }
    }
    const broken = breakTies(ties, pairs, proven);
    if (broken.length === 0) return { pairs: new Map(pairs), ties };
    decided = [...decided, ...broken];
  }
}

type Offer = Fit & { readonly vacancy: Vacancy };
type Node = Vacancy | Orphan | Fit["orphans"];

/** The vacancies and orphans that compete, directly or through others. A shared set is one node, which keeps this linear. */
function connectedGroups(offers: readonly Offer[], taken: ReadonlySet<Node>): readonly Omit<Tie, "cost">[] {
  const neighbours = new Map<Node, Node[]>();
  const link = (a: Node, b: Node): void => {
    addToGroup(neighbours, a, b);
    addToGroup(neighbours, b, a);
  };
  const open = offers.filter(({ vacancy }) => !taken.has(vacancy));
  for (const [orphans, sharing] of Map.groupBy(open, (offer) => offer.orphans)) {
    const free = [...orphans.difference(taken)];
    if (free.length > 0)
      for (const member of [...free, ...sharing.map(({ vacancy }) => vacancy)]) link(orphans, member);
  }
  const groups: Omit<Tie, "cost">[] = [];
  for (const start of neighbours.keys()) {
    const reached = new Set([start]);
    for (const node of reached) {
      for (const next of neighbours.get(node) ?? []) reached.add(next);
      neighbours.delete(node);
    }
    const nodes = [...reached];
    groups.push({
      vacancies: nodes.filter((node) => "fits" in node),
      orphans: nodes.filter((node) => "stored" in node),
    });
  }
  return groups;
}
