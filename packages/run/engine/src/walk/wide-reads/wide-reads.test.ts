import { formatAbsProviderInstance } from "@landform/addrs";
import { number, numberValue, unknownValue } from "@landform/cty";
import { describe, expect, it } from "vitest";
import { pass, sleep, useFakeClock } from "../../../../../../tests/support/fake-clock.js";
import { loadFiles } from "../../testing/engine-fixture.js";
import { valueOfData } from "../../testing/value-of-data.js";
import { WideReads } from "./wide-reads.js";

useFakeClock();

const configOf = (type) => ({
  module: [],
  provider: { hostname: "registry.opentofu.org", namespace: "hashicorp", type },
});
const aws = configOf("aws");
const known = new Set(["registry.opentofu.org/hashicorp/aws", "registry.opentofu.org/hashicorp/other"]);

const newReads = (providers = known) => new WideReads({ wideReads: { providers } });
const gateOf = (reads, type, address = aws) => reads.gateFor(address, { mode: "managed", type });

function configure(reads, settings, address = aws) {
  const entries = Object.entries(settings).map(([key, own]) => [key || undefined, own]);
  const given = entries.filter(([, own]) => own !== undefined);
  reads.recordConfigured(
    { address, instances: "" in settings ? undefined : new Map(entries) },
    new Map(given.map(([key, own]) => [formatAbsProviderInstance({ config: address, key }), valueOfData(own)])),
  );
}

/** How many of 21 reads in three services start at once. */
async function width(reads, types = ["aws_iam_role", "aws_s3_bucket", "aws_subnet"]) {
  let started = 0;
  async function send() {
    started++;
    await sleep(1);
    return { diagnostics: [] };
  }
  for (const type of types)
    for (let count = 0; count < 7; count++) void gateOf(reads, type).pass({ kind: "read", send });
  await pass(0);
  const atOnce = started;
  await pass(60);
  return atOnce;
}

describe("the gate", () => {
  it.each([
    ["aws_iam_role", "aws.iam"],
    ["aws_cloudwatch_metric_alarm", "aws.cloudwatch"],
    ["aws_cloudwatch_log_group", "aws.logs"],
    ["aws_lb", "aws.elb"],
    ["aws_subnet", "aws.ec2"],
  ])("counts %s for %s", (type, service) => {
    const gate = gateOf(newReads(), type);
    expect([gate.service, gate.places()]).toEqual([service, 10]);
  });

  it.each([
    ["a provider without facts", newReads(), configOf("other")],
    ["a release that is not known to retry", newReads(new Set()), aws],
    ["a plan that reads nothing widely", new WideReads({}), aws],
  ])("is missing for %s", (_, reads, address) => {
    expect(gateOf(reads, "aws_subnet", address)).toBeUndefined();
  });

  it.each(["aws_ecs_task_execution", "aws_lambda_invocation"])("lets no read of %s into a crowd", async (type) => {
    expect(await width(newReads(), ["aws_iam_role", "aws_s3_bucket", type])).toBe(14);
  });
});

describe("a provider's settings", () => {
  const retries = (count) => ({ max_retries: numberValue(count) });

  it.each([
    ["none", { "": {} }, false],
    ["null", { "": { max_retries: null } }, false],
    ["the usual retries", { "": retries(25) }, false],
    ["fewer", { "": retries(24) }, true],
    ["unknown retries", { "": { max_retries: unknownValue(number) } }, true],
    ["retries that are no number", { "": { max_retries: "25" } }, true],
    ["a token bucket", { "": { ...retries(25), token_bucket_rate_limiter_capacity: numberValue(500) } }, true],
    ["settings that are not known", { "": undefined }, true],
    ["instances with the usual retries", { a: {}, b: retries(0) }, false],
    ["one instance with fewer", { a: {}, b: retries(3) }, true],
  ])("%s: brake $2", (_, settings, want) => {
    const reads = newReads();
    configure(reads, settings);
    expect(reads.isBraked).toBe(want);
  });

  it("do not matter for another provider", () => {
    const reads = newReads();
    configure(reads, { "": retries(1) }, configOf("other"));
    expect(reads.isBraked).toBe(false);
  });

  it.each([
    { body: "max_retries = var.unknown", want: [10, 21] },
    { body: 'region = "eu-west-1"', want: [21, 21] },
    { body: "max_retries = 1", address: configOf("other"), want: [21, 21] },
  ])("with $body, allow $want reads before and after they are known", async ({ body, address = aws, want }) => {
    const { module } = await loadFiles({ "main.tf": `provider "aws" {\n${body}\n}` });
    const [config] = module.providerConfigs.values();
    const reads = newReads();
    reads.expect([
      { kind: "local", config },
      { kind: "provider", address: aws },
      { kind: "provider", address, config },
    ]);
    const before = await width(reads);
    configure(reads, { "": {} }, address);
    expect([before, await width(reads)]).toEqual(want);
  });
});
