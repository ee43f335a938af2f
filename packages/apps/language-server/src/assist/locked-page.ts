import { type DocumentedType, type Provider, providerPage } from "@landform/addrs";
import type { FileInModule } from "./site.js";

/** The page of a provider, or of one of its types, for the version in the lock file. */
export async function lockedPage(
  { workspace, module }: Pick<FileInModule, "workspace" | "module">,
  provider: Provider,
  of?: DocumentedType,
): Promise<string | undefined> {
  return providerPage(provider, await workspace.lockedVersion(module, provider), of);
}
