import path from "node:path";
import { beforeEach, describe, expect, it } from "vitest";
import { temporaryDirectory, writeFiles } from "../../../../../tests/support/directories.mjs";
import {
  checkSelectedWorkspace,
  forgetRefusedWorkspaces,
  missingWorkspaceError,
  refusedWorkspaceErrors,
  wasWorkspaceRefused,
  withoutCreatingWorkspace,
  workspacesIfMissing,
} from "./missing-workspace.js";
import { projectWithBackend } from "./testdata/project-with-backend.mjs";

const failure = { severity: "error", summary: "Request failed", detail: "" };
const summaries = (diagnostics) => diagnostics.map(({ summary }) => summary);
const refusal = 'Currently selected workspace "dev" does not exist';

/** The workspace `dev` is selected. */
function projectOf({ names = ["default", "prod"], listing = {}, hasWorkspaces = true, ...options } = {}) {
  const backend = { hasWorkspaces, workspaces: async () => ({ value: names, diagnostics: [], ...listing }) };
  const project = projectWithBackend(() => ({ value: backend, diagnostics: [] }), options);
  return options.isOwn ? { ...project, backendAccess: { override: { kind: "own", backend } } } : project;
}

describe("the selected workspace", () => {
  it("is missing if the backend lists only others", async () => {
    expect(await workspacesIfMissing(projectOf())).toEqual(["default", "prod"]);
  });

  it.each([
    ["it is listed", { names: ["default", "dev"] }],
    ["it can be selected without being listed", { listing: { selectable: ["dev"] } }],
    ["it is the default one", { workspace: "default", names: ["prod"] }],
    ["the listing is denied", { listing: { isDenied: true } }],
    ["the listing fails", { listing: { diagnostics: [failure] } }],
    ["the backend has no workspaces", { hasWorkspaces: false }],
    ["a server creates it", { type: "cloud" }],
  ])("is not missing if %s", async (_, options) => {
    expect(await workspacesIfMissing(projectOf(options))).toBeUndefined();
  });

  it("is not missing if the backend cannot be opened", async () => {
    const project = projectWithBackend(() => ({ value: undefined, diagnostics: [failure] }));
    expect(await workspacesIfMissing(project)).toBeUndefined();
  });

  it.each([
    ["s3", true],
    ["cloud", undefined],
  ])("is not created by a reader, unless it is on a server: %s", (type, readOnly) => {
    const project = projectOf({ type });
    expect(withoutCreatingWorkspace(project)).toEqual({
      ...project,
      backendAccess: { ...project.backendAccess, readOnly },
    });
  });
});

it.each([
  [{}, 'Run "tofu workspace select NAME"'],
  [{ TF_WORKSPACE: "dev" }, "Correct TF_WORKSPACE"],
])("says how to select another workspace with the variables %j", (env, step) => {
  expect(missingWorkspaceError(projectOf({ env }), ["default", "prod"])).toEqual({
    severity: "error",
    summary: refusal,
    detail: `The backend has these workspaces: default, prod. ${step}, or create this one with "tofu workspace new dev". Then run init again.`,
  });
});

describe("init", () => {
  let folder = "";
  beforeEach(({ onTestFinished }) => {
    folder = temporaryDirectory({}, onTestFinished);
  });
  const inFolder = (options?) =>
    projectOf({ ...options, dataDirectory: { path: path.join(folder, "data/.terraform") } });

  it.each([
    ["a local state", { type: "local" }],
    ["a root without a backend block", { type: "none" }],
    ["the caller's own backend", { isOwn: true }],
    ["a backend that has only the default workspace", { names: ["default"] }],
    ["a workspace that exists", { names: ["default", "dev"] }],
  ])("accepts %s, and ends an earlier refusal", async (_, options) => {
    await checkSelectedWorkspace(inFolder());
    expect(await checkSelectedWorkspace(inFolder(options))).toEqual([]);
    expect(wasWorkspaceRefused(inFolder())).toBe(false);
  });

  it("refuses a missing workspace, and so do later commands until it exists", async () => {
    expect(await refusedWorkspaceErrors(inFolder())).toEqual([]);
    expect(summaries(await checkSelectedWorkspace(inFolder()))).toEqual([refusal]);
    expect(summaries(await refusedWorkspaceErrors(inFolder()))).toEqual([refusal]);
    expect(await refusedWorkspaceErrors(inFolder({ workspace: "test" }))).toEqual([]);
    expect(await refusedWorkspaceErrors(inFolder({ names: ["default", "dev"] }))).toEqual([]);
  });

  it("never counts the default workspace as refused", () => {
    writeFiles(folder, { "data/.terraform/refused-workspaces.v1/default": "" });
    expect(wasWorkspaceRefused(inFolder({ workspace: "default" }))).toBe(false);
  });

  it("still refuses if it cannot record that, and has nothing to forget then", async () => {
    writeFiles(folder, { data: "a file where a directory should be" });
    expect(summaries(await checkSelectedWorkspace(inFolder()))).toEqual([
      refusal,
      "Failed to record the check of the workspace",
    ]);
    expect(forgetRefusedWorkspaces(inFolder())).toEqual([]);
  });
});
