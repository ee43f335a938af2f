/** The arguments of `cloud_object`, without `owner`. */
export const argumentNames = ["name", "zone", "region", "site", "parent", "attached_to", "uses", "note", "label"];

/** The provider `hashicorp/cloud` for a `Cloud`. The first parameter is the provider SDK of the build under test. */
export function cloudProvider(sdk, cloud) {
  const dataSources = [defineSetting(sdk, cloud), defineLookup(sdk, cloud)];
  return sdk.defineProvider({ name: "cloud", version: "1.0.0", resources: [defineObject(sdk, cloud)], dataSources });
}

function defineObject({ attr, defineResource, isUnknown }, cloud) {
  const forcing = () => attr.string({ optional: true, onChange: "replace" });
  const stable = () => attr.string({ computed: true, useStateForUnknown: true });
  const answer = (operation, { owner, id }, perform) =>
    cloud.answer({ operation, owner, id: isUnknown(id) ? undefined : id }, perform);
  return defineResource({
    type: "cloud_object",
    schema: {
      /** The address of the resource instance, by which a script recognizes the calls. */
      owner: attr.string({ required: true }),
      name: attr.string({ optional: true, computed: true, useStateForUnknown: true, onChange: "replace" }),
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
      id: stable(),
      /** A replacement under the same name has the same link. */
      link: stable(),
      /** The plan of a creation knows the edition, and an existing object keeps its own. */
      edition: stable(),
      /** The last three are unknown in the plan of an update. It changes no address, every revision, and the digest with the note. */
      address: attr.string({ computed: true }),
      revision: attr.string({ computed: true }),
      digest: attr.string({ computed: true }),
    },
    plan: ({ prior, planned }) =>
      answer("plan", planned, () => (prior === null ? { ...planned, edition: cloud.data.edition } : planned)),
    create: ({ config }) => answer("create", { owner: config.owner }, () => cloud.create(config)),
    read: ({ prior }) => answer("read", prior, () => cloud.data.objects[prior.id]),
    update: ({ prior, planned }) => answer("update", prior, () => cloud.update(prior.id, planned)),
    delete: ({ prior }) => answer("delete", prior, () => cloud.delete(prior.id)),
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
  const found = ["id", "link", "edition", "address", "revision", "digest"];
  return defineDataSource({
    type: "cloud_lookup",
    schema: {
      name: attr.string({ required: true }),
      ...Object.fromEntries(found.map((name) => [name, attr.string({ computed: true })])),
    },
    read: ({ config: { name } }) => cloud.answer({ operation: "look up", id: name }, () => cloud.find(name)),
  });
}
