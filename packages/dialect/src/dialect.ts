/** Which of the two languages a run speaks: decides names, defaults and words. One per run. */
export interface Dialect {
  readonly name: "terraform" | "tofu";
  /** "Terraform" or "OpenTofu", as messages say it. */
  readonly productName: string;
  /** What we report to providers, states and plans, and check `required_version` against: `1.11.4`. */
  readonly version: string;
  readonly registryHost: string;
  /** The command that messages tell the user to run, if it is not `name`. */
  readonly command?: string;
}

/** A variant of the expression language. `terraform` is Terraform 1.11, which has older releases of HCL and cty than the others. */
export type Language = "terraform" | "terraform-1.15" | "terraform-1.16" | "tofu";
