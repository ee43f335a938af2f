variable "size" {}
resource "terraform_data" "db" { input = "${terraform.workspace}:${var.size}" }
output "db" { value = terraform_data.db.output }
