import { dynamicNull } from "@landform/cty";
import type { ProviderFactory } from "@landform/provider-protocol";
import { attr, createProvider, defineProvider, isUnknown, withClient } from "@landform/provider-sdk";
import { TestCloud } from "./test-provider.js";

/** `failing` may also have `read ID`. The reads of these objects are not logged. */
export class DbCloud extends TestCloud {
  /** The IDs whose reads end after everything else that is under way. */
  readonly slowReads = new Set<string>();
  /** Called with each entry of the log, before the call takes effect. */
  onCall: (call: string) => void = () => {};

  override does(what: string): boolean {
    this.onCall(what);
    return super.does(what);
  }
}

const { defineResource, defineEphemeral } = withClient<DbCloud>();

const table = (type: string) =>
  defineResource({
    type,
    schema: {
      id: attr.string({ computed: true }),
      database: attr.string({ optional: true, onChange: "replace" }),
      key: attr.string({ optional: true, onChange: "replace" }),
      fixed: attr.string({ optional: true, onChange: "replace" }),
      name: attr.string({ optional: true }),
      owner: attr.string({ optional: true }),
      password: attr.string({ optional: true, writeOnly: true }),
    },
    validate: ({ config, error }) => (config.fixed === "invalid" ? error("Invalid value", "Use another.") : undefined),
    plan: ({ planned, warning }) => (planned.owner === "root" ? warning("Risky owner", "Use another.") : undefined),
    create({ planned, client, error }) {
      const id = idOf(planned);
      if (client.does(`create ${id}`)) return error("Creation failed", `${id} can't be created.`);
      client.objects.set(id, { name: planned.name, value: dynamicNull });
      return { ...planned, id };
    },
    update({ prior, planned, client }) {
      const id = idOf(planned);
      client.does(`update ${id}`);
      client.objects.delete(idOf(prior));
      client.objects.set(id, { name: planned.name, value: dynamicNull });
      return { ...planned, id };
    },
    async read({ prior, client, error }) {
      const id = idOf(prior);
      if (client.slowReads.has(id)) await new Promise((resolve) => setImmediate(resolve));
      if (client.failing.has(`read ${id}`)) return error("Read failed", `${id} can't be read.`);
      return client.objects.has(id) ? prior : undefined;
    },
    delete({ prior, client }) {
      client.does(`destroy ${idOf(prior)}`);
      client.objects.delete(idOf(prior));
    },
  });

function idOf({ database, key, name }: Readonly<Record<"database" | "key" | "name", string | null>>): string {
  return [database, key ?? name ?? "default"].filter((part) => part !== null).join(".");
}

const password = defineEphemeral({
  type: "db_password",
  schema: { result: attr.string({ computed: true }) },
  open: () => ({ result: "generated" }),
});

/**
 * A provider whose service knows objects by name. It has `db_table` and `db_table_v2`, with IDs such as `DATABASE.KEY` or
 * `DATABASE.NAME`, and `ephemeral.db_password`. While its `region` is unknown, it finds no objects.
 */
export function dbProvider(cloud: DbCloud): ProviderFactory {
  const definition = defineProvider({
    name: "db",
    version: "1.0.0",
    schema: { region: attr.string({ optional: true }) },
    configure: ({ config }) => (isUnknown(config.region) ? new DbCloud() : cloud),
    resources: [table("db_table"), table("db_table_v2")],
    ephemeralResources: [password],
  });
  return createProvider(definition);
}
