variable "password" {}
variable "zone" {}
resource "terraform_data" "db" {
  input = var.password
  lifecycle { ignore_changes = [input] }
}
resource "terraform_data" "client" { input = { url = "postgres://app:${terraform_data.db.output}@db", zone = var.zone } }
output "password" { value = terraform_data.db.output }
output "zone" { value = var.zone }
