import { objectValue, stringValue } from "@landform/cty";
import { dialects } from "@landform/dialect";
import { expect, it } from "vitest";
import { objectUrl } from "./oss-bucket.js";
import { readOssSettings } from "./oss-settings.js";

const keys = { ALICLOUD_ACCESS_KEY: "id", ALICLOUD_SECRET_KEY: "secret" };

function read(given, env = keys, dialect = dialects.terraform) {
  const members = Object.entries({ bucket: "states", region: "cn-hangzhou", ...given });
  const values = members.map(([name, value]) => [name, stringValue(value)]);
  return readOssSettings(objectValue(new Map(values)), { env, dialect });
}

it.each([
  { given: {}, url: "https://states.oss-cn-hangzhou.aliyuncs.com/a%20b", region: "cn-hangzhou" },
  {
    given: { endpoint: "oss-eu-central-1-internal.aliyuncs.com" },
    url: "https://states.oss-eu-central-1-internal.aliyuncs.com/a%20b",
    region: "eu-central-1",
  },
  {
    given: { endpoint: "https://oss-accelerate.aliyuncs.com/", region: "" },
    url: "https://states.oss-accelerate.aliyuncs.com/a%20b",
    region: "",
  },
  { given: { endpoint: "http://[::1]:9" }, url: "http://[::1]:9/states/a%20b", region: "cn-hangzhou" },
])("finds objects at $url", async ({ given, url, region }) => {
  const { bucket } = await read(given);
  expect([objectUrl(bucket, "a b").href, bucket.region]).toEqual([url, region]);
});

it.each([
  { given: {}, instance: "Acme" },
  { given: { tablestore_instance_name: "team" }, instance: "team" },
])("uses the instance $instance", async ({ given, instance }) => {
  const table = { tablestore_table: "locks", tablestore_endpoint: "https://Acme.cn-hangzhou.ots.aliyuncs.com" };
  expect((await read({ ...table, ...given })).table.instance).toBe(instance);
});

it("reads ALIBABA_CLOUD_ROLE_ARN only in Terraform's dialect", async () => {
  const env = { ...keys, ALIBABA_CLOUD_ROLE_ARN: "arn" };
  expect((await read({}, env)).role).toMatchObject({ arn: "arn", endpoint: new URL("https://sts.aliyuncs.com") });
  expect((await read({}, env, dialects.tofu)).role).toBeUndefined();
});

it("prefers keys to a missing profile and to an ECS role", async () => {
  const given = { profile: "dev", shared_credentials_file: "absent.json", ecs_role_name: "role" };
  expect((await read(given)).accessKey).toEqual({ id: "id", secret: "secret", token: "" });
});

it.each([
  { given: {}, env: {}, want: "no credentials" },
  { given: { access_key: "id" }, env: {}, want: 'needs "secret_key"' },
  { given: { ecs_role_name: "role" }, env: {}, want: 'cannot sign in with "ecs_role_name"' },
  { given: { profile: "dev", shared_credentials_file: "absent.json" }, env: {}, want: '"shared_credentials_file"' },
  { given: { bucket: "host.example/" }, want: '"bucket" must' },
  { given: { region: "host.example/" }, want: '"region" must' },
  { given: { region: "" }, want: 'Set "region" or "endpoint"' },
  { given: { endpoint: "ftp://host" }, want: '"endpoint" must' },
  { given: { acl: "open" }, want: '"acl" must' },
  { given: { prefix: "./a" }, want: '"prefix" must' },
  { given: { key: "a/" }, want: '"key" must' },
  { given: { key: "../../a" }, want: "an object in the bucket" },
  { given: { tablestore_table: "locks" }, want: 'needs "tablestore_endpoint"' },
  { given: { assume_role_role_arn: "arn", assume_role_session_expiration: "60" }, want: "at least 900" },
])("reports $want", async ({ given, env, want }) => {
  expect(await read(given, env)).toContain(want);
});
