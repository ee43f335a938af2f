/**
 * The provider `hashicorp/cloud`. Each call first awaits `cloud.call(kind, name)`, and fails if that resolves to "failed".
 * A name starts with its root's. `cloud.objects` has the objects by zone and name, so a provider with a wrong zone finds none.
 */
export function cloudProvider({ attr, defineDataSource, defineEphemeral, defineProvider, defineResource }, cloud) {
  const text = () => attr.string({ optional: true });
  const name = () => attr.string({ required: true, onChange: "replace" });
  async function call(kind, about, error) {
    if ((await cloud.call(kind, about)) === "failed") error("Refused", `${kind} ${about}`);
  }
  const store = (zone, object) => {
    cloud.objects[`${zone} ${object.name}`] = object;
    return object;
  };
  const object = defineResource({
    type: "cloud_object",
    schema: { name: name(), value: text(), id: attr.string({ computed: true, useStateForUnknown: true }) },
    create: ({ planned, client }) => store(client.zone, { ...planned, id: `id-${planned.name}` }),
    async read({ prior, client, error }) {
      await call("read", prior.name, error);
      return cloud.objects[`${client.zone} ${prior.name}`];
    },
    update: ({ planned, client }) => store(client.zone, planned),
    delete: ({ prior, client }) => void delete cloud.objects[`${client.zone} ${prior.name}`],
  });
  const acting =
    (kind) =>
    async ({ config, error }) => {
      await call(kind, config.name, error);
      return config;
    };
  return defineProvider({
    name: "cloud",
    version: "1.0.0",
    schema: { name: text(), zone: text() },
    async configure({ config, error }) {
      await call("configure", config.name, error);
      return { zone: config.zone };
    },
    resources: [object],
    dataSources: [defineDataSource({ type: "cloud_lookup", schema: { name: text() }, read: acting("lookup") })],
    ephemeralResources: [defineEphemeral({ type: "cloud_token", schema: { name: text() }, open: acting("open") })],
  });
}
