import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";

const data = (name, input = "") => `resource "terraform_data" "${name}" {\n  ${input}\n}\n`;
const block = "moved {\n  from = terraform_data.a\n  to   = terraform_data.b\n}\n";

it("is suggested by a plan, names updates without their values, and appends in the file's encoding", async () => {
  const here = sandbox({ "main.tf": data("a", "input = 1") + data("s", 'input = sensitive("hush-old")') });
  await here.run(["apply", "-auto-approve"]);
  here.write({ "main.tf": data("b", "input = 1") + data("t", 'input = sensitive("hush-new")') });
  here.write({ "moved.tf": Buffer.from("\ufeff# Ours\r\n# too", "utf16le") });
  expect((await here.run(["plan"])).stdout).toContain('run "landform moves"');
  expect((await here.run(["plan", "-summary"])).stdout).toContain("landform moves");

  const { code, stdout } = await here.run(["moves", "-write"]);
  expect(code).toBe(0);
  expect(stdout).toContain(block);
  expect(stdout).toContain("#   terraform_data.s -> terraform_data.t: input\n");
  expect(stdout).not.toContain("hush");
  const written = readFileSync(path.join(here.directory, "moved.tf"), "utf16le");
  expect(written).toContain(`# too\n\n${block}`.replaceAll("\n", "\r\n"));
  const { stdout: plan } = await here.run(["plan", "-no-color"]);
  expect(plan).toContain("0 to add, 1 to change, 0 to destroy");
  expect(plan).not.toContain("landform moves");
});

it("is not suggested for an object that would be replaced after its move", async () => {
  const source = (name, version) =>
    data("trigger", `input = ${version}`) + data(name, "lifecycle { replace_triggered_by = [terraform_data.trigger] }");
  const here = sandbox({ "main.tf": source("a", 1) });
  const isSuggested = async (version) => {
    here.write({ "main.tf": source("b", version) });
    const { stdout } = await here.run(["plan", "-no-color"]);
    expect(stdout).toContain("1 to destroy");
    return stdout.includes("landform moves");
  };
  await here.run(["apply", "-auto-approve"]);
  expect(await isSuggested(1)).toBe(true);
  expect(await isSuggested(2)).toBe(false);
  await here.run(["taint", "terraform_data.a"]);
  expect(await isSuggested(1)).toBe(false);
});
