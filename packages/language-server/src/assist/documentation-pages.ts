import type { Provider, RegistryModuleSource } from "@landform/addrs";
import { dialects } from "@landform/dialect";
import type { TypedContent } from "./member.js";

// The pages of the two public registries. Other registries have no known addresses for their pages.

const tofuSite = "https://search.opentofu.org";

const terraformFolders: Partial<Record<TypedContent, string>> = {
  managed: "resources",
  data: "data-sources",
  ephemeral: "ephemeral-resources",
  action: "actions",
  list: "list-resources",
};
const tofuFolders: Partial<Record<TypedContent, string>> = { managed: "resources", data: "datasources" };

export function providerPage(provider: Provider, of?: { mode: TypedContent; type: string }): string | undefined {
  const { hostname, namespace, type } = provider;
  const page = (folders: typeof tofuFolders): string | undefined =>
    of && folders[of.mode] && `docs/${folders[of.mode]}/${of.type.replace(/^[^_]*_/, "")}`;
  if (hostname === dialects.terraform.registryHost)
    return `https://${hostname}/providers/${namespace}/${type}/latest/${page(terraformFolders) ?? "docs"}`;
  if (hostname !== dialects.tofu.registryHost) return undefined;
  return `${tofuSite}/provider/${namespace}/${type}/latest/${page(tofuFolders) ?? ""}`.replace(/\/$/, "");
}

export function modulePage(source: RegistryModuleSource, version = "latest"): string | undefined {
  const { hostname, namespace, name, targetSystem, subdirectory } = source;
  const module = `${namespace}/${name}/${targetSystem}`;
  const inner = /^modules\/[\w-]+$/.test(subdirectory) ? `/sub${subdirectory}` : "";
  if (hostname === dialects.terraform.registryHost) return `https://${hostname}/modules/${module}/${version}${inner}`;
  return hostname === dialects.tofu.registryHost ? `${tofuSite}/module/${module}/latest` : undefined;
}
