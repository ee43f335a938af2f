import { writeFileSync } from "node:fs";
import { open } from "landform";
import { expect, it } from "vitest";
import { useOwnFolders } from "../../../../../tests/own-folder.js";
import { openOperations } from "./continuation.js";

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
