import { dynamicUnknown, intValue, listOf, objectOf, string, unknownValue } from "@landform/cty";
import { expect, test } from "vitest";
import { valueOfData } from "../../testing/value-of-data.js";
import { placeFacts } from "./place-settings.js";

const unknown = unknownValue(string);
const block = objectOf(new Map([["host", string]]));
const role = (account, name = "admin") => ({ assume_role: [{ role_arn: `arn:aws:iam::${account}:role/${name}` }] });
const helm = (settings) => ({ kubernetes: [settings] });

function differ(one, other) {
  const facts = new Map(placeFacts(valueOfData(other)));
  return placeFacts(valueOfData(one)).some(([name, text]) => (facts.get(name) ?? text) !== text);
}

const names = `region account account_id project project_name subscription_id tenant_id organization allowed_account_ids
  role_arn owner host hostname address server endpoint endpoints url base_url api_url server_url port config_context
  config_context_cluster`.split(/\s+/);

test.for(names)("%s shows another place if it differs, or if only one sets it", (name) => {
  const others = [{ [name]: "b" }, {}, { [name]: null }, { [name]: "" }, { [name]: "a" }, { [name]: unknown }];
  expect(others.map((other) => differ({ [name]: "a" }, other))).toEqual([true, true, true, true, false, false]);
  expect(differ({ [name]: unknown }, {})).toBe(false);
});

test.for([...names, "config_path"])("a setting whose name only contains %s proves nothing", (name) => {
  expect(differ({ [`x_${name}`]: "a", [`${name}_x`]: "a" }, { [`x_${name}`]: "b", [`${name}_x`]: "b" })).toBe(false);
});

test.for([
  ["two files", { config_path: "a" }, { config_path: "b" }],
  ["two lists of files", { config_paths: ["a", "b"] }, { config_paths: ["c", "d"] }],
  ["a file and a list", { config_path: "a" }, { config_paths: ["b"] }],
  ["a file and one in the parent folder", { config_path: "../a" }, { config_path: ".a" }],
  ["contexts in another case", { config_context: "a" }, { config_context: "A" }],
  ["Helm's contexts", helm({ config_context: "a" }), helm({ config_context: "b" })],
  ["Helm's files in an object", { kubernetes: { config_path: "a" } }, { kubernetes: { config_path: "b" } }],
  ["Helm's context and no block", helm({ config_context: "a" }), { kubernetes: [] }],
  ["a port and the default", { host: "a", port: intValue(5433) }, { host: "a" }],
  ["a role and none", role(1), {}],
  ["roles of two accounts", role(1), role(2)],
  ["several accounts and none", { allowed_account_ids: ["1", "2"] }, {}],
  ["a known endpoint and none", { endpoints: [{ s3: "a", iam: unknown }] }, {}],
  ["two paths of a host", { url: "https://a/bc" }, { url: "https://ab/c" }],
  ["a host and none, beside unknown texts", { host: "a" }, { token: unknown, args: unknownValue(listOf(string)) }],
  ["a host and none, beside an unknown registry", { host: "a" }, { registry: unknownValue(listOf(block)) }],
  ["a host whose block only ends like a sign-in, and none", { tests: { host: "a" } }, {}],
  ["a host whose block only starts like a sign-in, and none", { registry_api: { host: "a" } }, {}],
])("%s are in different places", ([, one, other]) => {
  expect([differ(one, other), differ(other, one)]).toEqual([true, true]);
});

test.for([
  ["two users", { host: "a", user: "x", profile: "x" }, { host: "a", user: "y" }],
  ["two spellings of a host", { url: "http://LocalHost/" }, { url: "http://127.0.0.1" }],
  ["two roles of an account", role(1, "x"), role(1, "y")],
  ["two ways to name an account", role(1), { allowed_account_ids: ["1"] }],
  ["several accounts and one", { allowed_account_ids: ["1", "2"] }, { allowed_account_ids: ["3"] }],
  ["partly unknown accounts", { allowed_account_ids: ["1", unknown] }, { allowed_account_ids: ["2"] }],
  ["a further endpoint", { endpoints: [{ s3: "a" }] }, { endpoints: [{ s3: "a", iam: "b" }] }],
  ["an endpoint for signing in and none", { endpoints: [{ sts: "a" }] }, {}],
  ["a registry and none", { registry: [{ url: "a" }], registries: [{ url: "a" }] }, {}],
  ["a file and none", { config_path: "a" }, {}],
  ["two ways to name a file", { config_path: "./a" }, { config_paths: ["a"] }],
  ["a file and an unknown one", { config_paths: ["a"] }, { config_paths: ["b", unknown] }],
  ["a host and unknown blocks", helm({ host: "a" }), { user: "x", kubernetes: unknownValue(listOf(block)) }],
  ["a host and an unknown object", { kubernetes: { host: "a" } }, { kubernetes: unknownValue(block) }],
  ["a host and unknown settings", { host: "a" }, dynamicUnknown],
])("%s may be in one place", ([, one, other]) => {
  expect([differ(one, other), differ(other, one)]).toEqual([false, false]);
});
