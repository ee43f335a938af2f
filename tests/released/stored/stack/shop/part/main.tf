variable "name" {}
variable "after" { default = "" }
resource "terraform_data" "main" {
  input = var.name
  provisioner "local-exec" { command = "echo up-${self.input} >>events" }
  provisioner "local-exec" {
    when    = destroy
    command = "case ${self.input} in *reader) sleep 0.5;; esac; echo down-${self.input} >>events"
  }
}
output "name" { value = var.name }
