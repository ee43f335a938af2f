// This file imports the packages' sources, so a script loads it with `importSource`.
import { serveForReattach } from "@landform/provider-protocol/serve";
import { attr, defineDataSource, defineProvider, defineResource, types } from "@landform/provider-sdk";

const optional = { optional: true };
const schema = {
  id: attr.string({ computed: true }),
  result: attr.string({ computed: true }),
  name: attr.string(optional),
  resource_type: attr.string(optional),
  separator: attr.string(optional),
  prefixes: attr.list(types.string, optional),
  suffixes: attr.list(types.string, optional),
  random_length: attr.number(optional),
  clean_input: attr.bool(optional),
  passthrough: attr.bool(optional),
  use_slug: attr.bool(optional),
};

const provider = defineProvider({
  name: "azurecaf",
  version: "1.0.0",
  resources: [defineResource({ type: "azurecaf_name", schema, create: ({ planned }) => planned })],
  dataSources: [defineDataSource({ type: "azurecaf_name", schema, read: ({ config }) => config })],
});

/** Serve a stand-in for the provider that names the modules' objects. It is only good for validation. */
export async function serveAzurecaf() {
  const address = "registry.opentofu.org/aztfmod/azurecaf";
  const { reattach, stop } = await serveForReattach(provider.open(), address);
  const server = JSON.parse(reattach)[address];
  // Some modules do not declare the provider's source.
  const servers = { [address]: server, "registry.opentofu.org/hashicorp/azurecaf": server };
  return { env: { TF_REATTACH_PROVIDERS: JSON.stringify(servers) }, close: stop };
}
