variable "token" {}
resource "terraform_data" "client" { input = { header = upper(var.token), zone = "zone-1a" } }
output "header" { value = terraform_data.client.output.header }
