import { describe, expect, it } from "vitest";
import { TimedCloud, takes, timed } from "../../testing/timed-cloud.js";

/** A database that needs a network, behind 40 quick objects. */
async function applyDatabase({ source = "hashicorp/aws", type = "aws_db_instance", rules = "", settings = {} }) {
  const main = [
    `terraform {\n required_providers {\n aws = { source = "${source}" }\n}\n}\n`,
    timed("test_quick.bulk", 7, "count = 40"),
    timed("test_quick.network", 1),
    timed(`${type}.main`, 100, "depends_on = [test_quick.network]"),
  ].join("");
  const cloud = new TimedCloud(type);
  expect(await cloud.apply({ "main.tf": main, "landform.hcl": rules }, settings)).toBe("");
  return { cloud, main };
}

describe("the built-in takes", () => {
  it.each([
    { name: "a database", type: "aws_db_instance" },
    { name: "a cluster", type: "aws_eks_cluster" },
    { name: "a distribution", type: "aws_cloudfront_distribution" },
    { name: "an object whose rule has no takes", rules: 'lifecycle "aws_db_instance.main" { prevent_destroy = true }' },
    { name: "an object beside a shorter rule", rules: takes("test_quick.bulk", "1m") },
  ])("starts $name as soon as it can", async (options) => {
    const { cloud } = await applyDatabase(options);
    expect([cloud.startOf("create main"), cloud.peak(), cloud.timings.rules]).toEqual([1, 10, []]);
  });

  it.each([
    { name: "with exact", settings: { exact: true } },
    { name: "with one place", settings: { parallelism: 1 } },
    { name: "under a rule of zero", rules: takes("aws_db_instance.*", "0s") },
    { name: "under a rule of zero for all objects", rules: takes("*", "0s") },
    { name: "for another namespace", source: "acme/aws" },
    { name: "for another registry", source: "example.com/hashicorp/aws" },
  ])("leaves the order as it is $name", async (options) => {
    const { cloud: plain } = await applyDatabase({ type: "aws_sqs_queue", settings: options.settings });
    const { cloud } = await applyDatabase(options);
    expect(cloud.calls).toEqual(plain.calls);
    expect(cloud.startOf("create main")).toBeGreaterThan(20);
  });

  it("gives way to a shorter duration in a rule", async () => {
    const { cloud } = await applyDatabase({
      rules: takes("aws_db_instance.main", "5s") + takes("test_quick.bulk", "1m"),
    });
    expect(cloud.startOf("create main")).toBeGreaterThan(20);
  });

  it("is suggested as a rule under exact", async () => {
    const { cloud } = await applyDatabase({ settings: { exact: true } });
    expect(cloud.timings.rules).toEqual([{ pattern: "aws_db_instance.main", takes: "100s" }]);
  });

  it("starts a slow deletion first", async () => {
    const { cloud, main } = await applyDatabase({});
    await cloud.apply({ "main.tf": main }, {}, { mode: "destroy" });
    expect(cloud.startOf("destroy main")).toBe(0);
  });
});
