import { expect, it } from "vitest";
import { cloud } from "../testdata/cloud.js";

it.each([
  ["team", "blue"],
  ["known(team)", "blue"],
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
