terraform {
  backend "pg" {}
}
resource "terraform_data" "db" {}
