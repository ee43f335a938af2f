variable "password" {
  default   = "pw-Five551x"
  sensitive = true
}
resource "terraform_data" "db" { input = var.password }
resource "terraform_data" "client" { input = { zone = "zone-2b", header = "none", db = terraform_data.db.id } }
