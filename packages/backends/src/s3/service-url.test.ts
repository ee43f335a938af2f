import { boolValue, nullValue, objectOf, objectValue, string, stringValue } from "@landform/cty";
import { silentLog } from "@landform/diagnostics";
import { dialects } from "@landform/dialect";
import { expect, it } from "vitest";
import { s3Settings } from "./s3-settings.js";
import { serviceUrl } from "./service-url.js";

it.each([
  { service: "s3", region: "eu-west-1", fips: false, want: "s3.eu-west-1.amazonaws.com" },
  { service: "sts", region: "cn-north-1", fips: false, want: "sts.cn-north-1.amazonaws.com.cn" },
  { service: "dynamodb", region: "us-east-1", fips: true, want: "dynamodb-fips.us-east-1.amazonaws.com" },
  { service: "sts", region: "us-gov-west-1", fips: true, want: "sts.us-gov-west-1.amazonaws.com" },
] as const)("uses $want without endpoints", ({ service, region, fips, want }) => {
  const endpoints = nullValue(objectOf({ s3: string }));
  const config = objectValue({ region: stringValue(region), use_fips_endpoint: boolValue(fips), endpoints });
  const settings = s3Settings(config, { dialect: dialects.tofu, env: {}, log: silentLog });
  expect(serviceUrl(service, settings)).toBe(`https://${want}`);
});
