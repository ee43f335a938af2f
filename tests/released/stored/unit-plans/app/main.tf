variable "network" {}
resource "terraform_data" "a" { input = var.network }
output "network" { value = terraform_data.a.output }
