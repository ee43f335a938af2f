import { expect, it } from "vitest";
import { cloud } from "../testdata/cloud.js";

it.each([
  ["team", "blue"],
  ["team + '-x'", "blue-x"],
])("edits the variable file behind %s", async (value, drifted) => {
  const program = `import { known, resource, t, variable } from "landform/config";
    const team = variable("team", { type: t.string });
    resource("acme_item", "a", { name: "a", tags: { team: ${value} } });`;
  const root = cloud({ "main.tf.ts": program, "terraform.tfvars": 'team = "red"\n' });
  await root.apply();
  root.change({ a: { tags: { team: drifted } } });
  await root.drift();
  expect([root.read("terraform.tfvars"), root.read("main.tf.ts")]).toEqual(['team = "blue"\n', program]);
});

it("names the line that passes a constant to a component", async () => {
  const root = cloud({
    "main.tf.ts": `import { component, resource } from "landform/config";
      const item = ({ team }) => component("x", () => resource("acme_item", "a", { name: "a", tags: { team } }));
      item({
        team: "red",
      });`,
  });
  await root.apply();
  root.change({ a: { tags: { team: "blue" } } });
  const { changes } = await root.drift();
  expect(changes).toMatchObject([{ left: { reason: "program" }, place: { line: 4 } }]);
});

it("edits a number that is read with known, but no text, on which the program may branch", async () => {
  const root = cloud({
    "main.tf.ts": `import { known, resource, variable } from "landform/config";
      const [size, stage] = [known(variable("size")), known(variable("stage"))];
      resource("acme_item", "a", { name: "a", size, tags: { stage } });`,
    "terraform.tfvars": 'size  = 1\nstage = "prod"\n',
  });
  await root.apply();
  root.change({ a: { size: 2, tags: { stage: "dev" } } });
  const { changes } = await root.drift();
  expect(root.read("terraform.tfvars")).toBe('size  = 2\nstage = "prod"\n');
  expect(changes.flatMap(({ left }) => left?.detail ?? [])).toEqual([expect.stringContaining("var.stage")]);
});

it("names the caller's value, and not the default that it replaces", async () => {
  const root = cloud({
    "main.tf.ts": `import { component, resource } from "landform/config";
      const item = (overrides) => component("x", () => resource("acme_item", "a", { name: "a", size: 1, ...overrides }));
      item({ size: 5 });`,
  });
  await root.apply();
  root.change({ a: { size: 6 } });
  expect((await root.drift()).changes).toMatchObject([{ left: { reason: "program" }, place: { line: 3 } }]);
});
