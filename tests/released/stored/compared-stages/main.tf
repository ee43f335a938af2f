variable "name" { default = null }
resource "cloud_topic" "orders" {
  name = coalesce(var.name, terraform.workspace)
  file = "${terraform.workspace}.topic"
}
