// Providers and modules as they are known without a plan: by source and version. A check of anything else is unknown.
import { formatModule, formatProvider, type Module, type Provider } from "@landform/addrs";
import { dynamicUnknown } from "@landform/cty";
import type { Subject } from "@landform/policy/hcl";
import { moduleMeta, providerMeta } from "@landform/policy/hcl-check";

export function providerSubject(provider: Provider, version: string | undefined): Subject {
  const known = providerMeta(provider, { name: provider.type, alias: undefined, version });
  const meta = { ...known, name: dynamicUnknown, alias: dynamicUnknown };
  const address = `provider["${formatProvider(provider)}"]`;
  return { kind: "provider", address, type: provider.type, attrs: undefined, meta };
}

export function moduleSubject(path: Module, source: string, version: string | undefined): Subject {
  return { kind: "module", address: formatModule(path), source, attrs: undefined, meta: moduleMeta(version) };
}
