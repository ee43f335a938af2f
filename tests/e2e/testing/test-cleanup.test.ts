// @module-tag long
import { describe, expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const files = {
  "main.tf": `resource "terraform_data" "stuck" {
  provisioner "local-exec" {
    when    = destroy
    command = "exit 1"
  }
}`,
  "a.tftest.hcl": 'run "a" {}',
};

const encryption = `terraform {
  encryption {
    key_provider "pbkdf2" "k" {
      passphrase = "correct-horse-battery-staple"
      iterations = 200000
    }
    method "aes_gcm" "m" { keys = key_provider.pbkdf2.k }
    state { method = method.aes_gcm.m }
  }
}`;

describe("a test cleanup that fails", () => {
  it("fails the file in the dialect terraform", async () => {
    const { code, stdout } = await sandbox(files).run(["test", "-no-color"], { dialect: "terraform" });
    expect(stdout).toContain("a.tftest.hcl... fail\n\nFailure! 1 passed, 0 failed.");
    expect(code).toBe(1);
  });

  it.each([false, true])("saves the remaining objects in the dialect tofu (encrypted: %s)", async (isEncrypted) => {
    const box = sandbox({ ...files, "encryption.tf": isEncrypted ? encryption : "" });
    expect((await box.run(["test"], { dialect: "tofu" })).code).toBe(0);
    expect(box.read("errored_test.tfstate").includes("stuck")).toBe(!isEncrypted);
    const listed = await box.run(["state", "list", "-state=errored_test.tfstate"], { dialect: "tofu" });
    expect(listed.stdout).toBe("terraform_data.stuck\n");
  });
});
