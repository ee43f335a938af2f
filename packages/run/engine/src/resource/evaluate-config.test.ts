import { expect, it } from "vitest";
import {
  fails,
  formatDiagnostic,
  formatValue,
  scriptedInstance,
  warns,
} from "../../../../../tests/support/scripted-instance.js";
import { evaluateConfig, validateConfig } from "./evaluate-config.js";

const misused = "error: Invalid use of ephemeral value [test_a.a, line 2]";

it.each([
  ["managed", "name = var.sensitive", undefined, ["{name=sensitive(a)}"]],
  ["managed", "name = var.missing", undefined, ["nothing", "error: Unsupported attribute [line 2]"]],
  ["managed", "token = var.ephemeral", undefined, ["{token=ephemeral(a)}"]],
  ["managed", "name = var.ephemeral", undefined, ["nothing", misused]],
  ["managed", "name = var.ephemeral", "reported", ["{name=ephemeral(a)}", misused]],
  ["data", "name = var.ephemeral", undefined, ["nothing", misused]],
  ["ephemeral", "name = var.ephemeral", undefined, ["{name=ephemeral(a)}"]],
  ["list", "name = var.ephemeral", undefined, ["{name=ephemeral(a)}"]],
])("evaluates a %s block with %s (ephemeral values: %s)", async (mode, body, ephemeralValues, want) => {
  const { instance, diags } = await scriptedInstance(body);
  const value = await evaluateConfig({ ...instance, config: { ...instance.config, mode } }, diags, ephemeralValues);
  expect([formatValue(value), ...diags.items.map(formatDiagnostic)]).toEqual(want);
});

it.each([
  ["nothing", {}, [true]],
  ["a warning", warns, [true, "warning: Careful [test_a.a, line 1]"]],
  ["an error", fails, [false, "error: Refused [test_a.a, line 1]"]],
])("shows the provider the arguments without marks, and it finds %s", async (_, validate, want) => {
  const { instance, diags, requests } = await scriptedInstance("name = var.sensitive", { answers: { validate } });
  const isValid = await validateConfig(instance, await evaluateConfig(instance, diags), diags);
  expect([isValid, ...diags.items.map(formatDiagnostic)]).toEqual(want);
  expect(requests.validate.map(({ typeName, config }) => [typeName, formatValue(config)])).toEqual([
    ["test_a", "{name=a}"],
  ]);
});
