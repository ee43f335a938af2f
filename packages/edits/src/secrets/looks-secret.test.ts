import { expect, it } from "vitest";
import { looksSecret } from "./looks-secret.js";

it.each([
  ["a", "DB_PASSWORD", true],
  ["a", "dbPassword", true],
  ["a", "signing.secret", true],
  ["", "password", false],
  ["true", "automountServiceAccountToken", false],
  ["arn:aws:secretsmanager:eu-west-1:1:secret:db", "DB_SECRET", false],
  ["a", "creation_token", false],
  ["a", "secret_name", false],
  ["registry.invalid/shop:1.5", "image", false],
  ["pg://me:a@db", "url", true],
  ["export API_TOKEN=a", "", true],
  ["export API_TOKEN=$OTHER", "", false],
  ["Server=db;Password=a;", "", true],
  ["args: --api-key=a", "", true],
  ["db:\n  password: a\n", "", true],
  [btoa("#!/bin/sh\nPASSWORD=a\n"), "user_data", true],
  ['[{"name":"API_TOKEN","value":"a"}]', "", true],
  ['{"Action":"secretsmanager:GetSecretValue","Resource":"arn:aws:secretsmanager:*:*:secret:db"}', "policy", false],
])("%j under the name %j: %s", (text, name, want) => {
  expect(looksSecret(text, name)).toBe(want);
});
