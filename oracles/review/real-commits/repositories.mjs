// The forty commits, and what each repository needs to be planned on this computer. Each series is the `count` latest
// commits up to `last` that touch `paths`. The views may be tuned on the oldest `tuning` of them.

/** `adapt` changes the text of each `.tf` file. `files` are added, or deleted if null. */
export const repositories = [
  {
    name: "lukiffer/home-stack",
    last: "ac92a60",
    count: 9,
    tuning: 4,
    paths: ["infra/terraform"],
    root: "infra/terraform",
    adapt: (code) =>
      code
        .replace("/opt/home-stack/config/terraform.tfstate", "terraform.tfstate")
        .replace(/file\(".*secrets.yaml"\)/, 'file("secrets.yaml")')
        .replace(/version = "~> 2.*/, "")
        .replace(/^resource "kubernetes_deployment".*\n/m, "$&  wait_for_rollout = false"),
    files: {
      ".terraform.lock.hcl": null,
      "providers.tf": null,
      "secrets.yaml": `grafana_security_admin_username: made-up-admin
mariadb_username: made-up-user
mariadb_password: made-up-1
mariadb_root_password: made-up-2
node_red_credential_secret: made-up-3
`,
    },
  },
  {
    name: "ministryofjustice/cloud-platform-terraform-ingress-controller",
    last: "eec2bfa",
    count: 16,
    tuning: 8,
    paths: [":(glob)*.tf", "templates", "resources"],
    root: "cluster",
    firstTargets: ["module.default.kubernetes_namespace.ingress_controllers"],
    adapt: (code, { chartsUrl }) =>
      code
        .replace("https://kubernetes.github.io/ingress-nginx", chartsUrl)
        .replace("alekc/kubectl", "hashicorp/kubectl") // Its name in the mirror
        .replace(/source = "github.com.*s3-bucket.*?^\}/ms, 'source = "./cluster/bucket"\n}'),
    files: {
      "main.tf": ["default", "modsec", "internal"].map(controller).join("\n"),
      "bucket/main.tf": `output "bucket_name" { value = "logs" }
output "bucket_arn" { value = "arn:aws:s3:::logs" }
output "irsa_policy_arn" { value = "arn:aws:iam::123456789012:policy/logs" }
`,
    },
  },
  {
    name: "ministryofjustice/cloud-platform-terraform-aws-sso",
    last: "98d40ef",
    count: 15,
    tuning: 8,
    // Auth0 has no local server, so its files are no part of the root.
    paths: [":(glob)*.tf", ":!auth0.tf", ":!outputs.tf", ":!versions.tf"],
    root: ".",
    adapt: (code) =>
      code
        .replace(/^data "curl".*?^\}/ms, (block) => block.replace(/^/gm, "# "))
        .replace("data.curl.saml_metadata.response", 'format("<a>%01000d</a>", 0)'),
    files: { "terraform.tfvars": 'auth0_tenant_domain = "login.test"\n' },
  },
];

function controller(name) {
  return `module "${name}" {
  source              = "./.."
  controller_name     = "${name}"
  cluster_domain_name = "cluster.test"
  replica_count       = 2
  enable_modsec       = ${name === "modsec"}
}
`;
}
