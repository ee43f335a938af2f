import { expect, it } from "vitest";
import { sandbox } from "../../support/sandbox.js";
import { typeErrors } from "../../support/typescript-manual.js";

const imports = 'import { component, known, resource, variable } from "landform/config";\n';

it("names a component's caller in traces and errors, and follows known", async () => {
  const database = (argument) =>
    `${imports}export const database = (key, zone) => component(key, () => resource("terraform_data", "db", { ${argument}: zone }));`;
  const main = (zone) => `${imports}import { database } from "./database.js";
    database("orders", "${zone}");
    database("users", known(variable("zone")));`;
  const box = sandbox({
    "database.ts": database("input"),
    "main.tf.ts": main("east"),
    "terraform.tfvars": 'zone = "north"',
  });
  expect(await box.run(["apply", "-auto-approve"])).toMatchObject({ code: 0 });
  box.write({ "main.tf.ts": main("west"), "terraform.tfvars": 'zone = "south"' });
  await box.run(["plan", "-out=saved"]);
  const { stdout } = await box.run(["why", "-no-color", "*_db"]);
  expect((await box.run(["show", "-summary", "-no-color", "saved"])).stdout).toContain("main.tf.ts:3");
  expect(stdout).toMatch(/orders_db.*main\.tf\.ts:3.*users_db.*main\.tf\.ts:4.*terraform\.tfvars/s);
  box.write({ "database.ts": database("inptu") });
  expect((await box.run(["validate", "-no-color"])).stderr).toContain("called from main.tf.ts line 3");
});

it("writes types for several roots, which a component's declarations do not import", async () => {
  const compilerOptions = { noEmit: false, declaration: true, emitDeclarationOnly: true, rootDir: ".", outDir: "out" };
  const box = sandbox({
    "landform.roots.hcl": 'root "dev" {}\nroot "prod" {}\n',
    "dev/main.tf.ts": `${imports}export const pet = () => resource("random_pet", "a", {}); pet();`,
    "prod/main.tf.ts": `${imports}resource("null_resource", "a", {});`,
    "tsconfig.json": JSON.stringify({ extends: "./.terraform/types/tsconfig.json", compilerOptions }),
  });
  for (const command of ["init", "types"])
    expect(await box.run([command, "-all"])).toMatchObject({ code: 0, stderr: "" });
  expect(typeErrors(box.directory)).toBe("");
  const published = box.read("out/dev/main.tf.d.ts");
  expect(published).toContain("separator");
  expect(published).not.toContain("schemas");
});

it("stops init if a missing package may declare the backend", async () => {
  const box = sandbox({ "main.tf.ts": `${imports}variable("a"); (await import("team-settings")).stage("dev");` });
  expect(await box.run(["init"])).toMatchObject({ code: 1 });
  box.write({ "backend.tf": 'terraform {\n  backend "local" {}\n}\n' });
  expect(await box.run(["init"])).toMatchObject({ code: 0 });
});

it("says which files lint has skipped", async () => {
  const result = await sandbox({ "main.tf.ts": "const = 1;" }).run(["lint", "-no-color"]);
  expect(result).toMatchObject({ code: 0, stdout: expect.stringContaining("skipped main.tf.ts") });
});
