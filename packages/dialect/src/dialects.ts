import type { Dialect, Language } from "./dialect.js";
import { isAtLeast } from "./feature-releases.js";

const terraform = { name: "terraform", productName: "Terraform", registryHost: "registry.terraform.io" } as const;

/**
 * The releases that landform can stand in for, by the name that `-dialect` takes. Providers and `required_version` see
 * `version`, and states and plans name it; `hasFeature` tells what each one has.
 */
export const dialects: Readonly<Record<Dialect["name"] | "terraform-1.15" | "terraform-1.16", Dialect>> = {
  terraform: { ...terraform, version: "1.11.4" },
  "terraform-1.15": { ...terraform, version: "1.15.5" },
  "terraform-1.16": { ...terraform, version: "1.16.0" },
  tofu: { name: "tofu", productName: "OpenTofu", version: "1.12.6", registryHost: "registry.opentofu.org" },
};

/** The command for advice such as `Run "terraform init"`. */
export function commandOf(dialect: Dialect): string {
  return dialect.command ?? dialect.name;
}

/** The variant of the expression language, for `hcl` and the built-in functions, which know no releases. */
export function languageOf(dialect: Pick<Dialect, "name" | "version">): Language {
  if (dialect.name === "tofu") return "tofu";
  if (isAtLeast(dialect.version, "1.16")) return "terraform-1.16";
  return isAtLeast(dialect.version, "1.12") ? "terraform-1.15" : "terraform";
}
