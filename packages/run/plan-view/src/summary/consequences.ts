import { formatCount } from "@landform/diagnostics";
import { type ItemKind, isDestructive, itemKinds } from "../review/item-kinds.js";
import { signOf } from "../review/review-items.js";
import { counted } from "../review/totals.js";
import { type ChangeGroup, countItems } from "./group-changes.js";
import { firstFew, groupName, leafList, listed } from "./summarize.js";

/** One entry in the list below a first cause. */
export interface ConsequenceLine {
  readonly kind: ItemKind;
  readonly sign: string;
  /** Phrases that a view joins with blanks. It can break the line between them. */
  readonly phrases: readonly string[];
}

/** More groups than this share their lines. */
const mostLines = 8;

/** `causes 3 more changes` */
export function consequencesTitle({ consequences }: ChangeGroup): string {
  return `causes ${counted(countItems(consequences), "more change")}`;
}

/** What a heading must add if destructive changes stand below it: `, leading to Replace (2)`. */
export function leadingTo(heading: ItemKind, groups: readonly ChangeGroup[]): string {
  const below = groups.flatMap(({ consequences }) => consequences).filter(({ kind }) => isDestructive(kind));
  const titles = Array.from(
    Map.groupBy(below, ({ kind }) => kind),
    ([kind, alike]) => `${itemKinds[kind].title} (${formatCount(countItems(alike))}${kind === heading ? " more" : ""})`,
  );
  return titles.length === 0 ? "" : `, leading to ${titles.join(" and ")}`;
}

/** The consequences of a group. Every destructive block is named. `code` marks up an address or an attribute. */
export function consequenceLines(
  { consequences }: ChangeGroup,
  code: (text: string) => string,
): readonly ConsequenceLine[] {
  const isShort = consequences.length <= mostLines;
  const lines = Map.groupBy(consequences, (group) =>
    isShort ? group : `${signOf(group.kind, group.items[0])} ${isDestructive(group.kind) && moduleOf(group)}`,
  );
  return [...lines.values()].flatMap((groups) => groups.slice(0, 1).map((first) => lineOf(first, groups, code)));
}

function lineOf(first: ChangeGroup, groups: readonly ChangeGroup[], code: (text: string) => string): ConsequenceLine {
  const { kind, leaves } = first;
  const sign = signOf(kind, first.items[0]);
  const nameOf = (group: ChangeGroup, prefix: string): string => {
    const name = groupName(group, (address) =>
      code(address.startsWith(prefix) ? address.slice(prefix.length) : address),
    );
    return group.ownCauses.length === 0 ? name : `${name} (also for ${listed(group.ownCauses, code)})`;
  };
  if (groups.length === 1) return { kind, sign, phrases: [`${nameOf(first, "")}${leafList(leaves, code)}`] };
  const module = groups.every((group) => moduleOf(group) === moduleOf(first)) ? moduleOf(first) : "";
  const names = groups.map((group) => nameOf(group, module && `${module}.`));
  const { shown, more } = firstFew(names, isDestructive(kind) ? names.length : undefined);
  return {
    kind,
    sign,
    phrases: [
      ...(module === "" ? [] : [`${formatCount(countItems(groups))} in ${code(module)}:`]),
      ...shown.map((name, index) => (index < shown.length - 1 ? `${name},` : name)),
      ...(more === "" ? [] : [more]),
    ],
  };
}

function moduleOf({ items }: ChangeGroup): string {
  return items[0]?.module ?? "";
}
