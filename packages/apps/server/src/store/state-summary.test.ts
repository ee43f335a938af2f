import { expect, it } from "vitest";
import { summarizeState } from "./state-summary.js";

const data = (type: string, attributes: object) => ({ mode: "data", type, instances: [{ attributes }] });
const remote = (value: object, rest: object = {}) =>
  data("terraform_remote_state", { backend: "remote", workspace: null, config: { value }, ...rest });

it.each([
  { resource: remote({ organization: "acme", workspaces: { name: "net" } }), want: ["acme/net"] },
  { resource: remote({ organization: "acme", workspaces: [{ name: "net" }] }), want: ["acme/net"] },
  { resource: remote({ organization: "a", workspaces: { prefix: "net-" } }, { workspace: "b" }), want: ["a/net-b"] },
  { resource: remote({ bucket: "states" }, { backend: "s3" }), want: [] },
  { resource: data("tfe_outputs", { organization: null, workspace: "net" }), want: ["/net"] },
  { resource: data("tfe_workspace", { organization: "acme", name: "net" }), want: [] },
])("finds that a state reads $want", ({ resource, want }) => {
  expect(summarizeState({ resources: [resource] })).toEqual({ failedChecks: [], readWorkspaces: want });
});

it("lists the checks that failed", () => {
  const results = ["pass", "fail", "error", "unknown"].map((status) => ({ config_addr: `check.${status}`, status }));
  expect(summarizeState({ check_results: results, resources: null }).failedChecks).toEqual([
    "check.fail",
    "check.error",
  ]);
});

it("takes no record of an earlier release for a failed check", () => {
  const record = 'Rollout record {"version":1,"kind":"begun"}';
  const result = (address: string, messages: string[]) => ({
    object_kind: "resource",
    config_addr: address,
    status: "error",
    objects: [{ object_addr: address, status: "error", failure_messages: messages }],
  });
  const results = [result("x.a", [record]), result("x.b", ["The disk is too small.", record])];
  expect(summarizeState({ check_results: results }).failedChecks).toEqual(["x.b"]);
});
