variable "name" {}

resource "terraform_data" "disk" {
  input = var.name == "data" ? 100 : var.name == "spare" ? 1 : 10
}

output "id" {
  value = terraform_data.disk.id
}
