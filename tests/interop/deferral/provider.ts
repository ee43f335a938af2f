import { attr, Deferral, defineProvider, isUnknown, withClient } from "@landform/provider-sdk";

/** The names of the objects that exist. */
type Cloud = Set<string>;

const { defineResource, defineDataSource, defineEphemeral } = withClient<Cloud>();

function deferUntilExists(cloud: Cloud, name: unknown): void {
  if (isUnknown(name)) throw new Deferral("resource_config_unknown", "The prerequisite is not known.");
  if (typeof name === "string" && !cloud.has(name)) throw new Deferral("absent_prereq", `${name} does not exist.`);
}

const object = defineResource({
  type: "lazy_object",
  schema: {
    name: attr.string({ required: true, onChange: "replace" }),
    needs: attr.string({ optional: true }),
    password: attr.string({ optional: true, writeOnly: true }),
    id: attr.string({ computed: true }),
  },
  plan: ({ config, client }) => {
    deferUntilExists(client, config.needs);
  },
  create({ planned, client }) {
    client.add(planned.name);
    return { ...planned, id: planned.name };
  },
  update: ({ planned }) => ({ ...planned, id: planned.name }),
  read({ prior, client }) {
    deferUntilExists(client, prior.needs);
    return prior;
  },
  delete: ({ prior, client }) => void client.delete(prior.name),
  import({ id, client }) {
    deferUntilExists(client, id);
    return { id, name: id };
  },
});

const lookUp = { needs: attr.string({ required: true }), id: attr.string({ computed: true }) };

function find({ config: { needs }, client }: { readonly config: { readonly needs: string }; readonly client: Cloud }) {
  deferUntilExists(client, needs);
  return { needs, id: `found-${needs}` };
}

/** Defers everything while its `host` is unknown, and each object until the one that it `needs` exists. */
export function lazyProvider(cloud: Cloud) {
  return defineProvider({
    name: "lazy",
    version: "1.0.0",
    schema: { host: attr.string({ optional: true }) },
    configure({ config }) {
      if (isUnknown(config.host)) throw new Deferral("provider_config_unknown", "The host is not known.");
      return cloud;
    },
    resources: [object],
    dataSources: [defineDataSource({ type: "lazy_data", schema: lookUp, read: find })],
    ephemeralResources: [defineEphemeral({ type: "lazy_token", schema: lookUp, open: find })],
  });
}
