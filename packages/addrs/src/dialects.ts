import type { Dialect } from "./dialect.js";

const terraform = { name: "terraform", productName: "Terraform", registryHost: "registry.terraform.io" } as const;

/**
 * The releases that landform can stand in for, by the name that `-dialect` takes. Providers and `required_version` see
 * `version`, and states and plans name it; `hasFeature` tells what each one has.
 */
export const dialects: Readonly<Record<Dialect["name"] | "terraform-1.15", Dialect>> = {
  terraform: { ...terraform, version: "1.11.4" },
  "terraform-1.15": { ...terraform, version: "1.15.5" },
  tofu: { name: "tofu", productName: "OpenTofu", version: "1.12.6", registryHost: "registry.opentofu.org" },
};
