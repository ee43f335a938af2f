// The provider of the simulated cloud, as a plugin that every tool starts in the same way. Its argument is its address.
import { attr, defineDataSource, defineProvider, defineResource, types as valueTypes } from "landform/provider-sdk";
import { serveProvider } from "landform/provider-sdk/serve";
import { awsNameOf, report, types } from "./catalog.mjs";
import { chanceOf, connect } from "./cloud.mjs";

const schema = {
  id: attr.string({ computed: true, useStateForUnknown: true }),
  name: attr.string({ required: true, onChange: "replace" }),
  needs: attr.list(valueTypes.string, { optional: true }),
  setting: attr.string({ default: "as declared" }),
};

/** One object in a hundred is gone, and five have been edited. */
function drifted(object) {
  const chance = chanceOf(object.id);
  if (chance < 0.01) return undefined;
  return chance < 0.06 ? { ...object, setting: "edited by hand" } : object;
}

const resources = Object.entries(types).map(([type, costs]) =>
  defineResource({
    type: awsNameOf(type),
    schema,
    async create({ planned, client }) {
      const id = `${type}/${planned.name}`;
      await client.create(id, costs, planned.needs ?? []);
      return { ...planned, id };
    },
    async read({ prior, client }) {
      await client.read(prior.id, costs);
      return client.hasDrift ? drifted(prior) : prior;
    },
    update: ({ planned }) => planned,
    delete() {},
  }),
);

const slowDataSource = defineDataSource({
  type: awsNameOf("report"),
  schema: { id: attr.string({ computed: true }), needs: schema.needs },
  async read({ config, client }) {
    await client.read("report", report);
    return { ...config, id: "report" };
  },
});

const provider = defineProvider({
  name: "aws",
  version: "5.100.0",
  schema: {
    log: attr.string({ required: true }),
    latency_ms: attr.number({ required: true }),
    time_scale: attr.number({ required: true }),
    slowdown: attr.number({ required: true }),
    quotas: attr.bool({ required: true }),
    shared_quota: attr.bool({ required: true }),
    drift: attr.bool({ required: true }),
    quota_port: attr.number({ optional: true }),
    profile: attr.string({ optional: true }),
    token: attr.string({ optional: true }),
  },
  configure: ({ config }) => connect(config),
  resources,
  dataSources: [slowDataSource],
});

await serveProvider(provider, process.argv[2]);
