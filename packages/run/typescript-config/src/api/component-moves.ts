/** A renamed component. Both ends are prefixes of names, such as `api_`. */
export interface ComponentRename {
  readonly from: string;
  readonly to: string;
}

/** The components of a program, by the prefixes of their names. */
export interface ComponentIndex {
  /** Several calls of `component` can have the same prefix. */
  readonly calls: { readonly prefix: string; readonly members: readonly string[] }[];
  readonly prefixOfResult: WeakMap<object, string>;
}

/**
 * The old and the new address of each resource and module in a renamed component. `renames` are all those of the program,
 * because the component may have been renamed again.
 */
export function movesOfComponent(
  rename: ComponentRename,
  renames: readonly ComponentRename[],
  index: ComponentIndex,
): readonly { readonly from: string; readonly to: string }[] {
  const others = renames.filter((each) => each !== rename);
  const movedOn = others
    .filter(({ from }) => from === rename.to)
    .flatMap((next) => movesOfComponent(next, others, index));
  const declared = index.calls.flatMap(({ prefix, members }) => (prefix === rename.to ? members : []));
  return [...declared, ...movedOn.map(({ from }) => from)]
    .filter((address) => !/^(?:data|ephemeral)\./.test(address))
    .map((to) => ({ from: oldAddress(to, rename), to: byWayOfOuter(to, rename, others, index) }));
}

function oldAddress(address: string, { from, to }: ComponentRename): string {
  return address.replace(`.${to}`, `.${from}`);
}

/** An address has only one source. If a component around this one is renamed too, a member goes where that move picks it up. */
function byWayOfOuter(
  member: string,
  rename: ComponentRename,
  others: readonly ComponentRename[],
  index: ComponentIndex,
): string {
  const [outer] = others
    .filter(({ to }) => to.length < rename.to.length && rename.to.startsWith(to))
    .filter(({ to }) => index.calls.some(({ prefix, members }) => prefix === to && members.includes(member)))
    .sort((a, b) => b.to.length - a.to.length);
  return outer === undefined || oldAddress(member, outer) === oldAddress(member, rename)
    ? member
    : oldAddress(member, outer);
}
