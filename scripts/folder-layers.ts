export interface FolderLayers {
  readonly order: readonly (readonly string[])[];
  readonly typeImports?: readonly { readonly from: string; readonly to: string }[];
}

/**
 * The folders of the packages that have several subjects, from the bottom up. A folder imports only from earlier lines,
 * types included. A name with ".ts" is a file beside `index.ts`, and "*" stands for all such files that are not listed.
 * `typeImports` are the exceptions.
 */
export const folderLayers: Readonly<Record<string, FolderLayers>> = {
  backends: {
    // A backend can hand out its remote workspace, whose type includes the API client. The interface only passes it on,
    // and a copy of the client's type below `tfe` would have to be kept in step with the class.
    typeImports: [{ from: "backend.ts", to: "tfe/remote-workspace.ts" }],
    order: [
      ["*"],
      ["arguments", "object-storage", "local", "provider"],
      ["history", "http"],
      ["azurerm", "consul", "cos", "gcs", "inmem", "kubernetes", "oci", "oss", "pg", "s3", "tfe"],
      ["backend-types.ts", "create-backend.ts"],
      ["state-location.ts"],
      ["index.ts"],
    ],
  },
  engine: {
    // The context of an operation names the settings of providers, and the code that starts providers takes that context.
    typeImports: [
      { from: "operation.ts", to: "graph/shared-graphs.ts" },
      { from: "operation.ts", to: "providers/limits/resource-limit.ts" },
      { from: "operation.ts", to: "providers/limits/shared-places.ts" },
      { from: "operation.ts", to: "providers/mocks/mocks.ts" },
      { from: "operation.ts", to: "providers/provider-inputs.ts" },
      { from: "operation.ts", to: "providers/provisioner-instances.ts" },
      { from: "operation.ts", to: "walk/timings/timeline.ts" },
    ],
    order: [
      ["*"],
      ["providers"],
      ["evaluate"],
      ["refactoring", "rules"],
      ["graph"],
      ["resource"],
      ["walk"],
      // Terraform's plan and apply end here, so they import no addition.
      ["additions/common"],
      [
        "additions/changed-files",
        "additions/doubted-objects",
        "additions/lost-objects",
        "additions/name-waits",
        "additions/retry",
        "additions/shared-objects",
        "additions/shifts",
        "additions/unconfirmed-objects",
      ],
      ["additions/rollouts", "additions/rounds", "additions/stages"],
      ["additions/conditional"],
      ["drawing", "explanation"],
      ["operations"],
      ["head-start", "moves", "test-runs"],
      ["testing", "index.ts"],
    ],
  },
  project: {
    order: [
      ["*"],
      ["inputs", "marks", "provisioners"],
      ["flags"],
      ["providers", "plain-values.ts", "read-parallelism.ts"],
      ["programs", "backend"],
      ["state", "open-project.ts"],
      ["locks", "migration", "operations", "encryption-of-directory.ts"],
      ["dialect-choice"],
      ["plan"],
      ["run-operation.ts", "remote", "shown-state"],
      ["draw-project.ts", "moves", "run", "test-runner"],
      ["history", "init", "search", "test-coverage", "views", "watch"],
      ["index.ts"],
    ],
  },
  repository: {
    order: [
      ["*"],
      ["find"],
      ["units"],
      ["states"],
      ["reads"],
      ["picture", "search"],
      ["uses"],
      ["environments"],
      ["index.ts", "roots.ts"],
    ],
  },
  "multi-root": {
    order: [
      ["*"],
      ["find", "secrets"],
      ["cdktf", "link"],
      ["roots-options.ts"],
      ["units", "open-declared-roots.ts", "outer-roots.ts"],
      ["evaluator.ts"],
      ["changes", "open-roots.ts"],
      ["moves", "select"],
      ["scratch", "stages"],
      ["environment", "run", "on-demand.ts"],
      ["watch"],
      ["index.ts"],
    ],
  },
  edits: {
    order: [
      ["*"],
      ["files", "plain"],
      ["proof", "secrets"],
      ["adopt", "compare", "drift", "upgrade"],
      ["retype"],
      ["index.ts"],
    ],
  },
  server: {
    order: [
      ["*"],
      ["archive", "environment", "security"],
      ["job"],
      ["database"],
      ["store"],
      ["sso", "runs"],
      ["backfill", "pools", "session"],
      ["database/open-database.ts"],
      ["http", "create-token.ts", "retire-keys.ts"],
      ["vcs"],
      ["api", "worker"],
      ["token-worker", "web"],
      ["create-app.ts"],
      ["serve.ts"],
      ["dev"],
      ["index.ts"],
    ],
  },
  "language-server": {
    order: [
      ["workspace", "log-bug.ts"],
      ["assist", "initialize", "navigate", "plan", "environment-choices.ts", "formatting.ts"],
      ["diagnostics", "values"],
      ["refactor"],
      ["requests.ts"],
      ["serve.ts"],
      ["index.ts"],
    ],
  },
  cli: {
    // The names of the commands, so that one without traits does not compile.
    typeImports: [{ from: "command-traits.ts", to: "commands/index.ts" }],
    order: [
      ["direct-writer.ts", "logging.ts", "arguments", "terragrunt-syntax", "traits.ts"],
      ["command-traits.ts"],
      ["share-terminal.ts", "dialect.ts"],
      ["terminal.ts"],
      ["views"],
      ["*"],
      ["operations", "init", "lint", "login", "service"],
      ["policies", "remote", "all-roots", "unit"],
      ["commands"],
      ["completion", "dispatch.ts"],
      ["groups", "main.ts"],
      ["index.ts"],
    ],
  },
};
