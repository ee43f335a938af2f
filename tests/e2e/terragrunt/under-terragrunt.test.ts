import { spawnSync } from "node:child_process";
import { symlinkSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { cleanEnvironment, landform, sandbox } from "../../support/sandbox.js";
import { tree } from "./tree.js";

const program = process.env.LANDFORM_TERRAGRUNT_1_0;

it.skipIf(!program)("Terragrunt runs landform through TG_TF_PATH (needs LANDFORM_TERRAGRUNT_1_0)", () => {
  const box = sandbox(tree);
  const link = path.join(box.directory, "terraform");
  symlinkSync(landform, link);
  const terragrunt = (unit, line) => {
    const options = { cwd: path.join(box.directory, unit), env: cleanEnvironment({ TG_TF_PATH: link }) };
    const { status, stdout, stderr } = spawnSync(program, line.split(" "), { ...options, encoding: "utf8" });
    expect(status, stderr).toBe(0);
    return stdout;
  };
  terragrunt("live", "run --all --non-interactive -- apply");
  expect(terragrunt("live/app", "output -raw name")).toBe("app-of-one");
});
