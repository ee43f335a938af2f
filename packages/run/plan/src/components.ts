import { type AbsResourceInstance, configResourceOf, formatConfigResource, formatModule } from "@landform/addrs";

/**
 * The members of the components of TypeScript programs, by addresses such as `component.api` and `module.m.component.api`.
 * A member is the address of a resource, data source or module, without instance keys. That of a nested component is also
 * listed under the components around it.
 */
export type Components = ReadonlyMap<string, readonly string[]>;

/** Gives the addresses of the components that an object is in, outermost first. An object that is no longer declared has none. */
export function componentFinder(
  components: Components = new Map(),
): (address: AbsResourceInstance) => readonly string[] {
  const byMember = new Map<string, readonly string[]>();
  // The key of a nested component starts with the key of the one around it.
  for (const [component, members] of [...components].sort(([a], [b]) => a.length - b.length)) {
    for (const member of members) byMember.set(member, [...(byMember.get(member) ?? []), component]);
  }
  return (address) => {
    if (byMember.size === 0) return [];
    const block = configResourceOf(address);
    const calls = block.module.map((_, depth, path) => formatModule(path.slice(0, depth + 1)));
    return [...calls, formatConfigResource(block)].flatMap((member) => byMember.get(member) ?? []);
  };
}
