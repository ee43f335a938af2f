import { DiagnosticList } from "@landform/diagnostics";
import { evaluate, parseExpression } from "@landform/hcl";
import { expect, it } from "vitest";
import { functionTable } from "./function-table.js";

it.each([
  ["terraform-1.15", "try(later(), 1)", []],
  ["terraform-1.90", "try(later(), 1)", ["Call to unknown function"]],
  ["tofu-1.90", "can(core::later())", ["Call to unknown function"]],
  ["tofu-1.90", "try(upper(), 1)", []],
])("in %s, %s reports %j", (dialect, source, want) => {
  const diags = new DiagnosticList();
  const functions = functionTable({ dialect, baseDirectory: "." });
  evaluate(parseExpression(source, "a.tf").value, { dialect, functions }, diags);
  expect(diags.items.map(({ summary }) => summary)).toEqual(want);
});
