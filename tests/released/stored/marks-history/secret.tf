variable "password" {
  default   = "pw-Five551x"
  sensitive = true
}
resource "terraform_data" "db" { input = var.password }
