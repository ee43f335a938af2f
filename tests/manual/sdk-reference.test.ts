import { expect, it } from "vitest";
import { read } from "./repository.js";

it.each([
  "packages/plugins/provider-sdk/src/index.ts",
  "packages/plugins/provider-sdk/src/testing/index.ts",
  "packages/apps/landform/src/provider-sdk/acceptance.ts",
])("the SDK's reference lists every export of %s", (file) => {
  const lists = Array.from(read(file).matchAll(/^export (?:type )?\{([^}]+)\}/gm), ([, list]) => list);
  const names = lists.join().replaceAll("type ", "").match(/\w+/g);
  const reference = read("docs/reference/provider-sdk.md");
  expect(names.filter((name) => !reference.includes(`\`${name}\``))).toEqual([]);
});
