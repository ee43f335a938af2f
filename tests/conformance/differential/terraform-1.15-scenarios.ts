export interface Scenario {
  readonly name: string;
  readonly files: Readonly<Record<string, string>>;
  readonly commands: readonly string[];
  /** Diagnostics, output values and test summaries of the commands with `-json`, sorted and without repeats. */
  readonly want: readonly string[];
}

/** What Terraform 1.12 to 1.15 added or changed. */
export const scenarios: readonly Scenario[] = [
  {
    name: "expressions",
    files: {
      "main.tf": `output "o" {
  value = [false && [][0], element([1, 2], -1), convert({ a = 1 }, object({ a = string, b = optional(bool, true) }))]
}
`,
    },
    commands: ["apply -json -auto-approve"],
    want: ['o = [false,2,{"a":"1","b":true}]'],
  },
  {
    name: "a const variable in a module source, through a saved plan",
    files: {
      "main.tf": `variable "name" { const = true }
locals { path = "./\${var.name}" }
module "m" { source = local.path }
output "o" { value = module.m.o }
`,
      "m/main.tf": `output "o" {
  type = string
  value = 1
}
`,
    },
    commands: ["get -var name=m", "plan -json", "plan -var name=m -out p", "apply -json p"],
    want: ["main.tf:1: No value for required variable", 'o = "1"'],
  },
  {
    name: "sources that are not constant",
    files: {
      "main.tf": `variable "v" { default = "./m" }
module "a" { source = var.v }
module "b" { source = terraform.workspace }
`,
    },
    commands: ["plan -json"],
    want: ["main.tf:2: Unknown module source", "main.tf:3: Invalid module source"],
  },
  {
    name: "an argument for a const variable that is not constant",
    files: {
      "main.tf": `module "m" {
  source = "./m"
  v = uuid()
}
`,
      "m/main.tf": `variable "v" { const = true }
`,
    },
    commands: ["init -json"],
    want: ["main.tf:3: Const variables must be known"],
  },
  {
    name: "a const variable that breaks its rule",
    files: {
      "main.tf": `variable "v" {
  const = true
  validation {
    condition = var.v != "./m"
    error_message = "Not allowed."
  }
}
module "m" { source = var.v }
`,
      "m/main.tf": "",
    },
    commands: ["init -json -var v=./m"],
    want: ["main.tf:1: Invalid value for variable"],
  },
  {
    name: "deprecation",
    files: {
      "main.tf": `module "m" {
  source = "./m"
  v = 1
  ignore_nested_deprecations = true
}
locals { whole = module.m }
output "o" { value = local.whole.old }
`,
      "m/main.tf": `variable "v" { deprecated = "Unused." }
module "n" { source = "../n" }
locals { hidden = module.n.old }
output "old" {
  value = 1
  deprecated = "Old."
}
`,
      "n/main.tf": `output "old" {
  value = 2
  deprecated = "Older."
}
`,
    },
    commands: ["get", "apply -json -auto-approve"],
    want: ["main.tf:3: Deprecated variable got a value", "main.tf:7: Deprecated value used (module.m.old)", "o = 1"],
  },
  {
    name: "output types",
    files: {
      "main.tf": `module "m" {
  source = "./m"
  count = 2
}
output "isList" { value = module.m == tolist(module.m) }
`,
      "m/main.tf": `output "o" {
  type = number
  value = "1"
}
`,
    },
    commands: ["get", "apply -json -auto-approve"],
    want: ["isList = true"],
  },
  {
    name: "what validate finds",
    files: {
      "main.tf": `terraform {
  backend "nope" {}
}
resource "terraform_data" "r" {}
locals { a = terraform_data.r.id[0] }
output "o" {
  type = number
  value = "x"
}
`,
    },
    commands: ["validate -json"],
    want: ["main.tf:2: Unsupported backend type", "main.tf:5: Invalid index", "main.tf:8: Invalid output value"],
  },
  {
    name: "a file that appears between plan and apply",
    files: {
      "main.tf": `resource "terraform_data" "r" { input = fileexists("p") }
resource "terraform_data" "same" { input = file("main.tf") }
`,
    },
    commands: ["plan -out p", "apply -json p"],
    want: ["main.tf:1: Error in function call"],
  },
  {
    name: "the flag -state",
    files: {
      "main.tf": `locals {}
`,
    },
    commands: ["plan -json -state=other"],
    want: ["Deprecated flag: -state"],
  },
  {
    name: "test files",
    files: {
      "main.tf": `variable "v" {}
resource "terraform_data" "r" {
  lifecycle { prevent_destroy = true }
}
output "o" { value = "\${terraform_data.r.id}\${var.v}" }
`,
      "a.tftest.hcl": `test { parallel = true }
variable "given" { type = list(number) }
variables {
  v = var.first
  first = var.given[0]
  earlier = run.one.o
}
override_resource {
  target = terraform_data.r
  values = { id = upper("a") }
}
run "one" {}
run "two" {
  parallel = false
  assert {
    condition = var.earlier == "A7" && output.o == "A7"
    error_message = "Wrong."
  }
}
`,
    },
    commands: ["test -json -var given=[7] -run-parallelism=2"],
    want: ["Success! 2 passed, 0 failed."],
  },
];
