import { valueAt } from "@landform/policy";
import { open } from "landform";
import { expect, it } from "vitest";
import { useOwnFolders } from "../../../../../tests/own-folder.js";

useOwnFolders();

const main = `resource "terraform_data" "setting" { input = "public" }
resource "terraform_data" "bucket" { input = { acl = terraform_data.setting.output } }`;

const denying = (acl) => ({
  name: `not-${acl}`,
  check({ changes, deny }) {
    for (const change of changes) if (valueAt(change.after, "input", "acl") === acl) deny(change, "No.");
  },
});

it("a saved plan needs every policy that has read an unknown value, and each can still stop the change", async () => {
  const project = await open({ files: { "main.tf": main }, env: { TF_CLI_CONFIG_FILE: undefined } });
  const policies = [denying("shared"), denying("public")];
  const saved = await (await project.plan({ policies })).bytes();
  await expect(project.apply(saved, { policies: [policies[0]] })).rejects.toThrow("Saved plan needs its policies");
  expect(await project.state.list()).toEqual([]);
  await expect(project.apply(saved, { policies })).rejects.toThrow('Denied by policy "not-public"');
  expect(await project.state.list()).toEqual(["terraform_data.setting"]);
  await project.close();
});
