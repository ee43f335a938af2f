import { formatConfigResource } from "@landform/addrs";
import type { ResourceVertex } from "../../graph/vertex.js";

export interface EphemeralUse {
  readonly block: ResourceVertex;
  /** The block's address, in the user's module instance if the user is inside the block's module. */
  readonly name: string;
}

/** Who uses which ephemeral value. A user outside a repeated module may read the value of any of its instances. */
export class EphemeralUsers {
  /** Under the `name` of their use, and under its `block`. */
  readonly #users = new Map<string | ResourceVertex, Set<string>>();

  add(uses: readonly EphemeralUse[], user: string): void {
    for (const key of uses.flatMap(({ name, block }) => [name, block]))
      this.#users.set(key, (this.#users.get(key) ?? new Set<string>()).add(user));
  }

  /** A user, other than `except`, who may get the same value as `use`. */
  find({ block, name }: EphemeralUse, except?: string): string | undefined {
    const anyInstance = formatConfigResource(block.address);
    for (const key of name === anyInstance ? [block] : [name, anyInstance])
      for (const user of this.#users.get(key) ?? []) if (user !== except) return user;
    return undefined;
  }
}
