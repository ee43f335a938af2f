import { describe, expect, it } from "vitest";
import { fieldsOfData } from "../common/fields.js";
import { proofOf, proofOfData } from "./proof.js";

function proved({ data = {}, identity = {}, schema, ...more }) {
  const parts = Object.entries(schema ?? {}).map(([name, need]) => [name, { requiredForImport: need === "required" }]);
  return proofOf({
    type: "aws_rule",
    providerType: "aws",
    attributes: fieldsOfData(data),
    data: () => data,
    identity: fieldsOfData(identity),
    identitySchema: schema && { attributes: new Map(parts) },
    ...more,
  });
}

const unknown = undefined;

describe("the global ID of an object", () => {
  const arn = "arn:aws:sns:north:123:alerts";
  const bucketArn = "arn:aws:s3:::logs";
  const link = "https://cloud.test/networks/n";
  const group = "/subscriptions/123/resourceGroups/g";
  const tenantGroup = "/providers/Microsoft.Management/managementGroups/g";
  const uid = "0a1b2c3d-0a1b-4a1b-8a1b-0a1b2c3d4e5f";

  it.each([
    ["its ARN", "aws_topic", { id: "alerts", arn }, arn],
    ["an ARN that its ID repeats", "aws_topic", { id: arn, arn }, arn],
    ["an ID that is an ARN", "aws_topic", { id: arn, arn: null }, arn],
    ["an ARN without an account, at AWS", "aws_s3_bucket", { arn: bucketArn }, bucketArn],
    ["an ARN with an account, under any provider", "awscc_topic", { arn }, arn],
    ["its self link", "google_network", { id: "n", self_link: link }, link],
    ["an Azure ID in a subscription", "azurerm_group", { id: group }, group],
    ["an Azure ID in the tenant", "azurerm_group", { id: tenantGroup }, tenantGroup],
    ["its Kubernetes UID", "kubernetes_secret", { id: "default/s", metadata: [{ uid }] }, uid],
  ])("is %s", (_, type, data, want) => {
    expect(proofOfData(type, data, undefined)).toMatchObject({ globalId: want, keys: [want] });
  });

  it.each([
    ["a plain ID", "aws_topic", { id: "alerts" }],
    ["an ARN without an account, at a server that imitates S3", "minio_bucket", { arn: bucketArn }],
    ["an ARN that another attribute repeats", "aws_policy", { id: arn, topic_arn: arn }],
    ["the ARN of an object whose ID is not known yet", "aws_version", { id: unknown, arn }],
    ["a relative self link", "google_network", { self_link: "networks/n" }],
    ["an ID that is a URL", "web_hook", { id: link }],
    ["an ID that only contains an Azure ID", "azurerm_link", { id: `reader|${group}` }],
    ["a UID with text before a UUID", "kubernetes_secret", { metadata: [{ uid: `team-${uid}` }] }],
    ["a UID with text after a UUID", "kubernetes_secret", { metadata: [{ uid: `${uid}-team` }] }],
  ])("is not %s", (_, type, data) => {
    expect(proofOfData(type, data, undefined)).toMatchObject({ globalId: undefined, keys: [] });
  });

  it.each([
    ["the block sets", { setsArn: true }],
    ["the type requires", { required: ["arn"] }],
  ])("is not an ARN that %s, which names something else", (_, more) => {
    expect(proved({ data: { arn }, ...more }).globalId).toBeUndefined();
  });
});

describe("two objects without a global ID", () => {
  const schema = { name: "required", bus: "optional", region: "optional" };
  const reported = (identity, more = {}) => ({ identity, ...more });
  const inAccount = (account_id, more = {}) => reported({ account_id, name: "a" }, more);
  const main = { configuration: "main", schema };
  const planned = (data, more = {}) => ({ ...main, data: { name: "a", bus: null, ...data }, ...more });
  const stored = (identity, data = {}) =>
    planned(data, { identity: { name: "a", bus: null, region: "north", ...identity } });

  const haveCommonKey = (a, b) => proved(a).keys.some((key) => proved(b).keys.includes(key));

  it.each([
    ["one identity names their account", inAccount("1"), inAccount("1")],
    ["two configurations have that account", inAccount("1", main), inAccount("1", { configuration: "other" })],
    ["the identity's parts are in another order", inAccount("1"), reported({ name: "a", account_id: "1" })],
    [
      "an optional part is null",
      reported({ project: "p", bus: null }, { schema }),
      reported({ project: "p", bus: null }),
    ],
    ["a part that the schema lacks is null", stored({ old: null }), stored({ old: null })],
    ["they have one identity in one configuration", stored({}), stored({})],
    ["the arguments of a new object give the other's identity", planned({}), stored({})],
    ["the arguments of two new objects give one identity", planned({}), planned({})],
    ["both have one region as an argument", planned({ region: "north" }), stored({}, { region: "north" })],
    ["the arguments stand in for an identity of null parts", stored({ name: null, region: null }), stored({})],
  ])("have a key in common if %s", (_, a, b) => {
    expect(haveCommonKey(a, b)).toBe(true);
  });

  it.each([
    ["their accounts differ", inAccount("1"), inAccount("2")],
    ["their types differ", inAccount("1", main), inAccount("1", { ...main, type: "aws_bus" })],
    ["their names differ", stored({}), stored({ name: "b" })],
    ["their configurations differ, and no account is named", planned({}), planned({}, { configuration: "other" })],
    ["their regions are arguments, and differ", planned({ region: "north" }), planned({ region: "south" })],
  ])("have no key in common if %s", (_, a, b) => {
    expect(haveCommonKey(a, b)).toBe(false);
  });

  it.each([
    ["neither its account nor its configuration is known", reported({ name: "a" }, { schema })],
    ["its account is null", inAccount(null)],
    ["its type has no identity", planned({}, { schema: undefined })],
    ["a part of its identity is not known yet", planned({ bus: unknown })],
    ["a required part is null", planned({ name: null, bus: "b" })],
    ["all parts are null", planned({}, { schema: { bus: "optional" } })],
  ])("cannot be proved to be one if, for one of them, %s", (_, object) => {
    expect(proved(object).keys).toEqual([]);
  });
});
