import { stringValue, withMark } from "@landform/cty";
import { DiagnosticList } from "@landform/diagnostics";
import { dialects } from "@landform/dialect";
import { expect, it, onTestFinished } from "vitest";
import { temporaryDirectory } from "../../../../../tests/support/directories.mjs";
import { openProject } from "../open-project.js";
import { runVariables } from "./remote-variables.js";

it.each([
  ['variable "p" {}', ["Sensitive input for a variable that is not sensitive"]],
  ['variable "p" { sensitive = true }', []],
  ['variable "other" { default = 1 }', []],
])("a remote run with a sensitive value for p and %s", async (code, want) => {
  const directory = temporaryDirectory({ "main.tf": code }, onTestFinished);
  const secrets = new Map([["p", withMark(stringValue("x"), "sensitive")]]);
  const variables = [{ kind: "file", path: "<generated>", content: Buffer.from('p = "x"'), secrets }];
  const { value: project } = await openProject({ directory, dialect: dialects.terraform, env: {}, variables });
  const diags = new DiagnosticList();
  await runVariables(project, { type: "cloud" }, variables, new Map(), diags);
  expect(diags.items.filter(({ severity }) => severity === "error").map(({ summary }) => summary)).toEqual(want);
});
