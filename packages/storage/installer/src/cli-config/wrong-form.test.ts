import { expect, it } from "vitest";
import { parseHcl1 } from "./hcl1.js";
import { wrongForm } from "./wrong-form.js";

const valid = 'disable_checkpoint = true\ncredentials "example.com" { token = "x" }\n';

it("accepts settings of the right kinds", () => {
  expect(wrongForm(parseHcl1(`${valid}plugin_cache_dir = "cache"\n`))).toBeUndefined();
});

it.each([
  ['plugin_cache_dir = ["cache"]', "root.plugin_cache_dir"],
  ['credentials = "x"', "root.credentials"],
])("finds %s after valid settings", (line, name) => {
  expect(wrongForm(parseHcl1(`${valid}${line}\n`))?.message).toContain(name);
});
