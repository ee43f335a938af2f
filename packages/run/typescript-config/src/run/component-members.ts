import type { Declaration } from "./program.js";

/** The addresses of the resources, data sources and modules of each component, by its key. */
export function componentMembers(declarations: readonly Declaration[]): ReadonlyMap<string, readonly string[]> {
  const members = new Map<string, string[]>();
  for (const { path, components = [] } of declarations) {
    const [blockType] = path;
    if (blockType !== "resource" && blockType !== "data" && blockType !== "module") continue;
    const address = path.slice(blockType === "resource" ? 1 : 0).join(".");
    for (const key of components) {
      const addresses = members.get(key) ?? [];
      addresses.push(address);
      members.set(key, addresses);
    }
  }
  return members;
}
