variable "size" { default = 1 }
variable "owner" { default = "a" }
resource "terraform_data" "disk" { input = { size = var.size, ratio = 0.1, key = sensitive("clé"), zones = toset(["b", "a"]) } }
resource "terraform_data" "badge" { input = var.owner }
output "disk" { value = terraform_data.disk.id }
