import { dynamicUnknown, isWhollyKnown, objectValue, rawEquals, stringValue } from "@landform/cty";
import type { Provider, ProviderFactory } from "@landform/provider-protocol";
import { attr, createProvider, Deferral, defineProvider, isUnknown, withClient } from "@landform/provider-sdk";
import type { TestCloud } from "./test-provider.js";

interface Client {
  readonly cloud: TestCloud;
  readonly region: string | null;
}

const { defineResource, defineDataSource, defineEphemeral } = withClient<Client>();

const resources = ["test_site", "test_vm", "test_net", "test_dns", "test_disk"].map((type) =>
  defineResource({
    type,
    schema: {
      id: attr.string({ computed: true, useStateForUnknown: true, neverNull: true }),
      name: attr.string({ optional: true }),
      value: attr.dynamic({ optional: true }),
      fixed: attr.dynamic({ optional: true, onChange: "replace" }),
      password: attr.string({ optional: true, writeOnly: true }),
      result: attr.dynamic({ computed: true }),
    },
    plan: ({ prior, planned }) => {
      const isSame = prior !== null && rawEquals(prior.value, planned.value);
      return { ...planned, result: isSame ? prior.result : dynamicUnknown };
    },
    create: ({ planned, client: { cloud, region } }) => ({
      ...planned,
      id: `${region}-${cloud.newId()}`,
      result: planned.value,
    }),
    update: ({ prior, planned }) => ({ ...planned, id: prior.id, result: planned.value }),
    read: ({ prior, client }) =>
      type === "test_disk" && !prior.id?.startsWith(`${client.region}-`) ? undefined : prior,
    delete({ prior, client, error }) {
      if (client.cloud.does(`destroy ${prior.name}`)) error("Destruction failed", `${prior.name} is in use.`);
    },
  }),
);

const random = defineEphemeral({
  type: "test_random",
  schema: { result: attr.string({ computed: true }) },
  open({ client: { cloud } }) {
    cloud.does("open random");
    return { result: cloud.newId() };
  },
});

/**
 * A provider with several types, because rounds treat objects of one type alike. A change of `fixed` replaces an object,
 * and its `result` is its `value` once applied. A `test_disk` is found only in the region in which it was created.
 * With an unknown region, the provider defers everything if it `waits` and may do so. Otherwise it uses a default region.
 */
export function roundProvider(cloud: TestCloud, { waits }: { readonly waits: boolean }): ProviderFactory {
  const start = createProvider(
    defineProvider({
      name: "test",
      version: "1.0.0",
      schema: { region: attr.string({ optional: true }) },
      configure({ config: { region } }): Client {
        if (isUnknown(region)) throw new Deferral("provider_config_unknown", "The region is not known yet.");
        return { cloud, region };
      },
      resources,
      ephemeralResources: [random],
    }),
  );
  return async () => {
    const provider = await start();
    const configureAsGiven = provider.configure.bind(provider);
    const configure: Provider["configure"] = (request) =>
      isWhollyKnown(request.config) || (waits && request.deferralAllowed === true)
        ? configureAsGiven(request)
        : configureAsGiven({ ...request, config: objectValue(new Map([["region", stringValue("default")]])) });
    return Object.assign(provider, { configure });
  };
}

const remoteState = defineDataSource({
  type: "terraform_remote_state",
  schema: { outputs: attr.string({ computed: true }) },
  read: () => ({ outputs: "north" }),
});

/** Stands in for the built-in provider, which is in a package above the engine. */
export function remoteStateProvider(cloud: TestCloud): ProviderFactory {
  const configure = (): Client => ({ cloud, region: null });
  return createProvider(defineProvider({ name: "terraform", version: "1.0.0", configure, dataSources: [remoteState] }));
}
