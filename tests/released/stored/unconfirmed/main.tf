variable "size" { default = 20 }
resource "terraform_data" "network" { input = { zone = "a", tag = var.size } }
resource "box_disk" "data" {
  zone = terraform_data.network.output.zone
  size = var.size
}
