import { onlyTerraform, onlyTofu } from "../feature-releases.js";

/** How the two products differ in installing packages and in using backends. */
export const serviceDifferences = {
  /** The `cloud` and `remote` backends default to `app.terraform.io`. */
  defaultCloudHost: onlyTerraform,
  /** The default registry may serve a provider without signing keys, and `OPENTOFU_ENFORCE_GPG_*` apply. */
  optionalSignatures: onlyTofu,
  /** The `pg` backend takes `table_name` and `index_name`, and locks the creation of workspaces for each table. */
  pgTableOptions: onlyTofu,
} as const;
