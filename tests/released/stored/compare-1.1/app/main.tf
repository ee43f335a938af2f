terraform {
  backend "local" {}
}
variable "size" {}
resource "terraform_data" "db" { input = var.size }
