// A small run that takes the paths of an ordinary one: it has a state, a variable and a secret, and it creates and updates.
import type { Task } from "../job/protocol.js";

export const configuration: string = `variable "name" { type = string }
resource "terraform_data" "example" {
  count = 2
  input = "\${upper(var.name)}-\${count.index}"
}
output "example" { value = { ids = terraform_data.example[*].id } }
`;

const stored = { value: "OLD-0", type: "string" };

export const state: string = JSON.stringify({
  version: 4,
  terraform_version: "1.11.4",
  serial: 1,
  lineage: "warm-up",
  resources: [
    {
      mode: "managed",
      type: "terraform_data",
      name: "example",
      provider: 'provider["terraform.io/builtin/terraform"]',
      instances: [{ index_key: 0, schema_version: 0, attributes: { id: "1", input: stored, output: stored } }],
    },
  ],
});

export const task: Omit<Task, "action"> = {
  isUnlocked: false,
  keepsPlan: true,
  keepsReview: false,
  host: "",
  organization: "",
  workspace: "warm-up",
  workingDirectory: "",
  options: { mode: "normal", refresh: true, targets: [], replace: [] },
  cliArguments: {},
  problems: [],
  identities: [],
  outputFormat: "text",
  variables: [{ source: "run", key: "name", value: '"new"', isHcl: true }],
  env: {},
  secrets: ["the token of a run"],
  secretVariables: [],
  secretOutputs: [],
  policies: [],
  credentials: {},
};
