import { defaultSize } from "./model.mjs";

/**
 * A configuration whose plan names its `revision`. Two revisions of one `shape` have the same objects. The variable `upstream`
 * stands for another workspace's output, and a file in `directory` with the workspace's name
 * makes the apply fail halfway.
 */
export const codeOf = ({ revision, shape }, directory) => ({
  "main.tf": `variable "revision" { default = ${revision} }
variable "size" { default = ${defaultSize} }
variable "upstream" {}
resource "terraform_data" "database" { input = [${shape}, var.size] }
resource "terraform_data" "schema" {
  triggers_replace = [terraform_data.database.output, var.upstream]
  provisioner "local-exec" { command = "test ! -e ${directory}/$TFC_WORKSPACE_NAME" }
}
`,
});
