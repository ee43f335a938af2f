import { formatPath, objectValue, string, stringValue } from "@landform/cty";
import { expect, test } from "vitest";
import { possibleNames, scopeOf } from "./name-and-scope.js";

/** Each possible name, and its scope. */
function describeNames(attributes) {
  const entries = Object.entries(attributes);
  const object = objectValue(new Map(entries.map(([name, text]) => [name, stringValue(text)])));
  const schema = {
    attributes: new Map(entries.map(([name]) => [name, { type: string, optional: name !== "arn" }])),
    blockTypes: new Map(),
  };
  const nameOf = ({ path }) => formatPath(path).slice(1);
  return possibleNames(object, schema).map((name) =>
    [name, ...scopeOf(object, [name.path], schema)].map(nameOf).join(" in "),
  );
}

test.for([
  [{ id: "shop.sales", name: "sales", database: "shop", owner: "sales" }, ["name in database"]],
  [{ id: "shop.sales", name: "sales", database: "shop", owner: "shop" }, ["name in database"]],
  [{ id: "app.app", name: "app", database: "app", owner: "app" }, ["name in database"]],
  [{ id: "shop-eu", name: "shop-eu", owner: "shop" }, ["name"]],
  [{ id: "deploy:read", name: "read", role: "deploy", policy: "{}" }, ["name in role"]],
  [{ id: "sg-1", name: "web", description: "Old", vpc_id: "vpc-1" }, ["name in vpc_id"]],
  [{ id: "lt-1", name: "web", image_id: "ami-1" }, ["name"]],
  [{ id: "arn:aws:elb:eu:1:targetgroup/web/9f", name: "web", vpc_id: "vpc-1" }, ["name"]],
  [{ id: "/app/db", arn: "arn:aws:ssm:eu:1:parameter/app/db", name: "/app/db", value: "eu", note: "app" }, ["name"]],
  [{ id: "web", name: "web", region: "eu" }, ["name in region"]],
  [
    { id: "Z1_www.test_A_blue", name: "www.test", zone_id: "Z1", type: "A", set_identifier: "blue" },
    ["name in set_identifier in zone_id"],
  ],
  [{ id: "logs", bucket: "logs", acl: "private" }, ["bucket"]],
  [{ id: "shop", identifier: "shop", username: "shop" }, ["identifier", "username"]],
  [{ id: "shop.sales", path: "shop.sales", label: "sales" }, ["path"]],
  [{ id: "shop", database: "shop" }, ["database"]],
  [{ id: "deploy:read", arn: "arn:aws:iam::1:policy/read", name: "read", role: "deploy" }, ["name in role"]],
  [{ id: "7:shop", name: "website", tenant: "shop" }, ["name in tenant"]],
  [{ id: "f-1", name: "web", parent_note: "old" }, ["name"]],
  [{ id: "i-1", ami: "ami-1" }, []],
])("the names and scopes of %j", ([attributes, want]) => {
  expect(describeNames(attributes)).toEqual(want);
});
