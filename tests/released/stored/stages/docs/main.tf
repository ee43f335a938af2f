resource "terraform_data" "site" {}
