import { string, unknownValue } from "@landform/cty";
import { expect, it } from "vitest";
import { providerFacts } from "../../providers/provider-facts.js";
import { valueOfData } from "../../testing/value-of-data.js";
import { guessAccount } from "./account.js";

const facts = providerFacts({ hostname: "registry.terraform.io", namespace: "hashicorp", type: "aws" }).wideReads;
const role = (account, name) => ({ role_arn: `arn:aws:iam::${account}:role/${name}` });

it.each([
  [{}, {}, ""],
  [{ profile: null, assume_role: [] }, { AWS_PROFILE: "dev" }, "dev"],
  [{ profile: "prod" }, { AWS_PROFILE: "dev" }, "prod"],
  [{ profile: unknownValue(string) }, { AWS_PROFILE: "dev" }, "dev"],
  [{ profile: "hub", assume_role: [role("111111111111", "plan")] }, {}, "111111111111"],
  [{ assume_role: [role("111111111111", "hub"), role("222222222222", "plan")] }, {}, "222222222222"],
  [{ profile: "prod", allowed_account_ids: ["333333333333"] }, {}, "333333333333"],
])("the account of %j with %j is %j", (settings, env, want) => {
  expect(guessAccount(facts, valueOfData(settings), env).name).toBe(want);
});

it.each([
  [{ region: "eu-west-1" }, "eu-west-1"],
  [{ region: null }, "us-east-2"],
])("the region of %j is %s", (settings, want) => {
  expect(guessAccount(facts, valueOfData(settings), { AWS_REGION: "us-east-2" }).region).toBe(want);
});
