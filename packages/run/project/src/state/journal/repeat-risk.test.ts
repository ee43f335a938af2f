import { expect, it } from "vitest";
import { recordsOf, stateOf } from "../../../../../../tests/support/journal-notation.js";
import { loadText } from "../../../../../language/config/src/testing/load-text.js";
import { describeCreates, interrupted } from "./interrupted-run.js";
import { repeatRiskAt } from "./repeat-risk.js";

const provisioner = (when) => `provisioner "local-exec" {\nwhen = ${when}\ncommand = "true"\n}`;
const requiring = (name, source) => `terraform {\nrequired_providers {\n${name} = { source = "${source}" }\n}\n}\n`;
const rootOf = async (source) => (await loadText({ "main.tf": source })).value.root;

it.each([
  ...["terraform_data", "local_file", "null_resource", "random_id", "time_sleep", "tls_private_key"].map((type) => [
    `${type}.a`,
    `resource "${type}" "a" {}`,
    "none",
  ]),
  ["aws_instance.a", 'resource "aws_instance" "a" {}', "duplicate"],
  ["aws_instance.a", `resource "aws_instance" "a" {\n${provisioner("create")}\n}`, "duplicate"],
  ["timescale_service.a", 'resource "timescale_service" "a" {}', "duplicate"],
  ["time_sleep.a", `${requiring("time", "acme/time")}resource "time_sleep" "a" {}`, "duplicate"],
  ["time_sleep.a", `${requiring("time", "registry.opentofu.org/opentofu/time")}resource "time_sleep" "a" {}`, "none"],
  ["time_sleep.a", `${requiring("clock", "hashicorp/time")}resource "time_sleep" "a" { provider = clock }`, "none"],
  ["time_sleep.a[1]", `resource "time_sleep" "a" {\ncount = 2\n${provisioner("create")}\n}`, "sideEffect"],
  ["time_sleep.a", `resource "time_sleep" "a" {\n${provisioner("destroy")}\n}`, "none"],
  [
    "time_sleep.old",
    `resource "time_sleep" "a" {\n${provisioner("create")}\n}\nmoved {\nfrom = time_sleep.old\nto = time_sleep.a\n}`,
    "sideEffect",
  ],
  ["module.gone.time_sleep.a", "", "none"],
  ["aws_instance.gone", "", "duplicate"],
  ["time_sleep.[", "", "duplicate"],
])("the risk of repeating %s in %j is %s", async (address, source, want) => {
  expect(repeatRiskAt(address, await rootOf(source))).toBe(want);
});

it("counts an action as a side effect", async () => {
  const root = await rootOf('resource "terraform_data" "a" {}');
  const block = root.module.managedResources.get("terraform_data.a");
  root.module.managedResources.set("terraform_data.a", { ...block, lifecycle: { actionTriggers: [{}] } });
  expect(repeatRiskAt("terraform_data.a", root)).toBe("sideEffect");
});

it("advises an import only for an object that can exist twice", async () => {
  const root = await rootOf(`resource "terraform_data" "a" {\n${provisioner("create")}\n}`);
  const creates = ["time_sleep.a", "terraform_data.a"].map((address) => ({ address, action: "create" }));
  expect(describeCreates(creates, root)).toEqual([
    "These objects may have been created, and their provisioners or actions may have run:\n  - terraform_data.a (create)",
    "Check what those have done before you apply. Otherwise they could run twice.",
    "These objects may have been created, but cannot exist twice, so an apply can create them again:\n  - time_sleep.a (create)",
  ]);
  expect(interrupted(false, recordsOf("create a"), stateOf(""), root).detail).toContain("import those that are there");
});
