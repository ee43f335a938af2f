variable "tag" { default = "v2" }
resource "box_server" "node" {
  count = 2
  name  = "node${count.index}"
  tag   = var.tag
}
