import { conceal, nullValue, objectValue, string, stringValue } from "@landform/cty";
import { dialects } from "@landform/dialect";
import { describe, expect, it } from "vitest";
import {
  answeringInstance,
  caution,
  failure,
  withSensitive,
} from "../../../../../../tests/support/answering-instance.js";
import { summariesOf } from "../../../../../../tests/support/resource-instance.js";
import { attribute, blockOf, objectOf, unknownText } from "../../../../../language/schema/src/testing.js";
import { generateBody, generateConfig } from "./generate-config.js";

const schema = blockOf({ id: attribute("optional computed"), name: attribute("optional") });
const object = objectOf(schema, { id: "1", name: "web" });
const generating = { schema, capabilities: { generateResourceConfig: true } };

describe("generateConfig", () => {
  async function generate(options, value = object, answers = {}) {
    const { instance, diags } = answeringInstance(answers, { schema, ...options });
    return { result: await generateConfig(instance, value, diags), summaries: summariesOf(diags) };
  }

  it.each([
    ["no provider if the type implies it", {}, 'resource "test_thing" "a" {\n  name = "web"\n}'],
    [
      "a provider with an alias",
      { alias: "west" },
      'resource "test_thing" "a" {\n  provider = test.west\n  name     = "web"\n}',
    ],
    [
      "a provider of another name",
      { name: "other_thing.a" },
      'resource "other_thing" "a" {\n  provider = test\n  name     = "web"\n}',
    ],
  ])("names %s", async (_, options, want) => {
    expect((await generate(options)).result.text).toBe(want);
  });

  it("gives the placeholder the generated arguments", async () => {
    const { config } = (await generate({})).result;
    expect(config).toMatchObject({ type: "test_thing", name: "a", body: { range: { filename: "main.tf" } } });
    expect([...config.body.attributes.keys()]).toEqual(["name"]);
  });

  it("fails with the provider's error", async () => {
    const answers = { generateResourceConfig: { config: object, diagnostics: [failure] } };
    expect(await generate(generating, object, answers)).toEqual({ result: undefined, summaries: ["Access denied"] });
  });

  it("fails if an attribute's name cannot be written", async () => {
    const odd = blockOf({ "1st": attribute("optional") });
    const { result, summaries } = await generate({ schema: odd }, objectOf(odd, {}));
    expect([result, summaries]).toEqual([undefined, ["Argument or block definition required"]]);
  });
});

describe("generateBody", () => {
  async function bodyOf(value, options, answers = {}) {
    const { instance, requests, diags } = answeringInstance(answers, options);
    return { text: await generateBody(instance.block, value, diags), requests, summaries: summariesOf(diags) };
  }

  it.each([
    ["optional computed", 'name = "web"\n'],
    ["computed", 'name = "web"\n'],
    ["optional", 'id = "1"\nname = "web"\n'],
    ["required", 'id = "1"\nname = "web"\n'],
  ])("writes the id only if it is a true argument: %s", async (words, want) => {
    const options = { schema: blockOf({ id: attribute(words), name: attribute("optional") }), dialect: dialects.tofu };
    expect((await bodyOf(object, options)).text).toBe(want);
  });

  it.each([
    ["tofu", "token = null # write-only\nzone = null\n"],
    ["terraform", "token = null\nzone = null\n"],
    ["terraform-1.15", "token = null\n"],
  ])("writes unset arguments as %s does", async (name, want) => {
    const unset = blockOf({ token: attribute("optional writeOnly"), zone: attribute("optional computed") });
    expect((await bodyOf(objectOf(unset, {}), { schema: unset, dialect: dialects[name] })).text).toBe(want);
  });

  it.each([
    ["its arguments", { id: "1", name: "chosen" }, 'id = "1"\nname = "chosen"\n'],
    ["an unknown argument", { name: unknownText }, "name = null\n"],
    ["null", null, "name = null\n"],
  ])("asks a provider that can generate, which answers with %s", async (_, config, text) => {
    const answers = { generateResourceConfig: { config: objectOf(schema, config), diagnostics: [caution] } };
    expect(await bodyOf(object, generating, answers)).toEqual({
      text,
      requests: { generateResourceConfig: { typeName: "test_thing", state: object } },
      summaries: ["Old API"],
    });
  });

  it.each([
    ["the schema", { schema }],
    ["the provider", generating],
  ])("leaves out a concealed value where %s chooses the arguments", async (_, options) => {
    const concealed = objectValue({ id: nullValue(string), name: conceal(stringValue("web"), "an import ID") });
    const answers = { generateResourceConfig: { config: objectOf(schema, { name: "web" }), diagnostics: [] } };
    const { text } = await bodyOf(concealed, { ...options, dialect: dialects["terraform-1.15"] }, answers);
    expect(text).toBe("name = null # sensitive\n");
  });

  it("does not ask the provider before Terraform 1.14", async () => {
    const { text } = await bodyOf(withSensitive(object, "name"), { ...generating, dialect: dialects.terraform });
    expect(text).toBe("name = null # sensitive\n");
  });
});
