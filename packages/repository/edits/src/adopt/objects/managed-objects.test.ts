import { impliedValueFromJson } from "@landform/cty";
import { expect, it } from "vitest";
import { ManagedObjects } from "./managed-objects.js";

const data = { id: "shop", arn: "arn:aws:rds:north:1:db:shop", engine: "aurora", instance_class: "large", port: 5432 };
const managed = new ManagedObjects([{ type: "aws_rds_cluster_instance", data }]);

it.each([
  ["under another type and ID", true, "aws_db_instance", { id: "db-1" }],
  ["that has changed since the state was written", true, "aws_rds_cluster_instance", { instance_class: "small" }],
  ["of the same name in another account", false, "aws_rds_cluster_instance", { arn: "arn:aws:rds:north:2:db:shop" }],
])("takes an object %s for managed: %s", (_, want, type, changes) => {
  const value = impliedValueFromJson(JSON.stringify({ ...data, ...changes }));
  expect(managed.find({ type, value }) !== undefined).toBe(want);
});

const ports = { security_group_id: "sg-1", from_port: 443, to_port: 443 };
const oldRule = { ...ports, id: "sgrule-1", type: "ingress", protocol: "tcp", security_group_rule_id: "" };
const newRule = { ...ports, id: "sgr-1", ip_protocol: "tcp", cidr_ipv4: "10.1.0.0/16" };
const [oldType, newType] = ["aws_security_group_rule", "aws_vpc_security_group_ingress_rule"];
const sought = (type, attributes) => ({ type, value: impliedValueFromJson(JSON.stringify(attributes)) });

it("finds a rule by its ID under the other type, but no object that is merely named", () => {
  const recorded = { ...oldRule, security_group_rule_id: "sgr-1" };
  const states = new ManagedObjects([{ type: oldType, data: recorded }]);
  expect(states.find(sought(newType, newRule))?.type).toBe(oldType);
  expect(states.find(sought(newType, { ...newRule, id: "sgr-2" }))).toBeUndefined();
  expect(states.find(sought("aws_security_group", { id: "sg-1" }))).toBeUndefined();
  expect(new ManagedObjects([{ type: newType, data: newRule }]).find(sought(oldType, recorded))?.type).toBe(newType);
});

const allTraffic = { ip_protocol: "-1", from_port: null, to_port: null };

it.each([
  ["one of its ranges", true, {}, {}],
  ["a protocol given by number", true, { protocol: "6" }, {}],
  ["all traffic", true, { protocol: "-1", from_port: 0, to_port: 0 }, allTraffic],
  ["the group itself", true, { self: true }, { cidr_ipv4: null, referenced_security_group_id: "123456789012/sg-1" }],
  ["the group itself, without self", false, { self: false }, { cidr_ipv4: null, referenced_security_group_id: "sg-1" }],
  ["another range", false, {}, { cidr_ipv4: "10.1.2.0/24" }],
  ["another port", false, {}, { to_port: 444 }],
  ["another protocol", false, {}, { ip_protocol: "udp" }],
  ["another direction", false, { type: "egress" }, {}],
  ["another group", false, { security_group_id: "sg-2", source_security_group_id: "sg-1" }, {}],
])("takes a rule with several ranges to cover %s: %s", (_, want, old, next) => {
  const stored = { ...oldRule, cidr_blocks: ["10.0.0.0/16", "10.1.0.0/16"], ...old };
  const states = new ManagedObjects([{ type: oldType, data: stored }]);
  expect(states.covering(sought(newType, { ...newRule, ...next })) !== undefined).toBe(want);
});
