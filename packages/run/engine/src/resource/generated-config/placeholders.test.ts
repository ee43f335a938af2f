import { describe, expect, it } from "vitest";
import { stateOf } from "../../../../../../tests/support/journal-notation.js";
import { loadFiles } from "../../testing/engine-fixture.js";
import { withPlaceholders } from "./placeholders.js";

const importing = (to, more = "") => `import {\nto = ${to}\nid = "1"\n${more}\n}\n`;

async function declare(text, state = "") {
  const root = await loadFiles({ "main.tf": text, "m/main.tf": 'resource "test_a" "x" {}' });
  const { config, placeholders } = withPlaceholders(root, stateOf(state), "generated.tf");
  return { root, declared: config.module.managedResources, placeholders: [...placeholders] };
}

describe("withPlaceholders", () => {
  it.each([
    ["declares the target of an import", importing("test_a.x"), "", ["test_a.x"], ["x"]],
    ["keeps a declared target", `${importing("test_a.x")}resource "test_a" "x" {}`, "", ["test_a.x"], []],
    ["keeps other blocks", `${importing("test_a.x")}resource "test_a" "y" {}`, "", ["test_a.y", "test_a.x"], ["x"]],
    ["skips a target that is in the state", importing("test_a.x"), "x=1", [], []],
    ["skips a target in a module", `${importing("module.m.test_a.x")}module "m" { source = "./m" }`, "", [], []],
  ])("%s", async (_, text, state, wantDeclared, wantPlaceholders) => {
    const { declared, placeholders } = await declare(text, state);
    expect([[...declared.keys()], placeholders.map(({ name }) => name)]).toEqual([wantDeclared, wantPlaceholders]);
  });

  it("makes an empty block in the file to generate, which messages locate at the import", async () => {
    const { root, placeholders } = await declare(importing("test_a.x"));
    const [{ to, provider }] = root.module.imports;
    const start = { line: 1, column: 1, byte: 0 };
    const range = { filename: "generated.tf", start, end: start };
    expect(placeholders).toStrictEqual([
      {
        mode: "managed",
        type: "test_a",
        name: "x",
        body: { kind: "synthetic", attributes: new Map(), range, endRange: range },
        providerLocal: { localName: "test" },
        provider,
        dependsOn: [],
        lifecycle: { preventDestroy: false, ignoreChanges: [], replaceTriggeredBy: [] },
        provisioners: [],
        preconditions: [],
        postconditions: [],
        range: to.range,
        typeRange: to.range,
      },
    ]);
  });

  it("gives the block the provider of the import", async () => {
    const { placeholders } = await declare(
      `${importing("test_a.x", "provider = test.west")}provider "test" { alias = "west" }`,
    );
    const west = { localName: "test", alias: "west" };
    expect(placeholders).toMatchObject([{ providerRef: west, providerLocal: west }]);
  });
});
