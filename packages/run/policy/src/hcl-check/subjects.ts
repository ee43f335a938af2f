// What the policy language is told about an object, a provider and a module.
import { type AbsResourceInstance, formatAbsResourceInstance, formatProvider, type Provider } from "@landform/addrs";
import { nullValue, string, stringValue, type Value } from "@landform/cty";
import { type BlockSchema, markSensitive } from "@landform/schema";
import type { ResourceSubject } from "../hcl/index.js";

type Meta = Readonly<Record<string, Value>>;

const textOrNull = (text: string | undefined): Value => (text === undefined ? nullValue(string) : stringValue(text));

interface ResourceParts extends Pick<ResourceSubject, "operation" | "attrs" | "priorAttrs"> {
  readonly address: AbsResourceInstance;
  readonly provider: Provider;
  readonly schema: BlockSchema | undefined;
}

export function resourceSubject(parts: ResourceParts): ResourceSubject {
  const { address, provider, schema, operation, attrs, priorAttrs } = parts;
  const modulePath = address.module.map(({ name }) => name).join(".") || ".";
  return {
    kind: "resource",
    address: formatAbsResourceInstance(address),
    type: address.resource.type,
    operation,
    attrs: attrs && schema ? markSensitive(attrs, schema) : attrs,
    priorAttrs: priorAttrs && schema ? markSensitive(priorAttrs, schema) : priorAttrs,
    meta: { module_path: stringValue(modulePath), provider_type: stringValue(provider.type) },
  };
}

interface ProviderParts {
  readonly name: string;
  readonly alias: string | undefined;
  readonly version: string | undefined;
}

export function providerMeta(provider: Provider, { name, alias, version }: ProviderParts): Meta {
  return {
    name: stringValue(name),
    alias: textOrNull(alias),
    type: stringValue(provider.type),
    namespace: stringValue(provider.namespace),
    source: stringValue(formatProvider(provider)),
    version: textOrNull(version),
  };
}

export function moduleMeta(version: string | undefined): Meta {
  return { version: textOrNull(version) };
}
