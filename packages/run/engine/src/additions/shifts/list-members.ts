import type { ModuleNode } from "@landform/config";
import { formatPath, type Path } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { type Expression, justAttributes } from "@landform/hcl";
import { expressionsInBody } from "@landform/lang";
import { writtenAt } from "../../evaluate/written-argument.js";
import { equalAt } from "../common/object-names.js";
import type { CountedList, Series, Shift } from "./counted-lists.js";
import { argumentPaths, namePaths } from "./find-shift.js";
import { ListIdentities } from "./list-identities.js";
import { ListSources, refersTo, type Source } from "./list-sources.js";

/** What the configuration shows about which list a block with `count` takes its items from. */
export interface Member {
  readonly list: CountedList;
  /**
   * A string that identifies the block's `count` expression. Blocks that count the same list have the same string; see
   * `ListIdentities`.
   */
  readonly counted: string;
  readonly countsList: boolean;
  /** True if an argument indexes a list with `count.index`, as in `var.names[count.index]`. */
  readonly indexesList: boolean;
  /**
   * The addresses of the blocks with `count` that this block may refer to by index, as in
   * `aws_instance.web[count.index]`.
   */
  readonly parents: readonly string[];
  /**
   * The block itself, and the variables, local values and blocks that are read by its `count` and by its arguments that
   * use `count.index`.
   */
  readonly sourcesRead: readonly Source[];
  readonly numberedIn: (shift: Shift) => readonly NumberedArgument[];
  /**
   * Whether an argument indexes the list `identity` with `count.index`, and the values of all such arguments move along
   * with the items in `shift`.
   */
  readonly takesItemsOf: (identity: string, shift: Shift) => boolean;
}

interface NumberedArgument {
  readonly name: string;
  /** The argument's expression. Undefined if the argument belongs to a resource inside a module call with `count`. */
  readonly expression: Expression | undefined;
}

export function membersOf(lists: readonly CountedList[], config: ModuleNode): readonly Member[] {
  const [sources, identities] = [new ListSources(config), new ListIdentities(config)];
  const addresses = new Set(lists.map(({ address }) => address));
  return lists.flatMap((list): Member | [] => {
    const { block, module } = list;
    if (block.count === undefined) return [];
    const indexed = expressionsOf(list).filter((expression) => refersTo("count", expression));
    const listsIn = (expression: Expression) =>
      sources.of(expression, module).flatMap(({ address }) => (addresses.has(address) ? address : []));
    const numberedIn = (shift: Shift) => numberedArguments(list, shift, (each) => listsIn(each).length > 0);
    const counted = identities.of(block.count, module);
    return {
      list,
      counted,
      countsList: identities.isLength(counted),
      indexesList: indexed.some((expression) => identities.indexedIn(expression, module).length > 0),
      parents: indexed.flatMap(listsIn),
      sourcesRead: [
        { address: list.address, keys: [] },
        ...[block.count, ...indexed].flatMap((expression) => sources.of(expression, module)),
      ],
      numberedIn,
      takesItemsOf(identity, shift) {
        const takes = (expression: Expression) => identities.indexedIn(expression, module).includes(identity);
        return indexed.some(takes) && numberedIn(shift).every(({ expression }) => expression && !takes(expression));
      },
    };
  });
}

function expressionsOf({ block, series }: CountedList): readonly Expression[] {
  const schema = series.get("")?.schema;
  const parts: Iterable<{ readonly expression: Expression }> =
    schema === undefined
      ? justAttributes(block.body, new DiagnosticList()).values()
      : expressionsInBody(block.body, schema);
  return Array.from(parts, ({ expression }) => expression);
}

/**
 * The arguments whose values stay at their index when the items shift, such as `name = "web-${count.index}"`. For a
 * module call with `count`, only the name arguments of the resources inside it are checked.
 */
function numberedArguments(
  list: CountedList,
  shift: Shift,
  refersToList: (expression: Expression) => boolean,
): readonly NumberedArgument[] {
  const expressionAt = (path: Path) => writtenAt(list.block.body, path)?.part?.expression;
  const isFromIndex = (path: Path): boolean => {
    const expression = expressionAt(path);
    return expression !== undefined && refersTo("count", expression) && !refersToList(expression);
  };
  return [...list.series.values()].flatMap((series) => {
    const isOwn = series.block === list.block;
    const paths = isOwn ? argumentPaths(series).filter(isFromIndex) : namePaths(series);
    return paths
      .filter((path) => staysAtIndex(series, path, shift))
      .map((path) => ({
        name: `${series.block.type}.${series.block.name}${formatPath(path.slice(0, 1))}`,
        expression: isOwn ? expressionAt(path) : undefined,
      }));
  });
}

function staysAtIndex({ changes }: Series, path: Path, shift: Shift): boolean {
  return [...shift].some(([from, to]) => {
    const [source, target] = [changes.get(from)?.change, changes.get(to)?.change];
    if (source === undefined || target === undefined || source.before.kind === "null") return false;
    return equalAt(path, target.before, target.after) === true && equalAt(path, source.before, target.after) === false;
  });
}
