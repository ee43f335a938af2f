import { expect, it } from "vitest";
import { judge } from "../../../../../oracles/shared-objects/identity-pairs.mjs";
import sampledTypes from "../../../../../oracles/shared-objects/sampled-types.json";
import { compareObjects } from "./compare-objects.js";
import { proofOfData } from "./proof.js";

const arn = "arn:aws:rds:north:1:db:shop";
const database = (type, id) => proofOfData(type, { id, arn, engine: "aurora", instance_class: "large", port: 5432 });
const nameless = (type, data) => proofOfData(type, { id: "shop", arn, region: "north", ...data });
const grant = (data) => proofOfData("google_grant", data, { project: "p", dataset_id: "d" });
const role = (data) => proofOfData("aws_role", { id: "r", arn, ...data }, { account_id: "1", name: "r" }, ["policy"]);
const network = (version) =>
  proofOfData("google_network", { self_link: `https://cloud.test/${version}/n` }, { project: "p", name: "n" });

it.each([
  ["one ARN under two types", "same", database("aws_db", "db-1"), database("aws_member", "shop")],
  ["a setting with its parent's ARN", "different", nameless("aws_topic", { a: 1, b: 2 }), nameless("aws_policy")],
  ["an alias of a type", "same", nameless("aws_lb_rule", { priority: 5 }), nameless("aws_alb_rule", { priority: 5 })],
  ["two settings of one parent", "possible", nameless("aws_a", { policy: "a" }), nameless("aws_b", { policy: "b" })],
  ["a variant of a type", "possible", nameless("aws_table"), nameless("aws_default_table", { table_id: "shop" })],
  ["grants to a user and a group", "possible", grant({ user: "a", group: "" }), grant({ user: "", group: "a" })],
  ["grants to two views", "possible", grant({ view: [{ table: "a" }] }), grant({ view: [{ table: "b" }] })],
  ["a made-up ID and a local switch", "same", grant({ id: "1", force: null }), grant({ id: "2", force: true })],
  ["two layouts of a document", "same", role({ policy: '{"a":1,"b":2}' }), role({ policy: '{ "b": 2, "a": 1 }' })],
  ["a list of one in a document", "same", role({ policy: '{"a":"x"}' }), role({ policy: '{"a":["x"]}' })],
  ["a longer list in a document", "likely", role({ policy: '{"a":"x"}' }), role({ policy: '{"a":["x","y"]}' })],
  ["an argument that an import lacks", "same", role({ policy: "a" }), role({ policy: null })],
  ["different required arguments", "likely", role({ policy: "a" }), role({ policy: "b" })],
  ["one identity with two ARNs", "different", role({}), role({ arn: `${arn}2` })],
  ["links of two API versions", "likely", network("v1"), network("beta")],
])("%s: %s", (_, want, a, b) => {
  expect([compareObjects(a, b), compareObjects(b, a)]).toEqual([want, want]);
});

it("refuses to delete only true twins, in a sample of real providers' types", async () => {
  const neverDeleted = ["aws_securityhub_standards_control_association"];
  expect(await judge(sampledTypes)).toEqual({ pairs: 43, refused: [], missedTwins: neverDeleted });
});
