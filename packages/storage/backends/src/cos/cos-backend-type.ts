import { number } from "@landform/cty";
import type { Dialect } from "@landform/dialect";
import { flags, texts } from "../arguments/argument-types.js";
import { checkRequired } from "../arguments/check-required.js";
import { readArguments } from "../arguments/read-arguments.js";
import { optionalAttributes } from "../arguments/schema.js";
import type { BackendType } from "../backend.js";
import { cosLocator } from "./cos-locator.js";

/** `backend "cos"`: states in a bucket of Tencent Cloud Object Storage. */
export function cosBackendType(dialect: Dialect["name"]): BackendType {
  const assumeRole = optionalAttributes({
    ...texts("policy", "role_arn", "session_name"),
    ...(dialect !== "tofu" && texts("external_id")),
    session_duration: number,
  });
  return {
    name: "cos",
    locator: cosLocator,
    schema: {
      ...optionalAttributes({
        ...texts("acl", "bucket", "key", "prefix", "region", "secret_id", "secret_key", "security_token"),
        ...(dialect !== "tofu" && texts("cam_role_name", "domain", "endpoint", "profile", "shared_credentials_dir")),
        ...flags("accelerate", "encrypt"),
      }),
      blockTypes: new Map([["assume_role", { nesting: "set", block: assumeRole, minItems: 0, maxItems: 1 }]]),
    },
    check: (config, { env }) =>
      checkRequired(readArguments(config, { region: { env: ["TENCENTCLOUD_REGION"] } }, env), ["bucket", "region"]),
    create: async (config, context) => (await import("./cos-backend.js")).createCosBackend(config, context),
  };
}
