import { dialects } from "@landform/dialect";
import { openProject } from "@landform/project";
import { expect, it } from "vitest";
import { rootsDirectory } from "../testdata/roots-directory.js";
import { workspacesOfRoot } from "./root-workspaces.js";

const names = ["default", "live"];
const failure = { severity: "error", summary: "No answer", detail: "" };

it.each([
  ["a key", {}, undefined, { value: { names, mayBeShared: false } }],
  ["tags", {}, { kind: "tags", tags: [] }, { value: { names, mayBeShared: true } }],
  ["a prefix", {}, { kind: "prefix", prefix: "a-" }, { value: { names, mayBeShared: true } }],
  ["a failure", { diagnostics: [failure] }, undefined, { value: undefined, diagnostics: [failure] }],
  [
    "a denial",
    { isDenied: true },
    undefined,
    { value: undefined, isDenied: true, diagnostics: [{ severity: "error" }] },
  ],
])("lists with %s", async (_, answer, mapping, want) => {
  const workspaces = async () => ({ value: names, diagnostics: [], ...answer });
  const backend = { hasWorkspaces: true, mapping, workspaces };
  const { directory } = rootsDirectory({ "main.tf": "" });
  const { value: project } = await openProject({ dialect: dialects.tofu, directory, backend });
  expect(await workspacesOfRoot(project)).toMatchObject(want);
});
