variable "release" {}
variable "deployment" {}
resource "terraform_data" "build" {
  triggers_replace = var.release
  provisioner "local-exec" { command = "echo ${terraform.workspace} ${var.release} >${path.module}/package.txt" }
}
resource "terraform_data" "function" {
  input            = "${path.module}/package.txt"
  triggers_replace = [terraform_data.build.id, var.deployment]
  provisioner "local-exec" { command = "cp ${self.input} deployed-${terraform.workspace}" }
}
output "folder" { value = path.module }
