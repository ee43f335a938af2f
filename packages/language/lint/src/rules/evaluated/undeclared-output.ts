import { formatRange } from "@landform/diagnostics";
import { didYouMean } from "@landform/hcl";
import type { Rule } from "../../rule.js";

export const undeclaredOutput: Rule = {
  id: "landform_undeclared_output",
  summary: "Output is not declared",
  description:
    "A remote state or a Terragrunt dependency is read for an output that its root does not declare. The read works only until that root is applied. Reads with a fallback, such as `try`, `defaults` or `mock_outputs`, are not reported. Nor is a module's code that the root's values switch off.",
  isDefault: true,
  example: {
    "app/main.tf": `data "terraform_remote_state" "network" {
  backend = "local"
  config  = { path = "../network/terraform.tfstate" }
}

output "vpc" {
  value = data.terraform_remote_state.network.outputs.vpc
}
`,
    "network/main.tf": `output "vpc_id" {\n  value = "vpc-1"\n}\n`,
  },
  *check(_, { undeclaredReads = [] }) {
    // The environments of a root, and the callers of a module, share a place.
    for (const [read] of Map.groupBy(
      undeclaredReads,
      ({ range, output }) => `${formatRange(range)} ${output}`,
    ).values()) {
      if (read === undefined) continue;
      const { range, output, owner, declared } = read;
      const advice = didYouMean(output, declared) || " Declare it there, or read another output.";
      yield { range, detail: `The root ${owner} has no output "${output}".${advice}` };
    }
  },
};
