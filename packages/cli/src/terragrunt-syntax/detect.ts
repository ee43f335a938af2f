import type { Environment } from "@landform/system";

const commands =
  /^(?:run|run-all|hcl|hclfmt|hclvalidate|validate-inputs|render|render-json|dag|graph-dependencies|stack|backend|find|fd|list|ls)$/;

/** A quick test that spares other commands the translator. Terragrunt itself starts us as `terraform` or `tofu`. */
export function mayBeTerragruntSyntax(program: string, argv: readonly string[], env: Environment): boolean {
  if (/^(?:terraform|tofu)/.test(program) || env.LANDFORM_TERRAGRUNT === "off") return false;
  const hasFormerVariables = Object.keys(env).some((name) => name.startsWith("TERRAGRUNT_"));
  return hasFormerVariables || argv.some((word) => word.startsWith("--") || commands.test(word));
}
