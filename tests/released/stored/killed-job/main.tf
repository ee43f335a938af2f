resource "terraform_data" "disk" {}
resource "terraform_data" "server" {
  depends_on = [terraform_data.disk]
  provisioner "local-exec" { command = "[ ! -f slow ] || { touch provisioning; sleep 300; }" }
}
