import path from "node:path";
import type { Value } from "@landform/cty";
import type { ProcessEnvironment } from "@landform/system";
import { type Arguments, readArguments } from "../arguments/read-arguments.js";
import { defaultWorkspace } from "../backend.js";

export const argumentNames: readonly string[] = [
  ...["bucket", "key", "namespace", "region", "workspace_key_prefix"],
  ...["auth", "config_file_profile", "fingerprint", "tenancy_ocid", "user_ocid"],
  ...["private_key", "private_key_password", "private_key_path"],
  ...["kms_key_id", "sse_customer_algorithm", "sse_customer_key", "sse_customer_key_sha256"],
];

const fallbacks: Readonly<Record<string, string>> = {
  key: "terraform.tfstate",
  sse_customer_algorithm: "AES256",
  workspace_key_prefix: "tf-state-env",
};

/** The variable `OCI_NAME`, or else `NAME`. */
export function ociVariable(name: string, env: ProcessEnvironment): string {
  return env[`OCI_${name}`] || env[name] || "";
}

export function isSwitchedOn(name: string, env: ProcessEnvironment): boolean {
  return /^(?:1|t|true)$/i.test(ociVariable(name, env));
}

/** The value of an argument that the block lacks. No variable stands in for the bucket or the namespace. */
export function defaultOf(name: string, env: ProcessEnvironment): string {
  return name === "bucket" || name === "namespace" ? "" : ociVariable(name, env) || (fallbacks[name] ?? "");
}

export function readOciArguments(config: Value, env: ProcessEnvironment): Arguments {
  const defaults = argumentNames.map((name) => [name, { fallback: defaultOf(name, env) }]);
  return readArguments(config, Object.fromEntries(defaults), env);
}

/** The default workspace's state has the configured key. The others have it below a prefix and their name. */
export function stateName(key: string, prefix: string, workspace: string): string {
  return workspace === defaultWorkspace ? key : path.posix.join(prefix, workspace, key);
}
