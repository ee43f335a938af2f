import type { Type, Value } from "@landform/cty";

/** A variable, output or directory whose name is compared with others to guess a rename. */
export interface Named {
  readonly name: string;
  readonly description?: string | undefined;
  readonly constraint?: Type;
  readonly default?: Value;
}

/** The lowest similarity at which a name is suggested as the new name. */
const leastLikeness = 0.35;

/** Guess which of `candidates` is the new name of `gone`, by comparing the words in their names and descriptions. */
export function guessNewName(gone: Named, candidates: readonly Named[]): string | undefined {
  const [best, second] = candidates
    .filter((candidate) => new Set([gone, candidate].flatMap((each) => typeShapeOf(each) ?? [])).size < 2)
    .map((candidate) => ({
      name: candidate.name,
      likeness: nameSimilarity(gone, candidate) * (hasOppositeDefault(gone, candidate) ? 0.5 : 1),
    }))
    .sort((a, b) => b.likeness - a.likeness);
  const standsOut = best !== undefined && best.likeness >= leastLikeness && best.likeness > (second?.likeness ?? 0);
  return standsOut ? best.name : undefined;
}

/**
 * Classify a variable's type as bool, scalar or collection, which a rename usually keeps. Undefined if it is unknown.
 */
function typeShapeOf({ constraint, default: value }: Named): "switch" | "single" | "many" | undefined {
  const kind = constraint?.kind === "dynamic" ? value?.type.kind : constraint?.kind;
  if (kind === undefined || kind === "dynamic") return undefined;
  if (kind === "bool") return "switch";
  return kind === "string" || kind === "number" ? "single" : "many";
}

/** Whether two bool variables have opposite defaults, which makes it unlikely that one is the other renamed. */
function hasOppositeDefault(gone: Named, candidate: Named): boolean {
  const defaults = [gone, candidate].map(({ default: value }) => (value?.kind === "known" ? value.raw : undefined));
  return defaults.includes(true) && defaults.includes(false);
}

function nameSimilarity(gone: Named, candidate: Named): number {
  const old = wordsOf(gone.name);
  const other = wordsOf(candidate.name);
  // Names often gain or lose words at one end, as from `iam_role_arn` to `arn`.
  const isLonger = (long: string, short: string): boolean => long.endsWith(`_${short}`) || long.startsWith(`${short}_`);
  const isExtended = isLonger(gone.name, candidate.name) || isLonger(candidate.name, gone.name);
  const ofNames = wordOverlap(old, other) + (isExtended ? 0.25 : 0);
  if (!gone.description || !candidate.description) return ofNames;
  return (ofNames + 2 * wordOverlap(wordsOf(gone.description), wordsOf(candidate.description))) / 2;
}

const fillers: ReadonlySet<string> = new Set(["a", "an", "the", "of", "to", "for", "be", "is", "in", "whether"]);

/** The set of words in a text, without filler words and plural endings. */
function wordsOf(text: string): ReadonlySet<string> {
  const words = text.toLowerCase().match(/[a-z0-9]+/g) ?? [];
  return new Set(words.filter((word) => !fillers.has(word)).map((word) => word.replace(/ies$/, "y").replace(/s$/, "")));
}

function wordOverlap(one: ReadonlySet<string>, other: ReadonlySet<string>): number {
  const shared = one.intersection(other).size;
  return shared === 0 ? 0 : shared / (one.size + other.size - shared);
}
