import { formatConfigResource } from "@landform/addrs";
import type { ResourceVertex } from "../../graph/vertex.js";

export interface EphemeralUse {
  readonly block: ResourceVertex;
  /**
   * The address of the ephemeral resource. It includes the module's instance keys if the resource that reads the value
   * is inside the same module.
   */
  readonly name: string;
}

/**
 * Records which resources read which ephemeral values. A resource outside a module with `count` or `for_each` is
 * assumed to read the ephemeral value of any instance of that module.
 */
export class EphemeralUsers {
  /** The addresses of the reading resources, indexed both by `EphemeralUse.name` and by `EphemeralUse.block`. */
  readonly #users = new Map<string | ResourceVertex, Set<string>>();

  add(uses: readonly EphemeralUse[], user: string): void {
    for (const key of uses.flatMap(({ name, block }) => [name, block]))
      this.#users.set(key, (this.#users.get(key) ?? new Set<string>()).add(user));
  }

  /** The address of a resource, other than `except`, that may read the same ephemeral value as `use`. */
  find({ block, name }: EphemeralUse, except?: string): string | undefined {
    const anyInstance = formatConfigResource(block.address);
    for (const key of name === anyInstance ? [block] : [name, anyInstance])
      for (const user of this.#users.get(key) ?? []) if (user !== except) return user;
    return undefined;
  }
}
