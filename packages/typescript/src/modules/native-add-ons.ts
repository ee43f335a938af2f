import { createRequire } from "node:module";
import path from "node:path";
import type { ModuleSystemOptions } from "./module-options.js";

/** For each add-on, the module system that loaded it first. */
const owners = new Map<string, WeakRef<object>>();

/** Node cannot load an add-on afresh, so all code of the process shares its state. */
export function loadAddOn(file: string, { isolation, ownDirectory, sharesPackages }: ModuleSystemOptions): unknown {
  const name = `The native add-on ${path.basename(file)}`;
  ownDirectory?.warnOfEscape(name);
  const owner = owners.get(file) ?? new WeakRef(isolation);
  owners.set(file, owner);
  if (owner.deref() !== isolation && !sharesPackages)
    isolation.warn(
      "Native add-on is not loaded afresh",
      `${name} keeps what an earlier run or another configuration has set in it. If it has settings or state, give each its own process.`,
    );
  return createRequire(import.meta.url)(file);
}
