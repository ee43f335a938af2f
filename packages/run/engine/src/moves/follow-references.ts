// Equal objects can be told apart by what refers to them. A probe puts the orphans of each tie at its vacancies in any
// order. Where a dependent then gets the ID of orphan A, but has always had that of orphan B, B belongs where A was put.
import { formatAbsResourceInstance } from "@landform/addrs";
import { isUnknownAt, type Leaves, leavesOf, type Plan } from "@landform/plan";
import { fitsInTie, type Orphan, type Tie, type Vacancy } from "./candidates.js";
import { theOnly } from "./tie-breakers.js";

/** A finished walk of the search. */
export interface Walked {
  readonly plan: Plan;
  readonly vacancies: readonly Vacancy[];
}

/** Any pairing within each tie, by the name of the vacancy. */
export function probeChoices(ties: readonly Tie[]): ReadonlyMap<string, Orphan> {
  const choices = new Map<string, Orphan>();
  for (const tie of ties) {
    const free = new Set(tie.orphans);
    for (const vacancy of tie.vacancies) {
      for (const orphan of free) {
        if (!fitsInTie(tie, vacancy, orphan)) continue;
        choices.set(vacancy.name, orphan);
        free.delete(orphan);
        break;
      }
    }
  }
  return choices;
}

/** By the name of a vacancy: the orphan that all its dependents refer to. In `plain`, the ties' values were unknown. */
export function referredOrphans(ties: readonly Tie[], plain: Walked, probe: Walked): ReadonlyMap<string, Orphan> {
  const owners = ownersOfWords(ties);
  const places = new Map(probe.vacancies.map(({ assumed, name }) => [assumed, name]));
  const probed = plannedValues(probe);
  const vacancies = new Map(plain.vacancies.map((vacancy) => [vacancy.name, vacancy]));
  const claims = plain.plan.changes.flatMap(({ address, change }) => {
    if (change.action === "no-op" || change.action === "delete") return [];
    const name = formatAbsResourceInstance(address);
    const stored = change.action === "create" ? vacancies.get(name)?.nearest?.leaves : leavesOf(change.before);
    const withProbe = probed(name);
    if (stored === undefined || withProbe === undefined) return [];
    const [planned, before] = [leavesOf(change.after), ownersByPath(stored, owners)];
    return [...ownersByPath(withProbe, owners)].flatMap(([path, standIn]) => {
      const [place, orphan] = [standIn && places.get(standIn), before.get(path)];
      return place !== undefined && orphan !== undefined && isUnknownAt(planned, path) ? [{ place, orphan }] : [];
    });
  });
  const found = new Map<string, Orphan>();
  for (const [place, agreeing] of Map.groupBy(claims, (claim) => claim.place)) {
    const orphan = theOnly([...new Set(agreeing.map((claim) => claim.orphan))]);
    if (orphan !== undefined) found.set(place, orphan);
  }
  return found;
}

/** For a vacancy, the object that would be created: any orphan that it assumes would bring references of its own. */
function plannedValues({ plan, vacancies }: Walked): (name: string) => Leaves | undefined {
  const created = new Map(vacancies.map(({ name, leaves }) => [name, leaves]));
  const changes = new Map(plan.changes.map(({ address, change }) => [formatAbsResourceInstance(address), change]));
  return (name) => {
    const after = changes.get(name)?.after;
    return created.get(name) ?? (after && leavesOf(after));
  };
}

/** A whole text and its longer words, so that an ID is also found inside a template. */
function wordsOf(text: string): readonly string[] {
  return text.length < 4 ? [] : [text, ...(text.match(/[\p{L}\p{N}]{6,}/gu) ?? [])];
}

/** The words that only one tied orphan has, in the attributes that its provider computes. */
function ownersOfWords(ties: readonly Tie[]): ReadonlyMap<string, Orphan | undefined> {
  const owners = new Map<string, Orphan | undefined>();
  for (const {
    orphans,
    vacancies: [vacancy],
  } of ties) {
    for (const orphan of orphans) {
      for (const { path, text } of orphan.leaves.known.values()) {
        const isComputed = vacancy !== undefined && isUnknownAt(vacancy.leaves, path);
        for (const word of wordsOf(text))
          owners.set(word, isComputed && (!owners.has(word) || owners.get(word) === orphan) ? orphan : undefined);
      }
    }
  }
  return owners;
}

/** At each path, the orphan whose words it has, unless it has those of several. */
function ownersByPath(
  { known }: Leaves,
  owners: ReadonlyMap<string, Orphan | undefined>,
): ReadonlyMap<string, Orphan | undefined> {
  return new Map(
    Array.from(
      Map.groupBy(known.values(), ({ path }) => path),
      ([path, leaves]) => {
        const found = leaves.flatMap(({ text }) => wordsOf(text)).flatMap((word) => owners.get(word) ?? []);
        return [path, theOnly([...new Set(found)])];
      },
    ),
  );
}
