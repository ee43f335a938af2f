import {
  asString,
  impliedValueFromJson,
  plainKey,
  rawEquals,
  stringValue,
  type Value,
  valueToJson,
} from "@landform/cty";
import { identifierNames, toPlainJson } from "../../plain/data.js";
import { bisectCandidates } from "../../proof/keep-proved.js";
import { type BlockChoices, type Body, type Item, itemsAtAllDepths } from "./items.js";
import { compareVerdicts, type Trials, type Verdict } from "./trials.js";

/** One choice of arguments for a generated block, with the result of validating and planning it. */
export interface Pruned {
  readonly choices: BlockChoices;
  readonly verdict: Verdict;
  /**
   * The arguments left out because the provider rejects their values. The existing object keeps those values, but a
   * recreated one would not.
   */
  readonly lost?: readonly string[];
  /** Whether the provider can also plan to create a new object from the block. */
  readonly canCreate?: boolean;
}

export interface AvoidedMembers {
  /**
   * The arguments and nested blocks to leave out of the generated block, if the plan still keeps the object without
   * them.
   */
  readonly avoided: ReadonlySet<string>;
  /** The members in `avoided` that describe objects which are not being adopted. */
  readonly foreign: ReadonlySet<string>;
}

export interface PruneHints extends AvoidedMembers {
  /** The object's ID and the parts of its identity. A block without such a value would describe another object. */
  readonly identifying: ReadonlySet<unknown>;
}

/**
 * Choose the arguments of a block. The search starts with all values that are not empty, and changes one thing at a
 * time until the provider accepts the block and plans as few changes as possible.
 */
export async function pruneArguments(body: Body, trials: Trials, hints: PruneHints): Promise<Pruned> {
  const first = await searchForBestArguments(body, trials, hints);
  if (hints.avoided.size === 0) return first;
  // The first search left some arguments out on purpose. If the block is invalid without them, search again with all.
  if (!plansWithoutErrorOrReplacement(first))
    return searchForBestArguments(body, trials, { ...hints, avoided: new Set() });
  if (first.canCreate || hints.foreign.size === hints.avoided.size) return first;
  // Retry with inline members, because creating a new object may need what the existing object's plan fills in.
  const inline = await searchForBestArguments(body, trials, { ...hints, avoided: hints.foreign });
  return inline.canCreate && plansWithoutErrorOrReplacement(inline) ? inline : first;
}

function plansWithoutErrorOrReplacement({ verdict }: Pruned): boolean {
  return verdict.errors.length === 0 && verdict.replacing.length === 0;
}

async function searchForBestArguments(
  body: Body,
  trials: Trials,
  { avoided, identifying }: PruneHints,
): Promise<Pruned> {
  const all = itemsAtAllDepths(body);
  const isAvoided = ({ names }: Item): boolean => names.length === 1 && avoided.has(names[0] ?? "");
  const choices: BlockChoices = {
    omitted: new Set(all.filter((item) => !item.required && (isAvoided(item) || isOmittedAtFirst(item)))),
    placeholders: new Set(
      all.filter((item) => item.required && item.kind === "argument" && item.value.kind === "null"),
    ),
    encoded: new Map(),
  };
  const pruner = new BlockPruner(body, trials, { choices, verdict: await trials.judge(choices) });
  await pruner.removeErrors(
    (item) => !item.required && !(item.kind === "argument" && identifying.has(toPlainJson(item.value) ?? "")),
  );
  if (pruner.best.verdict.errors.length > 0) return pruner.best;
  await pruner.minimizePlannedChanges();
  const canCreate = await pruner.removeDefaults();
  await pruner.encodeDocuments();
  return { ...pruner.best, lost: pruner.omittedMembersWithValues(), canCreate };
}

/**
 * Whether the first attempt omits an item. Empty values are omitted, but not `false` or 0 in a computed argument, where
 * the provider might choose otherwise.
 */
