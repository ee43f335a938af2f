/** In falling precedence. */
export const unitFileNames = ["terragrunt.hcl.json", "terragrunt.hcl"];
