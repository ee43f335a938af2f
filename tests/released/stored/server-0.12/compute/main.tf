variable "value" {}
resource "box_server" "db" { name = var.value }
