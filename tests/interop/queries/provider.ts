import {
  attr,
  block,
  defineProvider,
  defineResource,
  type ResourceDefinition,
  type StateOf,
  types,
} from "@landform/provider-sdk";

const schema = {
  id: attr.string({ optional: true, computed: true, useStateForUnknown: true }),
  name: attr.string({ required: true, onChange: "replace" }),
  region: attr.string({ optional: true }),
  slot: attr.number({ optional: true, computed: true, useStateForUnknown: true }),
  zones: attr.list(types.string, { optional: true }),
  public: attr.bool({ optional: true }),
  address: attr.string({ computed: true, useStateForUnknown: true }),
  comment: attr.string({ optional: true }),
  policy: attr.string({ optional: true }),
  password: attr.string({ optional: true, sensitive: true }),
  key: attr.string({ optional: true, computed: true, sensitive: true, useStateForUnknown: true }),
  old: attr.string({ optional: true, deprecated: "Use comment." }),
  owner: attr.singleNested(
    { name: attr.string({ optional: true }), mail: attr.string({ optional: true, computed: true }) },
    { optional: true },
  ),
  logins: attr.listNested({ name: attr.string({ optional: true }) }, { optional: true, sensitive: true }),
  admin: attr.singleNested({ name: attr.string({ optional: true }) }, { optional: true, sensitive: true }),
  limits: attr.mapNested(
    { most: attr.number({ optional: true }) },
    { optional: true, computed: true, useStateForUnknown: true },
  ),
  disk: block.list({ id: attr.string({ optional: true, computed: true }), label: attr.string({ optional: true }) }),
  legacy: block.list({ label: attr.string({ optional: true }) }, { deprecated: "Use disk." }),
};

/** A server is what its name says: "full" has a value for everything. */
function serverNamed(name: string): Partial<StateOf<typeof schema>> {
  if (name !== "full") return { name };
  return {
    id: "s-1",
    name,
    region: "far north",
    slot: 1.5,
    zones: ["a", "b"],
    public: true,
    address: "10.0.0.1",
    comment: "",
    policy: '{"allow":[1]}',
    password: "hush",
    key: "hush",
    old: "old",
    owner: { name: "", mail: null },
    disk: [
      { id: "d-1", label: "" },
      { id: null, label: "data" },
    ],
    logins: [{ name: "hush" }],
    admin: { name: "hush" },
    limits: { "a b": { most: 1 } },
    legacy: [{ label: "old" }],
  };
}

/** Keeps more than an engine would, so that tests see who generated a block. Fails for the server "bad". */
const generateConfig: NonNullable<ResourceDefinition<typeof schema, undefined>["generateConfig"]> = ({
  state,
  error,
}) => (state.name === "bad" ? error("Generation failed", "As requested.") : { ...state, policy: null });

/** Lists the servers that a search names; the names "fail" and "warn" cause what they say. */
export function cloudProvider({ generatesConfig }: { readonly generatesConfig: boolean }) {
  const server = defineResource({
    type: "cloud_server",
    schema,
    identity: {
      version: 2,
      attributes: { name: "required", region: "optional", slot: "optional", zones: "optional", public: "optional" },
    },
    create: ({ planned }) => ({
      ...planned,
      id: "s-2",
      slot: 2,
      address: null,
      key: null,
      owner: null,
      limits: null,
      disk: [],
    }),
    update: "stateOnly",
    import: ({ id, identity }) => serverNamed(identity?.name ?? id),
    list: {
      schema: {
        names: attr.list(types.string, { required: true }),
        token: attr.string({ optional: true, sensitive: true }),
        filter: block.list({ text: attr.string({ optional: true }) }),
      },
      *find({ config, error, warning }) {
        for (const name of config.names) {
          if (name === "fail") error("Search failed", "As requested.", "names");
          if (name === "warn") warning("Search warned", "As requested.");
          yield { displayName: `Server ${name}`, state: serverNamed(name ?? "") };
        }
      },
    },
    ...(generatesConfig && { generateConfig }),
  });
  return defineProvider({ name: "cloud", version: "1.0.0", resources: [server] });
}
