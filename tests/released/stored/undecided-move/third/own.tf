resource "terraform_data" "third" {}
