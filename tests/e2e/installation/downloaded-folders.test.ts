import { expect, it } from "vitest";
import { gitRepository } from "../../support/module-releases.js";
import { sandbox } from "../../support/sandbox.js";

const call = (name, source) => `module "${name}" {\n  source = "${source}"\n}\n`;
const network = (text) => ({ "network/main.tf": `resource "terraform_data" "${text}" {}\n` });

it("installs modules from the folders that other calls download, in one init", async () => {
  const library = gitRepository();
  library.release("v1", network("first"));
  library.release("v2", { ...network("second"), "network/more.tf": call("more", "../more"), "more/main.tf": "" });
  const calls = (tag) =>
    call("library", `${library.source}?ref=${tag}`) +
    call("direct", "./.terraform/modules/library/network") +
    call("vendor", "./vendor") +
    call("wrapper", "./wrapper");
  const box = sandbox({
    "main.tf": calls("v1"),
    "vendor/main.tf": call("inner", `${library.source}?ref=v1`),
    "wrapper/main.tf": call("nested", "../.terraform/modules/vendor.inner/network"),
  });
  expect(await box.run(["init"])).toMatchObject({ code: 0, stderr: "" });
  box.write({ "main.tf": calls("v2") });
  expect(await box.run(["init"])).toMatchObject({ code: 0, stderr: "" });
  const { stdout } = await box.run(["plan", "-no-color"]);
  expect(stdout.match(/module\S+(?= will be created)/g)).toEqual([
    "module.direct.terraform_data.second",
    "module.wrapper.module.nested.terraform_data.first",
  ]);
});
