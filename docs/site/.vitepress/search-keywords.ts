/** For each page, the words that people use for its task in their questions, where the page has other words. */
export const keywords: Readonly<Record<string, string>> = {
  "getting-started/install":
    "install download setup binary mac windows linux docker image uninstall alpine slim libatomic",
  "getting-started/tutorial": "beginner learn getting started hello world example basics",
  "getting-started/first-cloud-run": "aws first project gitignore commit lock file version control",
  "getting-started/everyday-work":
    "cheat sheet format code fmt validate console debug expression print output pass variable tfvars",
  "getting-started/from-terraform": "switch migrate drop-in compatible convert go back license compare verify same",
  "getting-started/from-terragrunt": "terragrunt run-all dependency order mock outputs units alternative",
  "getting-started/from-terraform-stacks": "tfcomponent tfdeploy component deployment",
  "getting-started/from-cdktf": "cdk cdktf deprecated alternative stacks",
  "getting-started/from-hcp-terraform": "leave move off cloud enterprise tfc tfe export workspaces",
  "guides/drift":
    "drift manual change console portal clickops changed outside out of band sync reconcile accept revert overwrite update code match real infrastructure drift detection nightly daily cron scheduled continuous alert monitor health assessment",
  "guides/features": "opentofu terraform both mix enabled actions backend variables typed outputs borrow",
  "guides/importing":
    "import existing resource already exists manage unmanaged created manually bring under management",
  "guides/adopt":
    "reverse engineer terraformer export bulk import generate code configuration existing account lost deleted missing state file rebuild",
  "guides/refactoring":
    "refactor rename resource module moved block state mv rm without destroy recreate count for_each index forget stop managing untrack keep",
  "guides/splitting-states": "split merge move resources between states projects monolith break up smaller transfer",
  "guides/renaming-and-deleting-roots":
    "rename move delete directory project stack unit reorganize repository state key path",
  "guides/targeting":
    "target exclude skip only single one specific resource module apply destroy all except taint force recreate wildcard glob",
  "guides/rollouts": "rolling update upgrade replace nodes instances one by one sequential serial batch quorum fleet",
  "guides/unknown-values":
    "invalid for_each count argument keys derived resource attributes cannot be determined until apply predict instances two-step first apply target provider configuration depends cluster kubernetes_manifest crd deferred",
  "guides/protecting-resources":
    "lifecycle block module call variable conditional dynamic prevent_destroy protect accidental deletion ignore_changes ignore tags attribute",
  "guides/explaining-plans":
    "why reason cause unexpected perpetual always diff shows changes wants destroy recreate forces replacement known after apply",
  "guides/debugging-expressions": "unsupported attribute invalid index function call failed inside module typo yaml",
  "guides/reviewing-plans":
    "plan output too long verbose noisy shorter quiet readable summarize list only changed resources without details diff viewer json graph",
  "guides/large-configurations":
    "slow speed up takes minutes hours long time hang huge big state skip refresh parallelism concurrency throttling 429 rate limit retry transient timeout",
  "guides/remote-state":
    "remote state backend store share team collaborate move migrate copy another bucket storage local s3 reconfigure",
  "guides/recovery":
    "apply failed interrupted timed out middle halfway partial ctrl-c connection lost credentials expired resume rollback orphaned not saved state locked stuck stale lock unlock release remove acquiring dynamodb lease concurrent force corrupt damaged restore who history runner died",
  "guides/locks": "freeze thaw stop pause block all applies incident maintenance window who holds",
  "guides/encryption": "encrypt state at rest secrets plaintext secure protect sensitive data kms",
  "guides/previews": "preview review app temporary stage on demand cleanup sweep",
  "guides/environments":
    "multiple environments dev test stage prod same code reuse structure layout best practice workspaces directories tfvars accounts backend config variables interpolation dynamic partial per environment backend-config chdir",
  "guides/many-states":
    "share pass reference outputs values between separate projects configurations states stacks layers terraform_remote_state monorepo all directories order dependencies",
  "guides/upgrading-modules-and-providers":
    "upgrade update provider module latest newer major version outdated breaking changes safely pin lock module version git tag ref commit checksum reproducible",
  "guides/offline":
    "offline air-gapped no internet proxy firewall local mirror plugin cache init downloads every time disk space checksum hashes platforms",
  "guides/pull-requests":
    "github actions workflow ci cd gitops automate pull request plan comment apply merge atlantis",
  "guides/approving-applies": "manual approval gate review before apply stale outdated plan differs refused",
  "guides/other-pipelines":
    "automation non-interactive auto-approve skip confirmation prompt yes saved plan file exit code script azure devops circleci",
  "guides/policies":
    "policy as code guardrails compliance governance rules violate block deny enforce tags sentinel opa rego security scan",
  "guides/lint": "lint linter tflint static analysis code quality style unused pre-commit",
  "guides/testing": "test unit integration tftest assert mock without credentials",
  "guides/editors": "vscode ide editor extension plugin intellisense autocomplete language server",
  "guides/watch": "watch live reload feedback loop",
  "guides/server":
    "self-hosted on-premises open source free alternative cloud enterprise web ui dashboard remote execution",
  "guides/server-operations": "deploy host server backup restore metrics high availability retention",
  "guides/server-workers": "agent pool runner self-hosted private network vpc firewall kubernetes autoscale",
  "guides/server-access": "sso login authentication rbac roles permissions access control users teams api token audit",
  "guides/server-runs": "workspace variable sets cloud credentials oidc workload identity assume role",
  "guides/server-repositories": "vcs connect github gitlab webhook trigger branch auto-apply working directory",
  "guides/server-groups": "run triggers chain cascade upstream downstream dependent workspaces order",
  "guides/server-modules": "private registry publish share modules git ssh key",
  "guides/library": "api sdk programmatically embed javascript node automation",
  "guides/typescript": "typescript javascript programming language instead of hcl pulumi",
  "guides/writing-a-provider": "create build develop own custom provider plugin rest api",
  "guides/troubleshooting": "error debug verbose trace logs logging tf_log bug cycle inconsistent final plan",
  "guides/secrets": "sensitive output value secret show print view reveal unmask hide mask redact logs nonsensitive",
  "reference/dialects": "version pin required_version tfenv manager multiple versions newer older opentofu",
};