function isOmittedAtFirst(item: Item): boolean {
  const isOwnIdentifier = item.computed && item.names.length === 1 && identifierNames.includes(item.name);
  if (item.sensitive || item.deprecated || isOwnIdentifier) return true;
  const data = toPlainJson(item.value);
  const isSetting = item.kind === "argument" && item.computed === true && (data === false || data === 0);
  const isMap = item.kind === "argument" && typeof data === "object" && data !== null;
  return !isSetting && (isMap ? Object.keys(data).length === 0 : isZero(data));
}

function isZero(data: unknown): boolean {
  return typeof data === "object" && data !== null ? Object.values(data).every(isZero) : !data;
}

/** Arguments that providers fill in from their own configuration. */
const fromProviderBlock: ReadonlySet<string> = new Set(["region", "tags_all"]);

class BlockPruner {
  best: Pruned;
  readonly #body: Body;
  readonly #trials: Trials;
  /** The items that were omitted as a last resort, although they have a value. */
  readonly #givenUp = new Set<Item>();

  constructor(body: Body, trials: Trials, first: Pruned) {
    this.#body = body;
    this.#trials = trials;
    this.best = first;
  }

  /**
   * Change the block until the provider reports no errors. Each round tries changes to the arguments that the errors
   * name, and keeps the best.
   */
  async removeErrors(mayOmit: (item: Item) => boolean): Promise<void> {
    while (this.best.verdict.errors.length > 0) {
      const before = this.best;
      const { errors } = before.verdict;
      const words = new Set(
        errors.flatMap(({ summary, detail, path = [] }) => [
          ...`${summary} ${detail}`.split(/\W+/),
          ...path.map(plainKey),
        ]),
      );
      const named = this.#visibleItems().filter(({ name }) => words.has(name));
      const { narrow, completing, dropping } = choicesThatMayFixErrors(before.choices, named, mayOmit);
      if ((await this.#keepBestVariant(narrow)) || (await this.#keepBestVariant(completing))) continue;
      // Also try omitting the other arguments, because the error may not name the one that is wrong.
      const others = this.#body.items.filter((item) => !before.choices.omitted.has(item) && mayOmit(item));
      const isBetter =
        (await this.#keepBestVariant(dropping)) ||
        (await this.#keepBestVariant(others.map((each) => withItemsOmitted(before.choices, [each]))));
      if (!isBetter) return;
      for (const item of this.best.choices.omitted) if (!before.choices.omitted.has(item)) this.#givenUp.add(item);
    }
  }

  omittedMembersWithValues(): readonly string[] {
    const lost = [...this.#givenUp].filter((item) => this.best.choices.omitted.has(item) && countSettings(item) > 0);
    const names = new Set(lost.flatMap(({ names }) => names[0] ?? []));
    // Leave out the arguments that the plan would change, because they are already reported as changes.
    return [...names.difference(this.best.verdict.changes)];
  }

  /** Try each variant of the block and keep the best. Returns whether one was an improvement. */
  async #keepBestVariant(variants: readonly BlockChoices[]): Promise<boolean> {
    const before = this.best;
    for (const choices of variants) await this.#keepIfBetter(choices);
    return this.best !== before;
  }

  /**
   * Reduce the planned changes: write the empty arguments where the plan differs, then omit again those that did not
   * help.
   */
  async minimizePlannedChanges(): Promise<void> {
    for (const top of this.#body.items) {
      if (!this.best.verdict.changes.has(top.name)) continue;
      const { choices } = this.best;
      const inside = itemsAtAllDepths({ ...this.#body, items: [top] });
      const absent = inside.filter((item) => choices.omitted.has(item) && item.value.kind !== "null");
      if (absent.length > 0 && (await this.#keepIfBetter(withItemsIncluded(choices, absent)))) {
        if (absent.length > 1) await this.#omitWherePossible(absent);
      } else if (absent.length > 1) {
        for (const item of absent) await this.#keepIfBetter(withItemsIncluded(this.best.choices, [item]));
      }
      const mayOmit = this.best.verdict.changes.has(top.name) && !top.required && !this.best.choices.omitted.has(top);
      if (mayOmit && (await this.#keepIfBetter(withItemsOmitted(this.best.choices, [top])))) this.#givenUp.add(top);
    }
  }

  /**
   * Omit the arguments that have their default, which is the case if a new object is planned the same without them. The
   * plan of the existing object cannot show this, because it keeps every computed value. Returns whether the provider
   * can plan a new object at all.
   */
  async removeDefaults(): Promise<boolean> {
    const written = this.#writtenItems().filter((item) => item.kind === "argument" && !item.required);
    const created = await this.#trials.created(this.best.choices);
    const defaults: Item[] = [];
    // Keep omitting the defaults found so far. If two arguments imply each other, either can be omitted, but not both.
    const unneeded: Item[] = [];
    const isDefault = async (item: Item): Promise<boolean> => {
      if (created === undefined) return item.computed !== true || fromProviderBlock.has(item.names.join("."));
      // Providers of the old SDK take 0 for a missing number.
      if (created.legacyTypeSystem && item.computed && toPlainJson(item.value) === 0) return true;
      const without = await this.#trials.created(withItemsOmitted(this.best.choices, [...unneeded, item]));
      const isSame = without !== undefined && rawEquals(without.plannedState, created.plannedState);
      if (isSame) unneeded.push(item);
      return isSame;
    };
    for (const item of written) if (await isDefault(item)) defaults.push(item);
    await this.#omitWherePossible(defaults);
    const { omitted, placeholders } = this.best.choices;
    const isHollow = (item: Item): boolean =>
      item.kind === "nested" &&
      item.elements.every(({ items }) =>
        items.every((each) => !placeholders.has(each) && (omitted.has(each) || isHollow(each))),
      );
    await this.#omitWherePossible(this.#writtenItems().filter((item) => !item.required && isHollow(item)));
    return created !== undefined;
  }

  /**
   * Write JSON strings with `jsonencode` where the plan stays the same. It sorts keys and removes spaces, which some
   * providers take for a change.
   */
  async encodeDocuments(): Promise<void> {
    const documents = this.#writtenItems().flatMap((item) => {
      const text = item.kind === "argument" && !item.sensitive ? reencodeJson(item.value) : undefined;
      return text ? [[item, text] as const] : [];
    });
    const encoding = (batch: typeof documents): BlockChoices => ({
      ...this.best.choices,
      encoded: new Map([...this.best.choices.encoded, ...batch]),
    });
    const isSame = ([{ value }, text]: (typeof documents)[number]): boolean => rawEquals(value, text);
    this.best = { ...this.best, choices: encoding(documents.filter(isSame)) };
    await bisectCandidates(
      documents.filter((each) => !isSame(each)),
      (batch) => this.#keepIfNoWorse(encoding([...batch])),
    );
  }

  #visibleItems(): readonly Item[] {
    return itemsAtAllDepths(this.#body, this.best.choices.omitted);
  }

  #writtenItems(): readonly Item[] {
    const { omitted, placeholders } = this.best.choices;
    return this.#visibleItems().filter((item) => !omitted.has(item) && !placeholders.has(item));
  }

  async #omitWherePossible(items: readonly Item[]): Promise<void> {
    await bisectCandidates(items, (batch) => this.#keepIfNoWorse(withItemsOmitted(this.best.choices, batch)));
  }

  #keepIfBetter(choices: BlockChoices): Promise<boolean> {
    return this.#tryVariant(choices, (order) => order < 0);
  }

  #keepIfNoWorse(choices: BlockChoices): Promise<boolean> {
    return this.#tryVariant(choices, (order) => order <= 0);
  }

  async #tryVariant(choices: BlockChoices, accepts: (order: number) => boolean): Promise<boolean> {
    const verdict = await this.#trials.judge(choices);
    const isAccepted = accepts(compareVerdicts(verdict, this.best.verdict));
    if (isAccepted) this.best = { choices, verdict };
    return isAccepted;
  }
}

/**
 * The variants of a block that might fix errors about `items`, in three groups. A group is tried only if the earlier
 * ones do not help. `narrow` changes one argument: it writes an omitted value, drops the lesser side of a conflict, or
 * adds a variable, in that order of preference. `completing` writes all omitted values of a nested block. `dropping`
 * omits the nested blocks that have errors, which is the last resort because a new object would lack them.
 */
function choicesThatMayFixErrors(
  choices: BlockChoices,
  items: readonly Item[],
  mayOmit: (item: Item) => boolean,
): Record<"narrow" | "completing" | "dropping", readonly BlockChoices[]> {
  const { omitted, placeholders } = choices;
  const open = items.filter((item) => !placeholders.has(item));
  const isEmpty = (item: Item): boolean =>
    item.kind === "argument" && !toPlainJson(item.value) && item.value.type.kind === "string";
  const present = open.filter((item) => !omitted.has(item) && mayOmit(item));
  const unread = open.filter(
    (item) =>
      item.kind === "argument" && (item.value.kind === "null" || (isEmpty(item) && (item.required || item.sensitive))),
  );
  const variants = (some: readonly Item[]): readonly (readonly Item[])[] => {
    const byName = [...Map.groupBy(some, ({ names }) => names.join(".")).values()];
    return [...byName, ...byName.flatMap((group) => (group.length > 1 ? group.map((item) => [item]) : []))];
  };
  const dropping = (some: readonly Item[]): readonly BlockChoices[] =>
    variants(some.toSorted((a, b) => countSettings(a) - countSettings(b) || b.name.length - a.name.length)).map(
      (each) => withItemsOmitted(choices, each),
    );
  const isOuter = (item: Item): boolean => innerItems(item).some((inner) => items.includes(inner));
  const isWritable = (item: Item): boolean => omitted.has(item) && item.value.kind !== "null" && !isEmpty(item);
  const narrow = [
    ...variants(open.filter(isWritable)).map((each) => withItemsIncluded(choices, each)),
    ...dropping(present.filter((item) => !isOuter(item))),
    ...variants(unread.toSorted((a, b) => Number(a.writeOnly === true) - Number(b.writeOnly === true))).map((each) => ({
      ...withItemsIncluded(choices, each),
      placeholders: new Set([...placeholders, ...each]),
    })),
  ];
  const outer = items.filter((item) => !omitted.has(item) && isOuter(item));
  // Also try adding all omitted values of a nested block at once. A provider may report only one missing value at a
  // time, so adding one shows no progress.
  const completing = outer.map((item) =>
    withItemsIncluded(
      choices,
      innerItems(item).filter((each) => isWritable(each) && !each.sensitive && isScalar(each)),
    ),
  );
  return { narrow, completing, dropping: dropping(outer.filter(mayOmit)) };
}

function innerItems(item: Item): readonly Item[] {
  return item.kind === "nested" ? item.elements.flatMap((body) => itemsAtAllDepths(body)) : [];
}

function isScalar({ value }: Item): boolean {
  return typeof toPlainJson(value) !== "object";
}

/** The number of non-empty values in an item, including nested ones. */
function countSettings(item: Item): number {
  if (item.kind === "nested")
    return item.elements.flatMap(({ items }) => items).reduce((sum, each) => sum + countSettings(each), 0);
  const data = toPlainJson(item.value);
  if (isZero(data)) return 0;
  return typeof data === "object" && data !== null ? Object.keys(data).length : 1;
}

function withItemsOmitted(choices: BlockChoices, items: readonly Item[]): BlockChoices {
  return { ...choices, omitted: new Set([...choices.omitted, ...items]) };
}

function withItemsIncluded(choices: BlockChoices, items: readonly Item[]): BlockChoices {
  return { ...choices, omitted: new Set([...choices.omitted].filter((item) => !items.includes(item))) };
}

/** The decoded value of a string that holds a JSON object or array. */
export function decodeJsonString(value: Value): Value | undefined {
  if (value.kind !== "known" || value.type.kind !== "string" || !/^\s*[[{]/.test(asString(value))) return undefined;
  const document = impliedValueFromJson(asString(value), "refuse");
  return document.kind === "jsonError" ? undefined : document;
}

/** What `jsonencode` gives for the document in a string. */
export function reencodeJson(value: Value): Value | undefined {
  const document = decodeJsonString(value);
  const text = document && valueToJson(document, document.type);
  return typeof text === "string" ? stringValue(text) : undefined;
}
