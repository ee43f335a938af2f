import type { BackendConfig } from "@landform/config";
import type { Project } from "../project.js";

/** The root module's `backend` block, or its `cloud` block as a backend of the type `cloud`. */
export function backendBlock({ root }: Pick<Project, "root">): BackendConfig | undefined {
  const { backend, cloud } = root.module;
  return cloud === undefined ? backend : { ...cloud, type: "cloud", typeRange: cloud.range };
}

/** Whether the states are in HCP Terraform or a compatible server. */
export function hasRemoteWorkspaces(project: Pick<Project, "root">): boolean {
  const type = backendBlock(project)?.type;
  return type === "cloud" || type === "remote";
}
