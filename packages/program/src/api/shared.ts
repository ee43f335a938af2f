import { AsyncLocalStorage } from "node:async_hooks";

export type Json = null | boolean | number | string | readonly Json[] | { readonly [name: string]: Json };

/** Receives what a running program declares. */
export interface Collector {
  /** `path` is the block's type and labels. `isRepeatable`: several blocks may have this path. */
  declare(path: readonly string[], body: Json, isRepeatable?: boolean): void;
  allow(source: string): void;
  /** A number for the name of an iterator, new at each call. */
  nextId(): number;
}

interface Shared {
  readonly collectors: AsyncLocalStorage<Collector>;
  /** Part of each placeholder, so that no data that a program reads can pass for one. */
  readonly nonce: string;
}

const key = Symbol.for("landform.program.1");

/** One for the process, because a package of components may import another copy of this code. */
export const shared: Shared = Reflect.get(globalThis, key) ?? {
  collectors: new AsyncLocalStorage(),
  nonce: Math.random().toString(36).slice(2).padEnd(10, "0"),
};
Reflect.set(globalThis, key, shared);

export function collector(): Collector {
  const current = shared.collectors.getStore();
  if (current !== undefined) return current;
  throw new Error(
    'The functions of "landform/config" work only while landform loads a *.tf.ts file. Await whatever calls them.',
  );
}
