variable "value" {}
resource "terraform_data" "network" { input = { zone = "a", tag = var.value } }
resource "box_disk" "data" {
  zone = terraform_data.network.output.zone
  size = var.value
}
