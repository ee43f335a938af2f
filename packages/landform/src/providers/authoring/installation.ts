import { createRequire } from "node:module";
import path from "node:path";

/** The built file of an entry of the running installation, such as `landform/provider-sdk`. Throws if there is none. */
export function resolveOwnEntry(specifier: string): string {
  return createRequire(import.meta.url).resolve(specifier);
}

export function installationDirectory(): string {
  return path.dirname(resolveOwnEntry("landform/package.json"));
}
