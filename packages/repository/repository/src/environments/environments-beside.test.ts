import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { findSiblingEnvironments } from "./environments-beside.js";
import { openRepository } from "./open-repository.js";

const module = { "main.tf": 'variable "stage" {}\n' };
const unit = (state, inputs) => ({
  ...module,
  "terragrunt.hcl": `locals { stage = get_env("STAGE", "dev") }\nremote_state {\n  backend = "s3"\n  config = { ${state} }\n}\ninputs = ${inputs}\n`,
});

it.each([
  { name: "a workspace", files: module, otherWorkspaces: ["prod"], want: ["workspace prod"] },
  {
    name: "get_env for the state and an input",
    files: unit("key = local.stage", "{ stage = local.stage }"),
    want: ["other values of STAGE"],
  },
  {
    name: "get_env for the state and a file",
    files: { ...unit("key = local.stage", 'yamldecode(file("${local.stage}.yaml"))'), "dev.yaml": "stage: a\n" },
    want: ["other values of STAGE, without dev.yaml"],
  },
  { name: "get_env for the bucket alone", files: unit("bucket = local.stage", '{ stage = "a" }'), want: [] },
  {
    name: "get_env for a profile",
    files: unit('bucket = "b", key = "a", profile = local.stage', "{ stage = local.stage }"),
    want: [],
  },
  {
    name: "-backend-config and -var",
    files: module,
    isChosenAtInit: true,
    given: ["stage"],
    want: ["other values of -backend-config"],
  },
  { name: "-backend-config alone", files: module, isChosenAtInit: true, want: ["other values of -backend-config"] },
])(
  "finds the environments beside a run with $name",
  async ({ files, otherWorkspaces = [], isChosenAtInit = false, given = [], want }) => {
    const top = realpathSync(mkdtempSync(path.join(tmpdir(), "landform-beside-")));
    onTestFinished(() => rmSync(top, { recursive: true }));
    const directory = path.join(top, "app");
    mkdirSync(directory);
    for (const [name, text] of Object.entries(files)) writeFileSync(path.join(directory, name), text);
    const unitFile = "terragrunt.hcl" in files ? path.join(directory, "terragrunt.hcl") : undefined;
    const invocation = {
      directory,
      workspace: "default",
      instance: undefined,
      variableFiles: [],
      variablesWithoutFile: given,
      unitFile,
      env: {},
    };
    const { others } = await findSiblingEnvironments(
      invocation,
      { otherWorkspaces, isChosenAtInit },
      openRepository({ directory: top, env: {} }),
    );
    expect(
      others.map(({ name, unreadFiles = [] }) =>
        [name, ...unreadFiles.map((file) => path.basename(file))].join(", without "),
      ),
    ).toEqual(want);
  },
);
