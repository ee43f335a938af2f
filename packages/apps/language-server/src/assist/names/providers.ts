import { formatProvider, formatProviderForDisplay, impliedLocalName, type Provider } from "@landform/addrs";
import { argumentOf, blocksOf, constantText } from "@landform/analysis";
import { allResources } from "@landform/config";
import type { SourceRange } from "@landform/diagnostics";
import { schemasByMode } from "@landform/engine";
import { touches } from "@landform/hcl";
import type { SchemaMap } from "@landform/provider-protocol";
import type { Schema } from "@landform/schema";
import { lockedPage } from "../locked-page.js";
import { documentationOf, type Member, membersOfSchema, type TypedContent } from "../member.js";
import { type FileInModule, providerNamed, type Site } from "../site.js";

async function typesOf(
  { workspace, module }: FileInModule,
  provider: Provider,
  mode: TypedContent,
): Promise<SchemaMap<Schema> | undefined> {
  const schemas = await workspace.schemas(module, provider);
  return schemas && (mode === "action" ? schemas.actions : schemasByMode(schemas, mode));
}

/** The members and the description of one resource type. This decodes its schema. */
export async function typeFacts(
  site: FileInModule,
  provider: Provider,
  mode: TypedContent,
  type: string,
): Promise<Partial<Member>> {
  const block = (await typesOf(site, provider, mode))?.get(type)?.block;
  if (block === undefined) return {};
  // The legacy SDK declares each resource's `id` as optional, and then refuses a value for it.
  const isOwnId = ({ name }: Member): boolean =>
    name === "id" && mode === "managed" && block.attributes.get(name)?.computed === true;
  const nested = (): readonly Member[] =>
    membersOfSchema(block).map((each) => (isOwnId(each) ? { ...each, readOnly: true } : each));
  return { ...documentationOf(block), url: await lockedPage(site, provider, { mode, type }), nested };
}

/** The types of the module's providers, and of the one that the typed prefix implies. No schema is decoded. */
export async function typeNames(site: Site, mode: TypedContent): Promise<readonly Member[]> {
  const names = [...localProviderNames(site), "terraform", impliedLocalName(site.cursor.word)].filter(Boolean);
  const providers = names.map((name) => providerNamed(site.module, name));
  const distinct = new Map(providers.map((provider) => [formatProvider(provider), provider]));
  const lists = [...distinct.values()].map(async (provider) => {
    const detail = formatProviderForDisplay(provider, provider.hostname);
    const types = (await typesOf(site, provider, mode))?.keys() ?? [];
    const member = (name: string): Member => ({
      name,
      kind: "label",
      detail,
      resolve: () => typeFacts(site, provider, mode, name),
    });
    return [...types].sort().map(member);
  });
  return (await Promise.all(lists)).flat();
}

export function providerNames(site: Site): readonly Member[] {
  return localProviderNames(site).map((name) => {
    const provider = providerNamed(site.module, name);
    const detail = formatProviderForDisplay(provider, provider.hostname);
    return { name, kind: "label", detail, resolve: async () => ({ url: await lockedPage(site, provider) }) };
  });
}

/** `aws` and `aws.west`, as `provider` and `providers` take them. */
export function providerConfigurations(site: Site): readonly Member[] {
  const { providerConfigs, requiredProviders } = site.module.root.module;
  const passed = [...requiredProviders.values()].flatMap(({ configurationAliases }) => configurationAliases);
  const aliases = [...providerConfigs.keys(), ...passed.map(({ localName, alias }) => `${localName}.${alias}`)];
  const inTests = site.document.kind === "test";
  const names = new Set([...localProviderNames(site), ...aliases, ...(inTests ? testProviders(site) : [])]);
  return [...names].map((name) => ({ name, kind: "value" }));
}

function testProviders({ document }: Site): readonly string[] {
  return ["provider", "mock_provider"]
    .flatMap((type) => blocksOf(document.file.body, type))
    .map(({ labels, body }) => [labels[0], constantText(argumentOf(body, "alias"))].filter(Boolean).join("."));
}

function localProviderNames({ module: { root }, document, cursor }: Site): readonly string[] {
  const { requiredProviders, providerConfigs } = root.module;
  // The label that is being typed names no provider yet.
  const isFinished = ({ range }: { range: SourceRange }): boolean =>
    range.filename !== document.file.path || !touches(range, cursor.start);
  const configured = [...providerConfigs.values()].filter(isFinished).map(({ name }) => name);
  const used = [...allResources(root.module)].filter(isFinished).map(({ providerLocal }) => providerLocal.localName);
  return [...new Set([...requiredProviders.keys(), ...configured, ...used])].filter((name) => name !== "terraform");
}
