// Layouts of backend and variable files for `compare -all`. Every state has its own value of the output `size`, so a plan
// shows which state it has read, and with which variables.
//
// `same` has the sizes of the states that must be the same without changes. `says` is a text in the report.

const code = `variable "a" { default = 0 }
variable "b" { default = 0 }
variable "region" { default = 0 }
variable "profile" { default = 0 }
output "size" { value = var.a + var.b + var.region + var.profile }
`;
const partial = `terraform {\n backend "local" {}\n}\n${code}`;
const encrypted = "\0GITCRYPT\0\u0091\u0003";

function state(value) {
  const outputs = { size: { type: "number", value } };
  return JSON.stringify({ version: 4, terraform_version: "1.5.7", lineage: "a", serial: 2, outputs });
}

const workspace = (root, name, size, folder = "terraform.tfstate.d") => ({
  [`${root}/${folder}/${name}/terraform.tfstate`]: state(size),
});

/** An environment of `app` with a backend file and a variable file. */
const environment = (name, size) => ({
  [`app/backend/${name}.tfbackend`]: `path = "${name}.tfstate"`,
  [`app/vars/${name}.tfvars`]: `a = ${size}`,
  [`app/${name}.tfstate`]: state(size),
});
const declaration = (name) =>
  `root "app@${name}" {\n backend_files = ["backend/${name}.tfbackend"]\n var_files = ["vars/${name}.tfvars"]\n}\n`;

const twoBackends = { "app/main.tf": partial, ...environment("dev", 1), ...environment("prod", 2) };
const neverApplied = {
  "app/backend/sandbox.tfbackend": 'path = "sandbox.tfstate"',
  "app/vars/sandbox.tfvars": "a = 9",
};
const twoWorkspaces = { "app/main.tf": code, ...workspace("app", "dev", 1), ...workspace("app", "prod", 2) };

/** Like a file with only a bucket, these name no state by themselves. */
const sharedBackends = {
  "backends/dev.tfbackend": 'workspace_dir = "dev"',
  "backends/prod.tfbackend": 'workspace_dir = "prod"',
};
const rootInBoth = (root, size) => ({
  [`${root}/main.tf`]: partial,
  [`${root}/dev.tfvars`]: `a = ${size}`,
  [`${root}/prod.tfvars`]: `a = ${size + 1}`,
  ...workspace(root, "dev", size, "dev"),
  ...workspace(root, "prod", size + 1, "prod"),
});

