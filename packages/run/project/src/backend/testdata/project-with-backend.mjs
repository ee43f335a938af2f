import { localBackendType } from "@landform/backends";
import { dialects } from "@landform/dialect";
import { emptyValue } from "@landform/schema";

/**
 * As much of a project as opening its backend needs. `create` gets the backend's context, and returns the backend with
 * its diagnostics. `type` is that of the `backend` block.
 */
export function projectWithBackend(create, { type = "s3", workspace = "dev", env = {}, ...members } = {}) {
  const { schema } = localBackendType;
  const backendType = { name: type, schema, create: async (_, context) => create(context) };
  return {
    dialect: dialects.tofu,
    directory: "missing",
    workspace,
    env,
    dataDirectory: { name: ".terraform", path: "missing/.terraform" },
    root: { module: { backend: type === "none" ? undefined : { type } } },
    backendAccess: { override: { kind: "resolved", type: backendType, config: emptyValue(schema) } },
    declinesRecovery: false,
    ...members,
  };
}
