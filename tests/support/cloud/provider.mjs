import { kinds } from "./cloud.mjs";
import { memberTypes } from "./crowds.mjs";
import { numberFor, spellings, withPlainName, withSpelledName } from "./spellings.mjs";

/** The stored arguments of an object, without `owner`. */
export const argumentNames = [
  "name",
  "zone",
  "region",
  "site",
  "parent",
  "attached_to",
  "uses",
  "note",
  "label",
  "scope",
  "priority",
  "size",
];

/**
 * The providers `hashicorp/cloud` and `hashicorp/inner` for a `Cloud`. The second takes its settings from an object of the
 * first, as that of a database server does. `sdk` is the provider SDK of the build under test.
 */
export function cloudProviders(sdk, cloud, spelling = "name") {
  const { attr, defineProvider, isUnknown } = sdk;
  const objectsOf = (provider) =>
    Object.keys(kinds).map((kind) => defineObject(sdk, cloud, provider, kind, spellings[spelling]));
  return [
    defineProvider({
      name: "cloud",
      version: "1.0.0",
      resources: [
        ...objectsOf("cloud"),
        defineSuffix(sdk, cloud),
        ...memberTypes.map((type) => defineMember(sdk, cloud, type)),
      ],
      dataSources: [defineSetting(sdk, cloud), defineLookup(sdk, cloud)],
      ephemeralResources: [definePassword(sdk, cloud)],
    }),
    defineProvider({
      name: "inner",
      version: "1.0.0",
      schema: { host: attr.string({ optional: true }), timeout: attr.string({ optional: true }) },
      // With an unknown host, the provider looks in a default place, where there is nothing.
      configure: ({ config }) => ({ findsNothing: isUnknown(config.host) }),
      resources: objectsOf("inner"),
    }),
  ];
}

function defineObject({ attr, defineResource, isUnknown }, cloud, provider, kind, spelling) {
  const { isRenamedInPlace } = kinds[kind];
  const forcing = () => attr.string({ optional: true, onChange: "replace" });
  const stable = () => attr.string({ computed: true, useStateForUnknown: true });
  const naming = { optional: true, computed: true, useStateForUnknown: true };
  const nameType = spelling.isNumber ? attr.number : attr.string;
  const followingName = () => (isRenamedInPlace ? attr.string({ computed: true }) : stable());
  const schema = {
    /** The node and the key of the resource instance, by which a script recognizes the calls. */
    owner: attr.string({ required: true }),
    [spelling.argument]: nameType(isRenamedInPlace ? naming : { ...naming, onChange: "replace" }),
    scope: forcing(),
    zone: forcing(),
    region: forcing(),
    site: forcing(),
    /** The name or the link of the object with which this one is deleted. */
    parent: forcing(),
    /** This and `uses` are IDs of objects, which cannot be deleted meanwhile. */
    attached_to: forcing(),
    uses: attr.string({ optional: true }),
    note: attr.string({ optional: true }),
    label: attr.string({ optional: true }),
    priority: attr.number({ optional: true }),
    /** An update reports the planned size, and only the next read shows that the cloud has ignored it. */
    size: attr.string({ optional: true }),
    /** An update sends the secret only if its version changes. */
    secret: attr.string({ optional: true, writeOnly: true }),
    secret_version: attr.string({ optional: true }),
    id: stable(),
    link: followingName(),
    ...(spelling.hasArn && { arn: followingName() }),
    /** The plan of a creation knows the edition, and an existing object keeps its own. */
    edition: stable(),
    /** The last two are unknown in the plan of an update, which changes no address, and the digest with the note. */
    address: attr.string({ computed: true }),
    digest: attr.string({ computed: true }),
  };
  const stateOf = (object) => {
    if (object === undefined) return undefined;
    const spelled = withSpelledName({ ...object, kind, secret: null }, spelling);
    return Object.fromEntries(Object.keys(schema).map((name) => [name, spelled[name]]));
  };
  const spell = (name) => (spelling.isNumber ? String(numberFor(name)) : name);
  const answer = (operation, { owner, id }, perform) =>
    cloud.answer({ operation, owner, id: isUnknown(id) ? undefined : id }, perform).then(stateOf);
  return defineResource({
    type: `${provider}_${kind}`,
    schema,
    plan: ({ prior, planned }) => (prior === null ? { ...planned, edition: cloud.data.edition } : planned),
    create: ({ config }) =>
      answer("create", { owner: config.owner }, () => cloud.create(kind, withPlainName(config), spell)),
    read: ({ prior, client }) =>
      answer("read", prior, () => (client?.findsNothing ? undefined : cloud.read(kind, withPlainName(prior)))),
    import: ({ id }) =>
      answer("read", { id }, () => cloud.objects.find((object) => object.kind === kind && object.id === id)),
    async update({ prior, planned, config }) {
      const settings = withPlainName({ ...planned, secret: config.secret });
      const updated = await answer("update", prior, () => cloud.update(kind, withPlainName(prior), settings));
      return { ...updated, size: planned.size };
    },
    delete: ({ prior }) => answer("delete", prior, () => cloud.delete(kind, withPlainName(prior))),
  });
}

/** Adding a member twice is no error, and one deletion removes it. Neither a name nor its ID shows that two are the same. */
function defineMember({ attr, defineResource }, cloud, type) {
  return defineResource({
    type,
    schema: {
      owner: attr.string({ required: true }),
      principal: attr.string({ required: true, onChange: "replace" }),
      id: attr.string({ computed: true, useStateForUnknown: true }),
    },
    async create({ config }) {
      await cloud.answer({ operation: "create", owner: config.owner }, () => {
        cloud.data.members[config.principal] = true;
      });
      return { ...config, id: cloud.draw(config.owner) };
    },
    read: ({ prior }) => (cloud.data.members[prior.principal] ? prior : undefined),
    update: ({ planned }) => planned,
    delete: ({ prior: { owner, id, principal } }) =>
      cloud.answer({ operation: "delete", owner, id }, () => {
        delete cloud.data.members[principal];
      }),
  });
}

/** Like `random_id`, it exists only in the state. */
function defineSuffix({ attr, defineResource }, cloud) {
  return defineResource({
    type: "cloud_suffix",
    schema: {
      owner: attr.string({ required: true }),
      keepers: attr.string({ optional: true, onChange: "replace" }),
      id: attr.string({ computed: true, useStateForUnknown: true }),
    },
    create: ({ config }) => ({ ...config, id: cloud.draw(config.owner) }),
    read: ({ prior }) => prior,
    update: ({ planned }) => planned,
    delete: () => {},
  });
}

function definePassword({ attr, defineEphemeral }, cloud) {
  return defineEphemeral({
    type: "cloud_password",
    schema: { result: attr.string({ computed: true }) },
    open: () => ({ result: cloud.draw("password") }),
  });
}

function defineSetting({ attr, defineDataSource }, cloud) {
  return defineDataSource({
    type: "cloud_setting",
    schema: { key: attr.string({ required: true }), value: attr.string({ computed: true }) },
    read: ({ config: { key } }) =>
      cloud.answer({ operation: "look up", id: key }, () => ({ key, value: cloud.data.settings[key] ?? "usual" })),
  });
}

function defineLookup({ attr, defineDataSource }, cloud) {
  const found = ["id", "link", "edition", "address", "digest"];
  return defineDataSource({
    type: "cloud_lookup",
    schema: {
      name: attr.string({ required: true }),
      ...Object.fromEntries(found.map((name) => [name, attr.string({ computed: true })])),
    },
    read: ({ config: { name } }) => cloud.answer({ operation: "look up", id: name }, () => cloud.find(name)),
  });
}