export const layouts = [
  {
    name: "a root whose name has an environment's in it",
    files: { ...sharedBackends, ...rootInBoth("stacks/app", 1), ...rootInBoth("stacks/prod-access", 3) },
    same: [1, 2, 3, 4],
  },
  {
    name: "a folder for each environment",
    files: {
      ...sharedBackends,
      "envs/dev/app/main.tf": partial,
      "envs/prod/app/main.tf": partial.replace("default = 0", "default = 2"),
      ...workspace("envs/dev/app", "live", 0, "dev"),
      ...workspace("envs/dev/app", "live", 9, "prod"),
      ...workspace("envs/prod/app", "live", 2, "prod"),
    },
    same: [0, 2],
  },
  {
    name: "a shared backend file that only another root declares",
    files: {
      ...sharedBackends,
      ...rootInBoth("app", 1),
      ...rootInBoth("db", 3),
      "landform.roots.hcl": `root "*" {
        for_each = root.name == "app" ? ["dev", "prod"] : ["dev"]
        workspace = each.key
        backend_files = ["../backends/\${each.key}.tfbackend"]
        var_files = ["\${each.key}.tfvars"]
      }`,
    },
    same: [1, 2, 3],
    exitCode: 1,
    says: "No environment has used ../backends/prod.tfbackend",
  },
  {
    name: "workspaces with the root's name",
    files: {
      "api/main.tf": code,
      "api/vars/api-dev.tfvars": "a = 1",
      "api/vars/api-prod/terraform.tfvars": "a = 2",
      "api/vars/prod.tfvars": "a = 3",
      ...workspace("api", "api-dev", 1),
      ...workspace("api", "api-prod", 2),
      ...workspace("api", "prod", 3),
    },
    same: [1, 2, 3],
  },
  {
    name: "workspaces whose files look like something else",
    files: {
      "app/main.tf": code,
      "app/sample.tfvars": "a = 1",
      "app/backend-prod.tfvars": "region = 2",
      "app/prod.tfvars": "a = 3",
      "app/examples/prod.tfvars": "a = 9",
      ...workspace("app", "sample", 1),
      ...workspace("app", "backend-prod", 2),
      ...workspace("app", "prod", 3),
    },
    same: [1, 2, 3],
  },
  {
    name: "a workspace's file that is mostly for other roots",
    files: { ...twoWorkspaces, "app/dev.tfvars": "a = 1", "vars/prod.tfvars": "a = 2\nx = 1\ny = 1" },
    same: [1, 2],
  },
  {
    name: "an old file beside a workspace's",
    files: { ...twoWorkspaces, "app/dev.tfvars": "a = 1", "app/prod.tfvars": "a = 2", "app/prod.old.tfvars": "a = 9" },
    same: [1],
    exitCode: 1,
    says: "prod.tfvars and prod.old.tfvars are both named after it",
  },
  {
    name: "a root below a folder named backend",
    files: {
      "backend/mail-templates/main.tf": partial.replace("{}", '{ workspace_dir = "states" }'),
      "backend/mail-templates/mail-templates-prod.tfvars": "region = 1\nprofile = 1\na = 1",
      "backend/settings.ini": 'path = "uploads"',
      ...workspace("backend/mail-templates", "prod", 3, "states"),
    },
    same: [3],
  },
  {
    name: "encrypted variable files, inside the root and beside it",
    files: { ...twoWorkspaces, "app/dev.tfvars": encrypted, "vars/prod.tfvars": encrypted },
    same: [],
    exitCode: 1,
    says: "No environment has used dev.tfvars, ../vars/prod.tfvars",
  },
  {
    name: "the files of production's job",
    files: twoBackends,
    args: ["-backend-config=app/backend/prod.tfbackend", "-var-file=app/vars/prod.tfvars"],
    same: [2],
    says: "app (backend/dev.tfbackend)",
  },
  {
    name: "a passed backend file and -var",
    files: { ...twoBackends, "app/vars/prod.tfvars": encrypted },
    args: ["-backend-config=app/backend/dev.tfbackend", "-var=a=1"],
    same: [1],
    says: "the value that you passed with -var",
  },
  {
    name: "a passed backend file of a declared environment",
    files: { ...twoBackends, "landform.roots.hcl": declaration("dev") + declaration("prod") },
    args: ["-backend-config=app/backend/dev.tfbackend"],
    same: [1],
    says: "app@prod",
  },
  {
    name: "a passed backend file that a declared one overrides",
    files: { ...twoBackends, "landform.roots.hcl": declaration("dev") },
    args: ["-backend-config=app/backend/prod.tfbackend"],
    same: [1],
    exitCode: 1,
    says: "No environment has used backend/prod.tfbackend",
  },
  {
    name: "passed variable files",
    files: { ...twoWorkspaces, "app/dev.tfvars": "a = 0", "app/prod.tfvars": "a = 1", "app/secrets.tfvars": "b = 1" },
    args: ["-var-file=app/secrets.tfvars", "-var-file=app/prod.tfvars"],
    same: [1, 2],
  },
  {
    name: "a passed argument",
    files: { "app/main.tf": partial, "app/live.tfstate": state(0) },
    args: ["-backend-config=path=live.tfstate"],
    same: [0],
    says: "backend_config",
  },
  {
    name: "a passed argument that the files override",
    files: twoBackends,
    args: ["-backend-config=path=other.tfstate"],
    same: [1, 2],
  },
  {
    name: "a passed shared file",
    files: {
      "app/main.tf": partial,
      "app/backend.hcl": 'workspace_dir = "states"',
      "app/common.tfvars": "b = 10",
      "app/app-dev.tfvars": "a = 1",
      "app/prod.tfvars": "a = 2",
      "app/prod.secrets.tfvars": "region = 1",
      ...workspace("app", "dev", 11, "states"),
      ...workspace("app", "prod", 13, "states"),
    },
    args: ["-backend-config=app/backend.hcl"],
    same: [11, 13],
  },
  {
    name: "a passed shared file with a name",
    files: { ...twoBackends, "app/account.hcl": 'workspace_dir = "states"' },
    args: ["-backend-config=app/account.hcl"],
    same: [1, 2],
  },
  {
    name: "an environment that was never applied",
    files: { ...twoBackends, ...neverApplied },
    same: [1, 2],
    says: "app (backend/sandbox.tfbackend)",
  },
  {
    name: "one that was never applied beside declared ones",
    files: { ...twoBackends, ...neverApplied, "landform.roots.hcl": declaration("dev") + declaration("prod") },
    same: [1, 2],
    says: "app (backend/sandbox.tfbackend)",
  },
  {
    name: "a root without any state",
    files: { "app/main.tf": partial, "app/backend/dev.tfbackend": 'path = "dev.tfstate"', ...neverApplied },
    same: [],
    exitCode: 1,
    says: "No state was found",
  },
  {
    name: "a further workspace of a declared environment",
    files: {
      "app/main.tf": partial,
      "app/green.tfvars": "a = 2",
      "app/base.tfvars": "b = 1",
      ...workspace("app", "blue", 1, "eu"),
      ...workspace("app", "green", 2, "eu"),
      ...workspace("app", "eu", 0, "eu"),
      "landform.roots.hcl": `root "app" {
        for_each = ["eu"]
        workspace = "blue"
        backend_config = { workspace_dir = each.key }
        var_files = ["base.tfvars"]
      }`,
    },
    same: [0, 1, 2],
  },
  {
    name: "a further workspace of a root that declares one",
    files: {
      ...twoWorkspaces,
      "app/main.tf": code.replace("default = 0", "default = 1"),
      "app/prod.tfvars": "a = 2",
      "landform.roots.hcl": 'root "app" { workspace = "dev" }',
    },
    same: [1, 2],
  },
  {
    name: "layered variable files, and a backend file for each root",
    files: {
      "app/main.tf": partial,
      "db/main.tf": partial,
      "backends/app-prod.hcl": 'path = "../app.tfstate"',
      "backends/db-prod.hcl": 'path = "../db.tfstate"',
      "app/env/prod/network.tfvars": "a = 1",
      "app/env/prod/sizes.tfvars": "b = 10",
      "vars/prod/db.tfvars": "a = 2",
      "app.tfstate": state(11),
      "db.tfstate": state(2),
    },
    same: [2, 11],
  },
];
