import type { Provider } from "@landform/addrs";
import type { ModuleNode } from "@landform/config";
import type { Dialect } from "@landform/dialect";
import type { FunctionTable } from "@landform/hcl";
import { formatDocument, planDocument } from "@landform/json-output";
import type { Plan } from "@landform/plan";
import type { ProviderSchemas } from "@landform/provider-protocol";

export interface PlanToCheck {
  readonly plan: Plan;
  /** The configuration that the plan was made from. */
  readonly root: ModuleNode;
  /** That of the root module. By default, the working directory. */
  readonly directory?: string;
  readonly workspace: string;
  readonly dialect: Dialect;
  /** For the arguments of providers and provisioners. Those that differ from call to call must give unknown values. */
  readonly functions: FunctionTable;
  /** The providers of the plan and its configuration. */
  readonly providers: readonly ProviderSchemas[];
  readonly schemasOf: (provider: Provider) => ProviderSchemas | undefined;
  /** The selected version of each provider, by its full source address. */
  readonly providerVersions?: ReadonlyMap<string, string>;
}

/** The names of the resource types, data sources and actions of the plan's providers. */
export function knownTypes({ providers }: PlanToCheck): readonly string[] {
  return providers.flatMap(({ resourceTypes, dataSources, actions }) =>
    [resourceTypes, dataSources, actions].flatMap((schemas) => [...schemas.keys()]),
  );
}

/** What `show -json` prints. Throws if a part would be missing, because a tool could then pass what it has not seen. */
export function planJson({ plan, root, schemasOf, dialect }: PlanToCheck): string {
  const { value, diagnostics } = planDocument(plan, root, { get: schemasOf }, dialect);
  const error = diagnostics.find(({ severity }) => severity === "error");
  if (error !== undefined) throw new Error(`${error.summary}: ${error.detail}`);
  return formatDocument(value);
}
