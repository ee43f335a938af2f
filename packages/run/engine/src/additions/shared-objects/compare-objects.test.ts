import { describe, expect, it } from "vitest";
import { compareObjects } from "./compare-objects.js";
import { proofOfData } from "./proof.js";

function proved({ type, data, identity, required, endpoints }) {
  const proof = proofOfData(type, data, identity, required);
  return { ...proof, evidence: { ...proof.evidence, endpoints } };
}

const compare = (a, b) => compareObjects(proved(a), proved(b));
const inBothOrders = (a, b) => [compare(a, b), compare(b, a)];

const arn = "arn:aws:rds:north:1:db:shop";
const at = (endpoints, object) => ({ ...object, endpoints });

describe("two objects of one type", () => {
  const inAccount = { account_id: "1", name: "r" };
  const role = (data) => ({
    type: "aws_role",
    data: { id: "r", arn, ...data },
    identity: inAccount,
    required: ["policy"],
  });
  const rule = (data, required?) => ({ type: "aws_rule", data, identity: inAccount, required });
  const grant = (data) => ({ type: "google_grant", data, identity: { project: "p", dataset_id: "d" } });
  const part = (id) => ({ type: "aws_part", data: { id, arn } });
  const network = (version) => ({
    type: "google_network",
    data: { self_link: `https://cloud.test/${version}/n` },
    identity: { project: "p", name: "n" },
  });
  const issuer = (version) => role({ arn: `arn:aws:iam::1:issuer/https://login.test/${version}/` });

  it.each([
    ["an argument that an import lacks", "same", role({ policy: "a" }), role({ policy: null })],
    ["one ARN and different optional arguments", "same", role({ note: "a" }), role({ note: "b" })],
    ["one ARN and different required arguments", "likely", role({ policy: "a" }), role({ policy: "b" })],
    ["one ARN and different names", "likely", role({ name: "a" }), role({ name: "b" })],
    ["two layouts of a document", "same", role({ policy: '{"a":1,"b":2}' }), role({ policy: '{ "b": 2, "a": 1 }' })],
    ["a list of one in a document", "same", role({ policy: '{"a":"x"}' }), role({ policy: '{"a":["x"]}' })],
    ["a longer list in a document", "likely", role({ policy: '{"a":"x"}' }), role({ policy: '{"a":["x","y"]}' })],
    ["parts that repeat the ARN of their parent", "different", part("a"), part("b")],
    ["one identity with two ARNs", "different", role({}), role({ arn: `${arn}2` })],
    ["one identity, and an ARN on one side only", "same", role({}), role({ arn: undefined })],
    ["one ARN at two servers", "different", at("a.test", role({})), at("b.test", role({}))],
    ["one ARN at a server and in the public cloud", "different", at("a.test", role({})), at("", role({}))],
    ["one ARN at one server", "same", at("a.test", role({})), at("a.test", role({}))],
    ["one ARN, if only one server is known", "same", at("a.test", role({})), role({})],
    ["links of a stable and a beta API", "likely", network("v1"), network("beta")],
    ["links of two numbered APIs", "likely", network("v1"), network("v2alpha1")],
    ["links of two projects", "different", network("v1/a"), network("v1/b")],
    ["ARNs that contain links of two versions", "different", issuer("v1"), issuer("v2")],
    ["one identity and made-up IDs", "same", rule({ id: "1" }), rule({ id: "2" })],
    ["one identity and different timeouts", "same", rule({ timeouts: { read: "1m" } }), rule({ timeouts: null })],
    ["one identity and an optional switch on one side", "same", rule({ force: null }), rule({ force: true })],
    ["one identity and opposite optional switches", "same", rule({ force: false }), rule({ force: true })],
    [
      "one identity and opposite required switches",
      "likely",
      rule({ out: false }, ["out"]),
      rule({ out: true }, ["out"]),
    ],
    ["one identity and different values", "likely", rule({ port: 80 }), rule({ port: 443 })],
    ["grants to a user and a group", "possible", grant({ user: "a", group: "" }), grant({ user: "", group: "a" })],
    ["grants to two views", "possible", grant({ view: [{ table: "a" }] }), grant({ view: [{ table: "b" }] })],
  ])("%s: %s", (_, want, a, b) => {
    expect(inBothOrders(a, b)).toEqual([want, want]);
  });
});

