// Not every block shows that its list has shifted. A password has no name, and an attachment holds only IDs that are still
// unknown. If they stayed behind when the others are moved, they would go to the neighbour.
import type { ModuleNode } from "@landform/config";
import type { Path } from "@landform/cty";
import { addToGroup, DiagnosticList } from "@landform/diagnostics";
import { type Expression, justAttributes } from "@landform/hcl";
import { expressionsInBody } from "@landform/lang";
import { writtenAt } from "../../evaluate/written-argument.js";
import { equalAt } from "../common/object-names.js";
import type { CountedList, Series, Shift } from "./counted-lists.js";
import { argumentPaths, namePaths } from "./find-shift.js";
import { ListSources, refersTo } from "./list-sources.js";

export interface ShiftedList {
  readonly list: CountedList;
  readonly shift: Shift;
  /** The arguments whose values stay at their index, so that a moved object would get its neighbour's. */
  readonly numbered: readonly string[];
}

/**
 * The `evident` shifts, and those of the other `lists` that share them. Such a list has the same old and new length. It
 * either refers to a shifted list by index, or has the same source for its `count` and no numbered argument.
 */
export function withSharedShifts(
  evident: ReadonlyMap<CountedList, Shift>,
  lists: readonly CountedList[],
  config: ModuleNode,
): readonly ShiftedList[] {
  const sources = new ListSources(config);
  const addresses = new Set(lists.map(({ address }) => address));
  const listsIn = (expression: Expression, { module }: CountedList): readonly string[] =>
    refersTo("count", expression) ? sources.of(expression, module).filter((source) => addresses.has(source)) : [];
  const parentsOf = (list: CountedList) => expressionsOf(list).flatMap((expression) => listsIn(expression, list));
  const originsOf = ({ address, block: { count }, module }: CountedList) => [
    address,
    ...(count === undefined ? [] : sources.of(count, module)),
  ];
  const linkOf = (source: string, { stored, newLength }: CountedList) => `${stored.size} ${newLength} ${source}`;

  const waiting = new Map<string, { readonly list: CountedList; readonly isChild: boolean }[]>();
  for (const list of lists.filter((each) => !evident.has(each))) {
    const parents = parentsOf(list);
    const isChild = parents.length > 0;
    for (const source of isChild ? parents : originsOf(list))
      addToGroup(waiting, linkOf(source, list), { list, isChild });
  }
  const shifted = (list: CountedList, shift: Shift): ShiftedList => ({
    list,
    shift,
    numbered: numberedArguments(list, shift, (expression) => listsIn(expression, list).length > 0),
  });
  const found = new Map(Array.from(evident, ([list, shift]) => [list, shifted(list, shift)]));
  // The loop also visits the entries that it adds.
  for (const { list: leader, shift } of found.values()) {
    for (const link of originsOf(leader).map((source) => linkOf(source, leader))) {
      for (const { list, isChild } of waiting.get(link) ?? []) {
        const follower = found.get(list) ?? shifted(list, shift);
        if (isChild || follower.numbered.length === 0) found.set(list, follower);
      }
      waiting.delete(link);
    }
  }
  return [...found.values()];
}

function expressionsOf({ block, series }: CountedList): readonly Expression[] {
  const schema = series.get("")?.schema;
  const parts: Iterable<{ readonly expression: Expression }> =
    schema === undefined
      ? justAttributes(block.body, new DiagnosticList()).values()
      : expressionsInBody(block.body, schema);
  return Array.from(parts, ({ expression }) => expression);
}

/** In a module call, only the names of its objects are compared. */
function numberedArguments(
  list: CountedList,
  shift: Shift,
  refersToList: (expression: Expression) => boolean,
): readonly string[] {
  const isFromIndex = (path: Path): boolean => {
    const expression = writtenAt(list.block.body, path)?.part?.expression;
    return expression !== undefined && refersTo("count", expression) && !refersToList(expression);
  };
  const names = [...list.series.values()].flatMap((series) => {
    const paths = series.block === list.block ? argumentPaths(series).filter(isFromIndex) : namePaths(series);
    return paths
      .filter((path) => staysAtIndex(series, path, shift))
      .flatMap(([step]) =>
        step?.kind === "attribute" ? `${series.block.type}.${series.block.name}.${step.name}` : [],
      );
  });
  return [...new Set(names)];
}

function staysAtIndex({ changes }: Series, path: Path, shift: Shift): boolean {
  return [...shift].some(([from, to]) => {
    const [source, target] = [changes.get(from)?.change, changes.get(to)?.change];
    if (source === undefined || target === undefined || source.before.kind === "null") return false;
    return equalAt(path, target.before, target.after) === true && equalAt(path, source.before, target.after) === false;
  });
}
