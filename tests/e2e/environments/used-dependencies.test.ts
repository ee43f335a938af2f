import { expect, it } from "vitest";
import { inProcessSandbox } from "../../support/in-process-sandbox.js";

it("applies the separate plans of a destroy that keeps a dependency", { timeout: 60_000 }, async () => {
  const names = ["base", "network", "app", "web"];
  const box = inProcessSandbox({
    ...Object.fromEntries(names.map((name) => [`${name}/main.tf`, 'resource "terraform_data" "x" {}'])),
    "landform.roots.hcl": 'root "app" { depends_on = ["base", "network"] }\nroot "web" { depends_on = ["network"] }',
  });
  const selection = "-all -root=app -with-dependencies -out-dir=plans";
  // The first destroy plan leaves a file for network, which must not be applied.
  const lines = ["apply -all -auto-approve", "plan -all -destroy -out-dir=plans", `plan -destroy ${selection}`];
  for (const line of [...lines, `apply ${selection}`])
    expect(await box.run(line.split(" "))).toMatchObject({ code: 0 });
  expect(names.filter((name) => box.read(`${name}/terraform.tfstate`).includes("managed"))).toEqual(["network", "web"]);
});
