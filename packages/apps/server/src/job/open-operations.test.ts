import { writeFileSync } from "node:fs";
import { open } from "landform";
import { expect, it } from "vitest";
import { useOwnFolders } from "../../../../../tests/own-folder.js";
import { openOperations, shownReason, unknownOutcomes } from "./continuation.js";

useOwnFolders();

it("holds a run only for the interrupted creates that are not safe to repeat", async () => {
  const records = [{ kind: "unknownCreate", action: "create" }];
  const objects = { "terraform_data.plain": records, "terraform_data.provisioned": records, "aws_vpc.main": records };
  const state = { version: 4, serial: 1, lineage: "l", resources: [], landform_records: { version: 1, objects } };
  writeFileSync("terraform.tfstate", JSON.stringify(state));
  writeFileSync(
    "main.tf",
    `resource "terraform_data" "plain" {}
    resource "terraform_data" "provisioned" {
      provisioner "local-exec" { command = "exit 0" }
    }`,
  );
  const plan = await (await open({ directory: "." })).plan();
  expect(openOperations(plan.warnings, plan).toSorted((a, b) => a.address.localeCompare(b.address))).toEqual([
    { address: "aws_vpc.main", action: "create", isLocal: false },
    { address: "terraform_data.provisioned", action: "create", isLocal: true },
  ]);
});

it("hides an instance key that is another state's secret in the reason for a hold", async () => {
  const empty = { version: 4, serial: 1, lineage: "l", resources: [] };
  const outputs = { token: { value: "s3cr3t-t0ken-1", type: "string", sensitive: true } };
  writeFileSync("other.tfstate", JSON.stringify({ ...empty, outputs }));
  const objects = { 'terraform_data.a["s3cr3t-t0ken-1"]': [{ kind: "unknownCreate", action: "create" }] };
  writeFileSync("terraform.tfstate", JSON.stringify({ ...empty, landform_records: { version: 1, objects } }));
  writeFileSync(
    "main.tf",
    `data "terraform_remote_state" "other" {
      backend = "local"
      config  = { path = "other.tfstate" }
    }
    resource "terraform_data" "a" {
      for_each = toset([data.terraform_remote_state.other.outputs.token])
      provisioner "local-exec" { command = "exit 0" }
    }`,
  );
  const plan = await (await open({ directory: "." })).plan();
  const reason = shownReason(unknownOutcomes(openOperations(plan.warnings, plan), plan.json()), plan);
  expect(reason).toContain('terraform_data.a["(sensitive value 1)"] (create)');
  expect(reason).not.toContain("s3cr3t");
});

it("advises an import only for the objects that can exist twice", () => {
  const operations = [
    { address: "random_id.a", action: "create", isLocal: true },
    { address: "aws_vpc.a", action: "create", isLocal: false },
  ];
  expect(unknownOutcomes(operations, {})).toMatch(/aws_vpc\.a.*import it.*random_id\.a.*cannot exist twice/s);
});
