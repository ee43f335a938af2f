import { hash } from "node:crypto";
import { expect } from "vitest";
import { type RunServer, resource } from "../../support/run-server.js";
import type { Sandbox } from "../../support/sandbox.js";

/** Give a workspace a state without a run. `members` replace those of an empty first state. */
export async function storeState(
  server: RunServer,
  { id }: { id: string },
  members = {},
  attributes = {},
): Promise<void> {
  const state = { version: 4, terraform_version: "1.5.0", serial: 1, lineage: "one", resources: [], ...members };
  const text = JSON.stringify(state);
  const version = resource({ serial: state.serial, md5: hash("md5", text), state: btoa(text), ...attributes });
  await server.api("POST", `/workspaces/${id}/actions/lock`);
  await server.api("POST", `/workspaces/${id}/state-versions`, version);
  await server.api("POST", `/workspaces/${id}/actions/unlock`);
}

/** Give a workspace the state of a local apply in `box`, which costs a fraction of a run. */
export async function storeApplied(server: RunServer, workspace: { id: string }, box: Sandbox): Promise<void> {
  expect(await box.run(["apply", "-auto-approve"])).toMatchObject({ code: 0 });
  await storeState(server, workspace, JSON.parse(box.read("terraform.tfstate")));
}
