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