describe("two objects of different types", () => {
  const withArn = (type, data = {}) => ({ type, data: { id: "shop", arn, region: "north", ...data } });

  it.each([
    ["an alias of a type", "same", withArn("aws_lb_rule", { priority: 5 }), withArn("aws_alb_rule", { priority: 5 })],
    ["a setting with its parent's ARN", "different", withArn("aws_topic", { a: 1, b: 2 }), withArn("aws_policy")],
    ["two settings of one parent", "possible", withArn("aws_a", { policy: "a" }), withArn("aws_b", { policy: "b" })],
    ["a variant of a type", "possible", withArn("aws_table"), withArn("aws_default_table", { table_id: "shop" })],
    ["equal values without a global ID", "different", withArn("aws_a", { arn: null }), withArn("aws_b", { arn: null })],
  ])("%s: %s", (_, want, a, b) => {
    expect(inBothOrders(a, b)).toEqual([want, want]);
  });

  it.each([
    ["their name", "same", { name: "shop" }, {}],
    ["three other values", "same", { engine: "aurora", size: "large", port: 5432 }, {}],
    ["two of three other values", "different", { engine: "aurora", size: "large", port: 5432 }, { port: 3306 }],
    ["only parts of that ARN", "different", { service: "rds", owner: "1", database: "shop" }, {}],
    ["only switches", "different", { public: false, encrypted: true, paused: false }, {}],
    ["only empty values", "different", { name: "", engine: null, size: null }, {}],
  ])("with one ARN and two IDs, which share %s: %s", (_, want, common, own) => {
    const [a, b] = [withArn("aws_db", common), withArn("aws_member", { ...common, ...own, id: "member-1" })];
    expect(inBothOrders(a, b)).toEqual([want, want]);
  });
});

it("takes Kubernetes objects with one UID for the same, whatever their types and servers", () => {
  const object = (type, last) => ({
    type,
    data: { metadata: [{ uid: `0a1b2c3d-0000-4000-8000-00000000000${last}` }] },
  });
  const secret = at("a.test", object("kubernetes_secret", 1));
  expect(inBothOrders(secret, at("b.test", object("kubernetes_secret_v1", 1)))).toEqual(["same", "same"]);
  expect(inBothOrders(secret, object("kubernetes_secret", 2))).toEqual(["different", "different"]);
});

describe("a sought object and a stored one, whose accounts are not known", () => {
  const record = (identity, data = {}) => ({ type: "dns_record", data, identity });
  const www = { name: "www", zone: "a.test" };

  it.each([
    ["equal identities", "possible", www, www],
    ["one different part", "different", www, { ...www, zone: "b.test" }],
    ["a DNS name with and without its final dot", "possible", www, { ...www, zone: "a.test." }],
    ["a part that is empty in both", "possible", { ...www, set: null }, { ...www, set: "" }],
    ["a part that is empty in one", "different", { ...www, set: null }, { ...www, set: "blue" }],
    ["a further part in the stored identity", "different", www, { ...www, set: "blue" }],
  ])("%s: %s", (_, want, sought, stored) => {
    expect(compare(record(sought), record(stored))).toBe(want);
  });

  it.each([
    ["is missing", undefined],
    ["has only null parts", { name: null, zone: null }],
    ["has other parts", { name: "www", zone_id: "Z1" }],
  ])("are compared by the stored attributes if the stored identity %s", (_, identity) => {
    expect(compare(record(www), record(identity, www))).toBe("possible");
    expect(compare(record(www), record(identity, { ...www, zone: "b.test" }))).toBe("different");
  });

  const [first, second] = ["arn:local:dns:::1", "arn:local:dns:::2"];
  it.each([
    ["all parts but one", "possible", record(www), { name: "www" }],
    ["all parts but two", "different", record({ ...www, set: "blue" }), { name: "www" }],
    ["no part", "different", record({ name: "www" }), { ttl: 60 }],
    ["all parts and another ID", "possible", record(www, { id: "1" }), { ...www, id: "2" }],
    [
      "all parts, another ID and another ARN",
      "different",
      record(www, { id: "1", arn: first }),
      { ...www, id: "2", arn: second },
    ],
    ["the same ID and another name", "different", record(www, { id: "1" }), { name: "mail", id: "1" }],
    ["only the same ID", "possible", record(www, { id: "1" }), { id: "1" }],
    ["only another ID", "different", record(www, { id: "1" }), { id: "2" }],
    ["the same ID, but no ARN", "possible", record(www, { id: "1", arn: first }), { id: "1" }],
    [
      "the same ID, and an ARN that the sought one lacks",
      "possible",
      record(www, { id: "1" }),
      { id: "1", arn: first },
    ],
  ])("without a stored identity, attributes that have %s: %s", (_, want, sought, attributes) => {
    expect(compare(sought, record(undefined, attributes))).toBe(want);
  });
});
