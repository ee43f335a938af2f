// The first step of a selector into a block with `count` or `for_each` is the key of an instance.
import type { InstanceKey } from "@landform/addrs";
import type { Expression } from "@landform/hcl";
import { keyOf, type Selector } from "../evaluate/selector.js";

interface Repeatable {
  readonly count?: Expression;
  readonly forEach?: Expression;
}

export function isRepeated({ count, forEach }: Repeatable): boolean {
  return count !== undefined || forEach !== undefined;
}

/** Separate the instance key from the steps into the instance. A splat also indexes a block that is not repeated. */
export function splitKey(
  block: Repeatable,
  selector: Selector,
): { readonly key: InstanceKey; readonly inner: Selector } {
  const [first, ...inner] = selector;
  if (!isRepeated(block)) return { key: undefined, inner: typeof first === "string" ? selector : inner };
  const key = keyOf(first);
  if (key === undefined) return { key, inner };
  return { key: block.count === undefined ? String(key) : Number(key), inner };
}

export function withKey(key: InstanceKey, selector: Selector): Selector {
  return key === undefined ? selector : [key, ...selector];
}
