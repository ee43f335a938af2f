import { dialects } from "@landform/dialect";
import { expect, it } from "vitest";
import { loadText } from "../testing/load-text.js";
import { componentSchema, lifecycleSchema, removedSchema } from "./decode-component.js";
import { fileSchema, providerSchema } from "./decode-stack-file.js";

const block = (header, ...lines) => `${header} {\n${lines.join("\n")}\n}\n`;
const component = (...lines) => block('component "a"', 'source = "./m"', ...lines);
const removed = (...lines) => block("removed", 'source = "./m"', 'from = component.a["x"]', ...lines);
const provider = (...lines) => block('provider "random" "main"', ...lines);
const passed = "providers = { random = provider.random.main }";

/** For each argument and block, a Stack with a mistake in it. Only a reader that uses it can report that. */
const mistakes = {
  "file.language": ["language = TFStack2040", "Invalid language edition"],
  "file.required_providers": [block("required_providers", 'random = "newest"'), "Invalid version constraint"],
  "file.provider": [provider() + provider(), "Duplicate provider configuration"],
  "file.component": [component() + component(), "Duplicate"],
  "file.variable": [block('variable "v"', "type = thing"), "Invalid type"],
  "file.output": [block('output "o"', "type = string", "value = component.none"), "undeclared component"],
  "file.locals": [block("locals", "a = component.none"), "undeclared component"],
  "file.removed": [block("removed"), "Missing required argument"],
  "file.stack": [block('stack "inner"'), "not supported"],
  "provider.for_each": [provider("for_each = component.none"), "undeclared component"],
  "provider.config": [provider(block("config", "a = component.none")), "undeclared component"],
  "component.source": [block('component "a"', 'source = ""'), "source"],
  "component.version": [component('version = "1.0.0"'), "Invalid registry module source"],
  "component.for_each": [component("for_each = component.none"), "undeclared component"],
  "component.providers": [component(passed), "undeclared provider"],
  "component.inputs": [component("inputs = component.none"), "undeclared component"],
  "component.depends_on": [component("depends_on = [component.none]"), "undeclared component"],
  "removed.source": [component() + removed().replace("./m", "./other"), "Different sources"],
  "removed.version": [component() + removed('version = "1.0.0"'), "Different versions"],
  "removed.for_each": [removed("for_each = component.none"), "undeclared component"],
  "removed.providers": [removed(passed), "undeclared provider"],
  "removed.from": [removed().replace("component.a", "module.a"), 'Invalid "from"'],
  "removed.lifecycle": [removed(block("lifecycle"), block("lifecycle")), "Duplicate lifecycle"],
  "lifecycle.destroy": [removed(block("lifecycle", 'destroy = "later"')), "Unsuitable value"],
};

const schemas = {
  file: fileSchema,
  provider: providerSchema,
  component: componentSchema,
  removed: removedSchema,
  lifecycle: lifecycleSchema,
};
const names = Object.entries(schemas).flatMap(([owner, { attributes, blocks }]) => [
  ...attributes.map(({ name }) => `${owner}.${name}`),
  ...blocks.map(({ type }) => `${owner}.${type}`),
]);

async function summariesOf(text) {
  const { diagnostics } = await loadText({ "m/main.tf": "", "main.tfcomponent.hcl": text }, dialects["terraform-1.15"]);
  return diagnostics.map(({ summary }) => summary).join("; ");
}

it.each(names)("%s is not ignored", async (name) => {
  expect(Object.keys(mistakes), "Honor or refuse each argument of a schema, and list it here").toContain(name);
  const [text, want] = mistakes[name];
  expect(await summariesOf(text)).toContain(want);
});

it("accepts the only edition", async () => {
  expect(await summariesOf(`language = TFStack2023\n${component()}`)).toBe("");
});
