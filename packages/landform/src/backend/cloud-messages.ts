import type { Diagnostic } from "@landform/diagnostics";
import type { Dialect } from "@landform/dialect";

/** What messages call the service behind a `cloud` block: `title` starts a sentence, `service` is used within one. */
export function cloudNames({ name }: Dialect): { readonly title: string; readonly service: string } {
  return name === "tofu"
    ? { title: "Cloud backend", service: "cloud backend" }
    : { title: "HCP Terraform", service: "HCP Terraform" };
}

/** `previous` is the type of the backend that `init` set up last, if any. */
export function cloudInitNeeded(previous: string | undefined, dialect: Dialect): Diagnostic {
  const { title, service } = cloudNames(dialect);
  const alternative = dialect.name === "tofu" ? "" : " or Terraform Enterprise";
  const change =
    previous === "cloud"
      ? `${title} configuration block has changed`
      : `Changed from backend "${previous}" to ${service}`;
  return {
    severity: "error",
    summary: `${title}${alternative} initialization required: please run "${dialect.name} init"`,
    detail: `Reason: ${previous === undefined ? `Initial configuration of ${service}${alternative}` : change}.

Changes to the ${service} configuration block require reinitialization, to discover any changes to the available workspaces.

To re-initialize, run:
  ${dialect.name} init

${dialect.productName} has not yet made changes to your existing configuration or state.`,
  };
}

/** About an option of `init` that applies only to `backend` blocks. */
export function invalidCloudOption(option: string, dialect: Dialect): Diagnostic {
  return {
    severity: "error",
    summary: "Invalid command-line option",
    detail: `The ${option} option is only for state backends, and is not applicable when using ${cloudNames(dialect).service}.

Change the settings in the cloud block and run "${dialect.name} init" without this option. It asks before it migrates any state.`,
  };
}
