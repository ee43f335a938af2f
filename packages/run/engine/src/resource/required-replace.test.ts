import { attributeStep, formatPath, indexStep } from "@landform/cty";
import { expect, it } from "vitest";
import { evaluated, scriptedInstance } from "../../../../../tests/support/scripted-instance.js";
import { requiredReplacePaths } from "./required-replace.js";

const pathOf = (text) =>
  text.split(".").map((step) => (/\d/.test(step) ? indexStep(Number(step)) : attributeStep(step)));

async function required(candidates, prior, planned) {
  const { instance, diags } = await scriptedInstance();
  const paths = requiredReplacePaths(instance, candidates.map(pathOf), evaluated(prior), evaluated(planned), diags);
  return { paths: paths?.map((path) => formatPath(path)), details: diags.items.map(({ detail }) => detail) };
}

it.each([
  [["name", "zone"], "{ name = 1, zone = 1 }", "{ name = 1, zone = 2 }", [".zone"]],
  [["zone", "zone"], "{ zone = 1 }", "{ zone = 2 }", [".zone"]],
  [["zone"], '{ zone = "a" }', "{ zone = var.unknown }", [".zone"]],
  [["zone"], "{ zone = null }", "{ zone = 1 }", [".zone"]],
  [["zone"], "{ zone = null }", "{ zone = tostring(null) }", []],
  [["token"], "{ token = null }", "{ token = null }", [".token"]],
  [["disks.0"], "{ disks = [] }", "{ disks = [1] }", [".disks[0]"]],
  [["disks.0"], "{ disks = [1] }", "{ disks = [] }", [".disks[0]"]],
  [["disks.0"], "{ disks = [] }", "{ disks = [null] }", []],
  [["zone", "other"], "null", "{ zone = 1 }", []],
])("of the paths %j, from %s to %s, %j replace the object", async (candidates, prior, planned, paths) => {
  expect(await required(candidates, prior, planned)).toEqual({ paths, details: [] });
});

it("blames the provider for a path that neither object has", async () => {
  expect(await required(["zone", "other"], "{ zone = 1 }", "{ zone = 2 }")).toEqual({
    paths: undefined,
    details: [expect.stringMatching(/wants to replace test_a\.a because of .*other.*, but the object has no such/)],
  });
});
