terraform {
  backend "pg" {}
}
resource "box_server" "db" {
  name = "db"
  tag  = "quick"
  provisioner "local-exec" { command = "[ ! -f slow ] || { touch provisioning; sleep 300; }" }
}
